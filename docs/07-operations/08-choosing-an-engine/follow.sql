ALTER SYSTEM SET primary_conninfo =
  'host=a user=replicator application_name=b';
SELECT pg_reload_conf();
