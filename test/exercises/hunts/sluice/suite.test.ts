import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/sluice';
import { ask } from '#suite';

ask(createHuntTests(huntNamed('sluice'), scenario));
