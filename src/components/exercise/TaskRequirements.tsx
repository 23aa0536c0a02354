import { useEffect, useId, useMemo, useRef, useState, type RefObject } from 'react';
import { formatPassCount } from '../../grading/verdict/format-pass-count.ts';
import type { TestVerdict } from '../../grading/verdict/verdict.ts';
import {
  markRequirements,
  splitTaskAtRequirements,
  type TestMark,
} from '../../features/exercise/task-requirements.ts';
import { formatCount } from '../../lib/text/format-count.ts';
import { VisuallyHidden } from '../ui/VisuallyHidden.tsx';
import { ScenarioCommands } from './ScenarioCommands.tsx';
import { isScenarioExercise } from '../../grading/verdict/solution-paths.ts';
import type { Workspace } from './useWorkspace.ts';
import styles from './TaskRequirements.module.css';

/** The task's requirements, each with a circle for every test that covers it. */
export function TaskRequirements({ workspace }: { readonly workspace: Workspace }) {
  const { exercise, files, results, feedback } = workspace;
  const isHunt = isScenarioExercise(exercise.id);
  const names = Object.keys(files?.hints ?? {});
  const shownTest = results.isStale ? undefined : feedback.test;
  const { task, rules, tests: total } = exercise;
  const { before, points, after } = useMemo(() => splitTaskAtRequirements(task), [task]);
  // While the headline is about the file as a whole, no requirement gets the cross of an earlier run.
  const isFileFailure = feedback.failure !== undefined && feedback.test === undefined;
  const known = isFileFailure ? results.tests.map(({ name, state }) => ({ name, state })) : results.tests;
  const tests =
    known.length === total
      ? known
      : Array.from({ length: total }, (_, index) => notRun(names[index] ?? `Test ${index + 1}`));
  const marks = markRequirements(tests, rules, points.length);
  const others = marks.at(-1)!;
  const list = useScrollToFailure(shownTest, marks.findIndex(hasFirstFailure));
  return (
    <>
      <div
        className={styles.prose}
        data-task-start
        tabIndex={-1}
        dangerouslySetInnerHTML={{ __html: before }}
      />
      <Legend />
      <ul ref={list} className={`clean-list ${styles.points}`}>
        {points.map((html, index) => (
          <Requirement key={html} html={html} tests={marks[index]!} shownTest={shownTest} />
        ))}
        {others.length > 0 && (
          <Requirement
            html={`<strong>${isHunt ? 'Make the cluster violate a guarantee.' : others.length === total ? 'All tests' : 'Other tests'}</strong>`}
            tests={others}
            shownTest={shownTest}
          />
        )}
      </ul>
      <RequirementsBelow list={list} total={points.length} />
      <div className={styles.prose} dangerouslySetInnerHTML={{ __html: after }} />
      {isHunt && (
        <div className={styles.prose}>
          <h2>Scenario commands</h2>
          <ScenarioCommands />
        </div>
      )}
    </>
  );
}

/** The height of `RequirementsBelow`, which covers the bottom of the pane, in pixels. */
const noticeHeight = 28;

/** Says how many requirements the pane cuts off, because the list would otherwise look complete. */
function RequirementsBelow({
  list,
  total,
}: {
  readonly list: RefObject<HTMLElement | null>;
  readonly total: number;
}) {
  const [count, setCount] = useState(0);
  useEffect(() => {
    const element = list.current!;
    const pane = element.closest('[data-scrolls-apart]')!;
    const rows = [...element.children].slice(0, total).map((row) => row.querySelector('div')!);
    const countBelow = (y: number) => rows.filter((row) => row.getBoundingClientRect().bottom > y).length;
    function measure() {
      const { bottom } = pane.getBoundingClientRect();
      setCount(countBelow(bottom + 1) === 0 ? 0 : countBelow(bottom + 1 - noticeHeight));
    }
    const observer = new ResizeObserver(measure);
    observer.observe(pane);
    observer.observe(element.parentElement!);
    pane.addEventListener('scroll', measure);
    return () => {
      observer.disconnect();
      pane.removeEventListener('scroll', measure);
    };
  }, [list, total]);
  if (count === 0) return null;
  // Screen readers read the whole list anyway.
  return (
    <div className={styles.below} aria-hidden="true">
      <p style={{ height: noticeHeight }}>↓ {formatCount(count, 'more requirement')} below</p>
    </div>
  );
}

