ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (a, b)';
SELECT pg_reload_conf();
SELECT pg_promote();
