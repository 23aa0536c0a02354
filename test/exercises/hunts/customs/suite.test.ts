import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/customs';
import { defineScenarioTests } from '#suite';

defineScenarioTests(createHuntTests(huntNamed('customs'), scenario));
