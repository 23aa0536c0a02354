WITH mine AS (SELECT FROM fence WHERE term = 2 FOR SHARE)
UPDATE product SET price = 110 FROM mine WHERE name = 'lamp';
