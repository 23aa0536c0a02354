import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/crane';
import { defineScenarioTests } from '#suite';

defineScenarioTests(createHuntTests(huntNamed('crane'), scenario));
