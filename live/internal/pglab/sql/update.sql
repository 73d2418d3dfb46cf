UPDATE jobs SET result = $2, token = $3 WHERE id = $1 AND token <= $3;
