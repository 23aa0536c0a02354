UPDATE fence SET term = term + 1 RETURNING term;
