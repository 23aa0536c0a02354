import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/pilot-boat';
import { defineScenarioTests } from '#suite';

defineScenarioTests(createHuntTests(huntNamed('pilot-boat'), scenario));
