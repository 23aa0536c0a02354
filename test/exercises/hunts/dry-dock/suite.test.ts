import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/dry-dock';
import { ask } from '#suite';

ask(createHuntTests(huntNamed('dry-dock'), scenario));
