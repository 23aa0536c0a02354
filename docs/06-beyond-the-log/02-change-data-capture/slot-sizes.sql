-- Assumes a primary, on PostgreSQL 13 or later. It doesn't show slots
-- stored on standbys. On a standby, it fails or returns no rows.
SELECT slot_name, active, wal_status, pg_size_pretty(
  pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn)) AS keeps
FROM pg_replication_slots;
