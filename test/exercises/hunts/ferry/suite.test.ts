import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/ferry';
import { defineScenarioTests } from '#suite';

defineScenarioTests(createHuntTests(huntNamed('ferry'), scenario));
