import { expect, it } from 'vitest';
import type { Attempt } from './attempt.ts';
import { curlLines } from './text-report.ts';

const request = (method: string, path: string, during = false, body = '') => ({
  ...{ method, path, during, body },
  headers: {},
});

it('runs requests together that came together, and sends repeated ones as often', () => {
  const requests = [
    request('GET', '/k3x9a-7'),
    ...[false, true, true].map((during) => request('POST', '/pay', during, '{"id":"k3x9a-7-p1"}')),
    request('POST', '/pay', false, '{"id":"k3x9a-7-p1"}'),
    request('POST', '/1'),
    request('POST', '/10', true),
    request('GET', '/k3x9a-7'),
    request('GET', '/k3x9a-7'),
  ];
  const attempt = { name: 'k3x9a-7', requests, happenings: [], accounts: {} } as unknown as Attempt;
  expect(curlLines(attempt).slice(2)).toEqual([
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
