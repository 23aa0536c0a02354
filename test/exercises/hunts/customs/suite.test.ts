import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/customs';
import { ask } from '#suite';

ask(createHuntTests(huntNamed('customs'), scenario));
