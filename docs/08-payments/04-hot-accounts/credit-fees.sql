WITH due AS (DELETE FROM fee_due RETURNING cents)
UPDATE account SET cents = cents + (SELECT coalesce(sum(cents), 0) FROM due)
WHERE name = 'fees';
