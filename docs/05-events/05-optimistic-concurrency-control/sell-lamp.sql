UPDATE stock SET lamps = 0, version = 2
WHERE item = 'lamp' AND version = 1;
