INSERT INTO stock (item, lamps, version) VALUES ('lamp', 1, 1)
ON CONFLICT (item) DO NOTHING;
