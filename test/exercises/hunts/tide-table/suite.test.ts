import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/tide-table';
import { defineScenarioTests } from '#suite';

defineScenarioTests(createHuntTests(huntNamed('tide-table'), scenario));
