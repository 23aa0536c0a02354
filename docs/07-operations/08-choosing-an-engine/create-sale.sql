CREATE TABLE sale (
  request text PRIMARY KEY,    -- idempotency key, reused on retry
  seat    int  UNIQUE NOT NULL -- a seat can be sold only once
);
