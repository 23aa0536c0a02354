SELECT GREATEST(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
WHERE NOT EXISTS (SELECT FROM pg_stat_wal_receiver);
-- a: 0/4027480   b: 0/4027218
