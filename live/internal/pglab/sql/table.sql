CREATE TABLE jobs (id bigint PRIMARY KEY, result text, token bigint NOT NULL DEFAULT 0);
INSERT INTO jobs (id) VALUES (1);
