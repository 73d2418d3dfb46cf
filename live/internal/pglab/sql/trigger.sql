CREATE TABLE reports (id bigint PRIMARY KEY, result text);
INSERT INTO reports (id) VALUES (1);

CREATE TRIGGER fence BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON reports
FOR EACH STATEMENT EXECUTE FUNCTION fencing.check_token('reports-lock');
