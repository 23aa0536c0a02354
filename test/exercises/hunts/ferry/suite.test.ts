import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/ferry';
import { ask } from '#suite';

ask(createHuntTests(huntNamed('ferry'), scenario));
