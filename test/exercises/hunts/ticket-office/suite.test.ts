import { huntNamed, createHuntTests } from '#course/hunts';
import scenario from '#exercise/hunts/ticket-office';
import { ask } from '#suite';

ask(createHuntTests(huntNamed('ticket-office'), scenario));
