ALTER SYSTEM SET primary_conninfo = '';
SELECT pg_reload_conf();
