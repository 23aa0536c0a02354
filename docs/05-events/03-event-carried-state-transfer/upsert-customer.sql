INSERT INTO customers (id, address, version) VALUES ('ana', 'Kiel', 2)
ON CONFLICT (id) DO UPDATE
SET address = excluded.address, version = excluded.version
WHERE customers.version < excluded.version;
