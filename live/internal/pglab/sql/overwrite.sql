UPDATE flights SET seats = $1 WHERE id = 17;
