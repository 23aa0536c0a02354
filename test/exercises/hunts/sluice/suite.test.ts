import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/sluice';
import { defineScenarioTests } from '#suite';

defineScenarioTests(createHuntTests(huntNamed('sluice'), scenario));
