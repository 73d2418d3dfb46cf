SELECT seats FROM flights WHERE id = 17;
