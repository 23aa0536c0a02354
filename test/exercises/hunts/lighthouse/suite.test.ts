import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/lighthouse';
import { ask } from '#suite';

ask(createHuntTests(huntNamed('lighthouse'), scenario));
