import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/tide-table';
import { ask } from '#suite';

ask(createHuntTests(huntNamed('tide-table'), scenario));
