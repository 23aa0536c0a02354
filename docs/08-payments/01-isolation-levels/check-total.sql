SELECT sum(euros) >= 150 AS enough
FROM (SELECT euros FROM account WHERE owner = 'ana'
      ORDER BY id FOR UPDATE) AS locked;
