CREATE TABLE fence (term bigint NOT NULL);
INSERT INTO fence VALUES (0);
