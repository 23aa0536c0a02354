import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/crane';
import { ask } from '#suite';

ask(createHuntTests(huntNamed('crane'), scenario));
