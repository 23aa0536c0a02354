import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/lighthouse';
import { defineScenarioTests } from '#suite';

defineScenarioTests(createHuntTests(huntNamed('lighthouse'), scenario));
