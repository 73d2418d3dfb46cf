CREATE SCHEMA fencing;
CREATE TABLE fencing.highest (lock_name text PRIMARY KEY, token bigint NOT NULL);

CREATE FUNCTION fencing.check_token() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
  mine bigint := nullif(current_setting('fencing.token', true), '');
BEGIN
  IF mine IS NULL THEN
    RAISE 'no fencing token: set fencing.token in this transaction' USING ERRCODE = 'ZF001';
  END IF;
  -- The row stays locked until the commit, so no other writer comes between check and write.
  INSERT INTO fencing.highest AS h VALUES (TG_ARGV[0], mine)
  ON CONFLICT (lock_name) DO UPDATE SET token = mine WHERE h.token <= mine;
  IF NOT FOUND THEN
    RAISE 'fencing token % is stale', mine USING ERRCODE = 'ZF002';
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION fencing.check_token() FROM PUBLIC;