/** Scrolls the task pane, and never the page, to the requirement whose failure the result pane shows. */
function useScrollToFailure(test: string | undefined, position: number) {
  const list = useRef<HTMLUListElement>(null);
  useEffect(() => {
    const requirement = list.current?.querySelector('[data-explained]');
    const pane = requirement?.closest('[data-scrolls-apart]');
    if (!requirement || !pane) return;
    // This runs once now, and again if the result pane grows to fit the failure.
    const observer = new ResizeObserver(() => {
      // A notice about a shared link stays in view.
      if (pane.querySelector('[data-link-notices] > *')) return;
      const [inner, outer] = [requirement.getBoundingClientRect(), pane.getBoundingClientRect()];
      pane.scrollTop += Math.min(
        inner.top - outer.top,
        Math.max(0, inner.bottom + noticeHeight - outer.bottom),
      );
    });
    observer.observe(pane);
    return () => observer.disconnect();
  }, [test, position]);
  return list;
}

/** Screen readers skip this, because each requirement's button already states its results in words. */
const Legend = () => (
  <p className={styles.legend} aria-hidden="true">
    <span>Tests:</span>
    <span>
      <i data-state="passed" /> passed
    </span>
    <span>
      <i /> not passed
    </span>
    <span>
      <i data-state="first-failure" /> first failure
    </span>
  </p>
);

const notRun = (name: string): TestVerdict => ({ name, state: 'todo' });

interface RequirementProps {
  /** The name of the test whose failure the feedback panel shows. */
  readonly shownTest: string | undefined;
  readonly html: string;
  readonly tests: readonly TestMark[];
}

function Requirement({ html, tests: marks, shownTest }: RequirementProps) {
  // One circle per test, so that they add up to the count below the result.
  const tests = marks.filter(({ isCountedElsewhere }) => !isCountedElsewhere);
  const hasNote = tests.length < marks.length;
  const id = useId();
  const [isOpen, setIsOpen] = useState(false);
  const isShown = marks.some(({ name, state }) => state === 'first-failure' && name === shownTest);
  return (
    <li
      className={styles.point}
      data-explained={isShown || undefined}
      aria-labelledby={`${id}count ${id}says${hasNote ? ` ${id}note` : ''}`}
    >
      {tests.length > 0 && (
        <button
          id={`${id}count`}
          type="button"
          className={`clean-btn ${styles.dots}`}
          aria-expanded={isOpen}
          title="Show the test names"
          onClick={() => setIsOpen(!isOpen)}
        >
          <VisuallyHidden>{summarizeTests(tests)}</VisuallyHidden>
          {tests.map(({ state }, index) => (
            <i key={index} data-state={state} />
          ))}
        </button>
      )}
      <div id={`${id}says`} className={styles.says} dangerouslySetInnerHTML={{ __html: html }} />
      {hasNote && (
        <p id={`${id}note`} className={styles.note}>
          <span aria-hidden="true">✗</span> Not met. The test that found this is in another row.
        </p>
      )}
      {isOpen && (
        <ul className={`clean-list ${styles.names}`}>
          {tests.map(({ name }, index) => (
            <li key={index}>{name}</li>
          ))}
        </ul>
      )}
    </li>
  );
}

const hasFirstFailure = (tests: readonly TestMark[]) => tests.some(({ state }) => state === 'first-failure');

/** For example, `1 of 3 tests pass, 2 not passed. The first failure is here.` */
function summarizeTests(tests: readonly TestMark[]): string {
  const passed = tests.filter(({ state }) => state === 'passed').length;
  const rest = passed < tests.length ? `, ${tests.length - passed} not passed` : '';
  return `${formatPassCount(passed, tests.length)}${rest}.${hasFirstFailure(tests) ? ' The first failure is here.' : ''}`;
}
