import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/harbour-master';
import { defineScenarioTests } from '#suite';

defineScenarioTests(createHuntTests(huntNamed('harbour-master'), scenario));
