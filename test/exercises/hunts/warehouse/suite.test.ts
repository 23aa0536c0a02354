import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/warehouse';
import { defineScenarioTests } from '#suite';

defineScenarioTests(createHuntTests(huntNamed('warehouse'), scenario));
