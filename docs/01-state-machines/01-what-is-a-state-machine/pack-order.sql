UPDATE orders SET status = 'packed' WHERE id = 7;
