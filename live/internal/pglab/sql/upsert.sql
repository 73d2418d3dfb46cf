INSERT INTO jobs (id, result, token) VALUES ($1, $2, $3)
ON CONFLICT (id) DO UPDATE SET result = excluded.result, token = excluded.token
WHERE jobs.token <= excluded.token;
