CREATE TABLE flights (id bigint PRIMARY KEY, seats integer NOT NULL CHECK (seats >= 0));
INSERT INTO flights VALUES (17, 1);
