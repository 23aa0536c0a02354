SELECT coalesce(p.id, l.payment_id) AS id, p.cents AS ours, l.cents AS theirs
FROM payment p FULL JOIN bank_line l ON l.payment_id = p.id
WHERE p.cents IS DISTINCT FROM l.cents
  AND coalesce(p.created_at, l.created_at) < now() - interval '3 days';
