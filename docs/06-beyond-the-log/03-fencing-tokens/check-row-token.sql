UPDATE lamp SET price = 110, term = 2 WHERE term <= 2;
