import type { ReactNode, Ref } from 'react';
import Link from '@docusaurus/Link';
import type { AccountRecord, BankReport, Prevented, StormRecord } from '../../../systems/bank/index.ts';
import { formatMoney } from '../../../systems/bank/commands-and-fees.ts';
import { findFunctionLine } from '../../../features/course/stub-blanks.ts';
import { exercisePath } from '../../../features/course/catalogue-types-and-paths.ts';
import { MemberTimelines } from './MemberTimelines.tsx';
import type { BankSources } from './loadBankSources.ts';
import styles from './BankReportPage.module.css';

interface FaultInjectionReportProps {
  readonly record: StormRecord;
  readonly bank: BankSources;
  readonly ref: Ref<HTMLElement>;
}

/** The report of a run: the injected faults, what the safeguards prevented, and the account balances. */
export function FaultInjectionReport({ record, bank, ref }: FaultInjectionReportProps) {
  const { report, broken, members, accounts } = record;
  const { seed, lasted, withoutLeader } = report;
  const needed = report.prevented.filter(({ times }) => times > 0);
  const unused = report.prevented.filter(({ times }) => times === 0);
  return (
    <article ref={ref} className={styles.record}>
      <header>
        <p className={styles.letterhead}>
          <span>Lockstep</span>
          <span>Seed {seed}</span>
        </p>
        <h1>{bank.solutions ? 'Your bank' : 'The reference bank'} under fault injection</h1>
        <p className={styles.lead}>
          {broken === null
            ? `${describeCrashes(report)} Every guarantee held, and no money was lost.`
            : `This run violated a guarantee. ${broken}`}
        </p>
      </header>

      <section>
        <h2>Injected faults</h2>
        <MemberTimelines members={members} durationMs={lasted} />
        <dl className={styles.list}>
          {faultCounts(report).map(([name, value]) => (
            <Row key={name} name={name}>
              {value}
            </Row>
          ))}
          <Row name="Time without a leader">{withoutLeader.total} ms</Row>
          <Row name="Longest period without a leader">{withoutLeader.longest} ms</Row>
        </dl>
      </section>

      <section>
        <h2>What the safeguards prevented</h2>
        <ul className={styles.prevented}>
          {needed.map((each) => (
            <li key={each.rule}>
              <p>{each.sentence}</p>
              <p className={styles.otherwise}>{each.otherwise}</p>
              <p className={styles.place}>
                <SafeguardLocation rule={each} bank={bank} report={report} />
              </p>
            </li>
          ))}
        </ul>
        {unused.length > 0 && (
          <p className={styles.otherwise}>
            {unused.length === 1 ? 'One other safeguard was' : `${unused.length} other safeguards were`} not
            needed in this run.
          </p>
        )}
      </section>

      <section>
        <h2>Account balances</h2>
        <RequestSummary {...report.orders} />
        <Accounts accounts={accounts} />
      </section>

      <footer>
        All figures were measured in this run. The same seed and the same code always produce the same
        figures.
      </footer>
    </article>
  );
}

const describeCrashes = ({ members, faults: { crashes } }: BankReport): string =>
  `A cluster of ${members.length === 3 ? 'three' : 'five'} members ${crashes === 0 ? 'ran without a crash' : `survived ${times(crashes, 'crash', 'crashes')}`}.`;

const times = (count: number, one: string, many: string) => (count === 1 ? `one ${one}` : `${count} ${many}`);

/** Labels and counts of the kinds of fault that occurred. */
const faultCounts = ({ faults }: BankReport): readonly (readonly [string, number])[] =>
  (
    [
      ['Crashes', faults.crashes],
      ['Crashes in the middle of a step', faults.crashesWithinSteps],
      ['Restarts from a snapshot', faults.startsFromSnapshot],
      ['Pauses', faults.pauses],
      ['Cut links', faults.cuts],
      ['Lost messages', faults.lost],
      ['Duplicated messages', faults.doubled],
      ['Delayed messages', faults.late],
    ] as const
  ).filter(([, count]) => count > 0);

const Row = ({ name, children }: { readonly name: string; readonly children: ReactNode }) => (
  <div>
    <dt>{name}</dt>
    <dd>{children}</dd>
  </div>
);

interface SafeguardLocationProps {
  readonly rule: Prevented;
  readonly bank: BankSources;
  readonly report: BankReport;
}

/** Where a safeguard is implemented: in the learner's file, or in the reference solution. */
function SafeguardLocation({
  rule: { exercise, function: name },
  bank: { solutions, fallbacks },
  report,
}: SafeguardLocationProps) {
  // Servers that take snapshots (s1, s2, …) always run the course's code.
  const runsCourseServer =
    exercise === 'raft/raft-node' && report.members.every((member) => member.startsWith('s'));
  const code = fallbacks.includes(exercise) || runsCourseServer ? undefined : solutions?.[exercise];
  if (code === undefined)
    return (
      <>
        <code>{name}</code>, in the reference solution for {exercise}
      </>
    );
  const line = findFunctionLine(code, name);
  return (
    <>
      <code>{name}</code>, <Link to={exercisePath(exercise)}>exercises/{exercise}.ts</Link>
      {line !== undefined && `, line\u00a0${line}`}
    </>
  );
}

const RequestSummary = ({ given, done, refused, sentAgain }: BankReport['orders']) => (
  <p>
    Customers sent {given} requests, with {times(sentAgain, 'retry', 'retries')}. The bank executed {done} of
    them, each exactly once, and rejected {refused || 'none'}.
  </p>
);

/** Double-entry bookkeeping: the fees add up to zero, and the last row is the sum of the others. */
function Accounts({ accounts }: { readonly accounts: readonly AccountRecord[] }) {
  const sum = (of: (account: AccountRecord) => number) => accounts.reduce((all, each) => all + of(each), 0);
  return (
    <table className={styles.accounts}>
      <thead>
        <tr>
          <th scope="col">Account</th>
          <th scope="col">Opening</th>
          <th scope="col">Transfers</th>
          <th scope="col">Fees</th>
          <th scope="col">Closing</th>
        </tr>
      </thead>
      <tbody>
        {accounts.map(({ account, moved, fees, closing }) => (
          <tr key={account}>
            <th scope="row">{account}</th>
            <Amounts of={[0, moved, fees, closing]} />
          </tr>
        ))}
      </tbody>
      <tfoot>
        <tr>
          <th scope="row">Total</th>
          <Amounts
            of={[0, sum(({ moved }) => moved), sum(({ fees }) => fees), sum(({ closing }) => closing)]}
          />
        </tr>
      </tfoot>
    </table>
  );
}

const Amounts = ({ of }: { readonly of: readonly number[] }) =>
  of.map((cents, column) => <td key={column}>{formatMoney(cents)}</td>);
