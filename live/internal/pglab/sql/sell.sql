UPDATE flights SET seats = seats - 1 WHERE id = 17 AND seats > 0 RETURNING seats;
