import { expect, it } from 'vitest';
import type { PaymentTrial } from './payment-trial.ts';
import { trialToCurlScript } from './text-report.ts';

const request = (method: string, path: string, during = false, body = '') => ({
  ...{ method, path, during, body },
  headers: {},
});

it('runs concurrent requests as background jobs, and repeated ones in a loop', () => {
  const requests = [
    request('GET', '/k3x9a-7'),
    ...[false, true, true].map((during) => request('POST', '/pay', during, '{"id":"k3x9a-7-p1"}')),
    request('POST', '/pay', false, '{"id":"k3x9a-7-p1"}'),
    request('POST', '/1'),
    request('POST', '/10', true),
    request('GET', '/k3x9a-7'),
    request('GET', '/k3x9a-7'),
  ];
  const trial = { name: 'k3x9a-7', requests, accounts: {} } as unknown as PaymentTrial;
  expect(trialToCurlScript(trial).slice(2)).toEqual([
    'curl "$URL/${ID}"',
    `for n in 1 2 3; do curl -X POST -d '{"id":"'$ID'-p1"}' "$URL/pay" & done`,
    'wait',
    `curl -X POST -d '{"id":"'$ID'-p1"}' "$URL/pay"`,
    'curl -X POST "$URL/1" &',
    'curl -X POST "$URL/10" &',
    'wait',
    'curl "$URL/${ID}"',
  ]);
});
