import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/toll-bridge';
import { ask } from '#suite';

ask(createHuntTests(huntNamed('toll-bridge'), scenario));
