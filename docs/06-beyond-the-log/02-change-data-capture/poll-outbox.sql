-- The table has: tx xid8 DEFAULT pg_current_xact_id()
-- $1 and $2 are the checkpoint. Both start at 0.
SELECT tx, id, event FROM outbox
WHERE tx < pg_snapshot_xmin(pg_current_snapshot())
  AND (tx, id) > ($1, $2)
ORDER BY tx, id;
