import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/toll-bridge';
import { defineScenarioTests } from '#suite';

defineScenarioTests(createHuntTests(huntNamed('toll-bridge'), scenario));
