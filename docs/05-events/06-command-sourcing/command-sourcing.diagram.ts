import type { Diagram } from '../../../src/figures/diagram/diagram.ts';
import {
  sharedAccountDiagramParts,
  describeBalanceRule,
  accountScenarioLines,
  accountRestartScenarioLines,
} from '../../../src/figures/diagram/shared-account-diagram.ts';
import { accountService, commandSourcing } from '../../../src/systems/sourced-account.ts';

const system = accountService(commandSourcing);

const diagram: Diagram = {
  title: 'Command sourcing',
  ...sharedAccountDiagramParts({
    sourcing: commandSourcing,
    logName: 'Command log',
    stateName: 'State machine',
    handlerStatus: () => 'logs every command',
    stateStatus: describeBalanceRule,
  }),
  arrows: [
    ['ana', 'account', 'commands'],
    ['account', 'log', 'appends commands'],
    ['log', 'state', 'execute or replay'],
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
            'The service stores **what was requested**, as a log of **commands**. The balance isn’t stored: it’s calculated by executing the commands in order.',
          shows: { log: 'Deposit 100', state: 'balance: 100' },
        },
        {
          at: 105,
          caption: 'Ana wants to withdraw 30. That’s a **command**: a request that can be rejected.',
          shows: { 'ana>account': 'Withdraw 30' },
        },
        {
          at: 115,
          caption: 'The handler **logs first**. It appends the command without checking the balance.',
          shows: { 'account>log': 'Withdraw 30', state: 'balance: 100' },
        },
        {
          at: 125,
          caption:
            'Once the command is on disk, the state machine executes it. This is where the rule is checked.',
          shows: {
            state: 'balance: 100',
            log: ['Deposit 100', 'Withdraw 30'],
            'log>state': 'Withdraw 30',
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
          caption: 'The handler logs this command like any other.',
          shows: { 'account>log': 'Withdraw 100' },
        },
        {
          at: 175,
          caption: 'The state machine checks it against the balance of 70.',
          shows: { 'log>state': 'Withdraw 100', state: 'balance: 70' },
        },
        {
          at: 185,
          caption: 'The balance doesn’t cover it, so the command is rejected.',
          shows: { 'account>ana': 'Rejected' },
        },
        {
          at: 195,
          caption:
            'The withdrawal of 100 was logged before it was rejected, so it **stays in the log**. The log records requests, not their results.',
          shows: { log: 'Withdraw 100', state: 'balance: 70' },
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
            log: ['Deposit 100', 'Withdraw 30', 'Withdraw 100'],
          },
          predict: {
            question: 'Does recovery check the withdrawals against the rule again?',
            options: ['Yes', 'No'],
            answer: 0,
          },
        },
        {
          at: 235,
          caption:
            'The service restarts from 0 and **executes every command again**, rule included. The log doesn’t say which ones succeeded.',
          shows: { state: 'balance: 0', 'log>state': 'Deposit 100' },
        },
        {
          at: 245,
          caption: 'The first command brings the balance to 100.',
          shows: { state: 'balance: 100', 'log>state': 'Withdraw 30' },
        },
        {
          at: 255,
          caption: 'The rejected command is executed again, too.',
          shows: { state: 'balance: 70', 'log>state': 'Withdraw 100' },
        },
        {
          at: 265,
          caption:
            '`Withdraw 100` is rejected again, so the balance is 70. This works only because the state machine is **deterministic**.',
          shows: { state: 'balance: 70' },
        },
      ],
    },
    {
      name: 'Rule changes',
      system: accountService(commandSourcing, 2),
      script: accountRestartScenarioLines,
      steps: [
        {
          at: 199,
          caption:
            'Ana has 70, and her withdrawal of 100 was rejected. Now you deploy a version that allows an overdraft of 50.',
          shows: { state: ['rule: balance ≥ 0', 'balance: 70'] },
        },
        {
          at: 235,
          caption: 'The service restarts with the new rule, and replays the commands.',
          shows: { state: 'rule: balance ≥ -50', 'log>state': 'Deposit 100' },
        },
        {
          at: 245,
          caption: 'The deposit is executed, and the first withdrawal is next.',
          shows: { 'log>state': 'Withdraw 30' },
          predict: {
            question: 'What is the balance after the replay?',
            options: ['70', '-30'],
            answer: 1,
          },
        },
        {
          at: 255,
          caption: 'The withdrawal that was rejected is still in the log, and the new rule allows it.',
          shows: { 'log>state': 'Withdraw 100' },
        },
        {
          at: 265,
          caption:
            'The balance is -30, though Ana never got that money. To preserve history, replay each command under the **version of the rules** that first executed it.',
          shows: { state: 'balance: -30' },
        },
      ],
    },
  ],
};

export default diagram;
