BEGIN;
-- idempotency_key is the primary key.
INSERT INTO payment (idempotency_key, result) VALUES ('7', 'No');
-- The result becomes 'Done' only if the account is debited.
WITH debit AS (
  UPDATE account SET euros = euros - 50
  WHERE id = 1 AND euros >= 50 RETURNING id
)
UPDATE payment SET result = 'Done' FROM debit
WHERE idempotency_key = '7';
COMMIT;
