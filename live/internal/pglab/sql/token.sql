SELECT set_config('fencing.token', $1::bigint::text, true);
