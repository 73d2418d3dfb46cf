UPDATE jobs SET token = $2 WHERE id = $1 AND token <= $2 RETURNING result;
