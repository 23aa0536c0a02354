import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/warehouse';
import { ask } from '#suite';

ask(createHuntTests(huntNamed('warehouse'), scenario));
