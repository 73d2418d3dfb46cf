UPDATE reports SET result = result WHERE false;
