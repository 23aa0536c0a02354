import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/dry-dock';
import { defineScenarioTests } from '#suite';

defineScenarioTests(createHuntTests(huntNamed('dry-dock'), scenario));
