import { expect, it } from 'vitest';
import { condenseLog } from './condense-log.ts';

it('removes library frames and duplicate lines from a traceback', () => {
  const traceback = `Traceback (most recent call last):
  File "/srv/venv/lib/python3.11/site-packages/flask/app.py", line 1511, in wsgi_app
    response = self.full_dispatch_request()
               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^
  File "/srv/app/service.py", line 31, in pay
    row = session.execute(insert)
sqlalchemy.exc.InvalidRequestError: This session is in a transaction
`;
  const log = ['14:05:11', '14:05:12'].map((time) => `[${time}] POST /pay 500\n${traceback}`).join('');
  expect(condenseLog(log)).toEqual([
    '[14:05:11] POST /pay 500',
    'Traceback (most recent call last):',
    '  File "/srv/app/service.py", line 31, in pay',
    '    row = session.execute(insert)',
    'sqlalchemy.exc.InvalidRequestError: This session is in a transaction',
  ]);
});

it.each([
  ['Error: no\n    at pay (/srv/server.js:7:9)\n    at next (/srv/node_modules/express/index.js:1:2)\n', 2],
  ['Error\n\tat shop.Wallet.pay(Wallet.java:7)\n\tat org.postgresql.jdbc.PgStatement.execute(P.java:1)\n', 2],
  [Array.from({ length: 40 }, (_, index) => `line ${index}`).join('\n'), 31],
])('shortens a log: %j', (log, count) => {
  expect(condenseLog(log)).toHaveLength(count);
});
