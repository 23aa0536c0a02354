import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/harbour-master';
import { ask } from '#suite';

ask(createHuntTests(huntNamed('harbour-master'), scenario));
