import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/pilot-boat';
import { ask } from '#suite';

ask(createHuntTests(huntNamed('pilot-boat'), scenario));
