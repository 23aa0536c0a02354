import type { Diagram } from '../../../src/figures/diagram/diagram.ts';
import {
  sharedAccountDiagramParts,
  describeBalanceRule,
  accountScenarioLines,
  accountRestartScenarioLines,
} from '../../../src/figures/diagram/shared-account-diagram.ts';
import { accountService, eventSourcing } from '../../../src/systems/sourced-account.ts';

const system = accountService(eventSourcing);

const diagram: Diagram = {
  title: 'Event sourcing',
  ...sharedAccountDiagramParts({
    sourcing: eventSourcing,
    logName: 'Event store',
    stateName: 'Current state',
    handlerStatus: describeBalanceRule,
    stateStatus: () => 'derived from events',
  }),
  arrows: [
    ['ana', 'account', 'commands'],
    ['account', 'log', 'appends events'],
    ['log', 'state', 'apply or replay'],
  ],

  cases: [
    {
      name: 'Normal case',
      system,
      script: accountScenarioLines,
      steps: [
        {
          at: 99,
          caption:
            'The service stores **what happened**, as a log of **events**. The balance isn’t stored: it’s calculated by applying the events in order.',
          shows: { log: 'Deposited 100', state: 'balance: 100' },
        },
        {
          at: 105,
          caption: 'Ana wants to withdraw 30. That’s a **command**: a request that can be rejected.',
          shows: { 'ana>account': 'Withdraw 30' },
        },
        {
          at: 115,
          caption:
            'The handler **decides first**. The balance covers the withdrawal, so it appends an event.',
          shows: { 'account>log': 'Withdrawn 30', state: 'balance: 100' },
        },
        {
          at: 125,
          caption:
            'The event is now a fact, and nothing was overwritten. Applying it needs no rule, only a subtraction.',
          shows: {
            state: 'balance: 100',
            log: ['Deposited 100', 'Withdrawn 30'],
            'log>state': 'Withdrawn 30',
          },
        },
        {
          at: 135,
          caption: 'The balance is 70, and Ana gets her confirmation.',
          shows: { state: 'balance: 70', 'account>ana': 'OK' },
        },
        {
          at: 155,
          caption: 'Now she tries to withdraw 100, which is more than she has.',
          shows: { 'ana>account': 'Withdraw 100' },
        },
        {
          at: 165,
          caption: 'The balance doesn’t cover it, so the handler rejects the command.',
          shows: {
            'account>ana': 'Rejected',
            'account>log': 'not Withdrawn 100',
          },
        },
        {
          at: 175,
          caption:
            'The withdrawal of 100 was rejected before anything was stored, so the event store has **no record** of the attempt.',
          shows: {
            log: ['Withdrawn 30', 'not Withdrawn 100'],
            state: 'balance: 70',
          },
        },
      ],
    },
    {
      name: 'Crash and replay',
      system,
      script: accountRestartScenarioLines,
      steps: [
        {
          at: 215,
          caption:
            'Ana deposited 100 and withdrew 30, and her next withdrawal of 100 was rejected. Then the service crashed and lost the balance.',
          shows: {
            state: 'erased',
            log: ['Deposited 100', 'Withdrawn 30', 'not Withdrawn 100'],
          },
          predict: {
            question: 'Does recovery check the withdrawals against the rule again?',
            options: ['Yes', 'No'],
            answer: 1,
          },
        },
        {
          at: 235,
          caption:
            'The service restarts from 0 and **replays** the events. They’re already decided, so they bypass the handler and its rule.',
          shows: { state: 'balance: 0', 'log>state': 'Deposited 100' },
        },
        {
          at: 245,
          caption: 'The first event brings the balance to 100.',
          shows: { state: 'balance: 100', 'log>state': 'Withdrawn 30' },
        },
        {
          at: 255,
          caption: 'The balance is 70 again, rebuilt from the events alone.',
          shows: { state: 'balance: 70' },
        },
      ],
    },
    {
      name: 'Rule changes',
      system: accountService(eventSourcing, 2),
      script: accountRestartScenarioLines,
      steps: [
        {
          at: 199,
          caption:
            'Ana has 70, and her withdrawal of 100 was rejected. Now you deploy a version that allows an overdraft of 50.',
          shows: { account: 'rule: balance ≥ 0', state: 'balance: 70' },
        },
        {
          at: 235,
          caption: 'The service restarts with the new rule, and replays the events.',
          shows: {
            account: 'rule: balance ≥ -50',
            'log>state': 'Deposited 100',
          },
        },
        {
          at: 245,
          caption: 'The deposit is applied, and the first withdrawal is next.',
          shows: { 'log>state': 'Withdrawn 30' },
          predict: {
            question: 'What is the balance after the replay?',
            options: ['70', '-30'],
            answer: 0,
          },
        },
        {
          at: 255,
          caption:
            'It’s still 70. Events record decisions that were already made, so a new rule affects only **future** commands.',
          shows: { state: 'balance: 70' },
        },
      ],
    },
  ],
};

export default diagram;
