import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/ticket-office';
import { defineScenarioTests } from '#suite';

defineScenarioTests(createHuntTests(huntNamed('ticket-office'), scenario));
