SELECT pid, pg_blocking_pids(pid), left(query, 60)
FROM pg_stat_activity WHERE wait_event_type = 'Lock';
