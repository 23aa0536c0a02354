import { Suspense, useCallback, useEffect, useId, useLayoutEffect, useMemo, useRef, useState } from 'react';
import Link from '@docusaurus/Link';
import { useLocation } from '@docusaurus/router';
import useBaseUrl from '@docusaurus/useBaseUrl';
import * as client from '../../grading/sandbox/client.ts';
import { isScenario } from '../../grading/verdict/answer-file.ts';
import { runHashPrefix } from '../../grading/verdict/run-link.ts';
import { verdictSentence } from '../../grading/verdict/messages.ts';
import type { Feedback } from '../../features/exercise/feedback.ts';
import type { ExerciseSource } from '../../features/exercise/page-data.ts';
import { anchorOf } from '../../features/course/catalogue.ts';
import { callOf, lineOf, linesAbove } from '../../features/course/blanks.ts';
import { CodeArea } from '../editor/code/CodeArea.tsx';
import { linesOfTask } from '../editor/code/scenarioWords.ts';
import { useEditorTurn } from '../editor/code/useEditorTurn.ts';
import type { EditorProps } from '../editor/Editor.tsx';
import { SavedNotices, SavedVersions } from '../progress/History/CodeHistory.tsx';
import { late } from '../ui/lazy.ts';
import { Boundary } from '../ui/ErrorBoundary.tsx';
import { PausedRuns, resumeRuns, usePausedRuns } from '../ui/PausedRuns.tsx';
import { ShortcutsItem } from '../ui/Shortcuts/ShortcutsItem.tsx';
import { Controls } from './Controls.tsx';
import { HuntSolution } from './HuntSolution.tsx';
import { LessonFrame } from './LessonFrame.tsx';
import { Results } from './Results.tsx';
import { Solution } from './Solution.tsx';
import { Splitter } from './Splitter.tsx';
import { Stage } from './FeedbackPanel.tsx';
import { useAnswer } from './useAnswer.ts';
import { useCheck, type Check } from './useCheck.ts';
import { columns, useColumns } from './useColumns.ts';
import { useFiles } from './useFiles.ts';
import { useHelp } from './useHelp.ts';
import { useHuntLab } from './useHuntLab.ts';
import { useImportable } from './useParts.ts';
import { useLive } from './useLiveVerdict.ts';
import { useTold } from './useFeedback.ts';
import { Wire } from './ErrorLineConnector.tsx';
import styles from './ExerciseWorkspace.module.css';

const AnswerRun = late(() =>
  import(/* webpackChunkName: "lockstep-stage" */ './AnswerRun.tsx').then(({ AnswerRun }) => AnswerRun),
);

const Try = late(() =>
  import(/* webpackChunkName: "lockstep-stage" */ './CallPlayground.tsx').then(({ Try }) => Try),
);

const HuntRun = late(() =>
  import(/* webpackChunkName: "lockstep-systems" */ './HuntRun.tsx').then(({ HuntRun }) => HuntRun),
);

/** A build has no files to write to, so the bundler leaves this code out. */
const DiskLine =
  process.env.NODE_ENV === 'production'
    ? undefined
    : late(() =>
        import(/* webpackChunkName: "lockstep-disk" */ './FileSyncStatus.tsx').then(
          ({ DiskLine }) => DiskLine,
        ),
      );

/**
 * The exercise page: the task and the result on the left, the editor on the right. A bug hunt's scenario is short, so
 * its result is below the editor. A narrow window shows one column at a time.
 */
export function Workbench({ exercise }: { exercise: ExerciseSource }) {
  const { id, title, blanks, lesson, place, next, parts } = exercise;
  const card = `${lesson.to}#${anchorOf(id)}`;
  const isHunt = isScenario(id);
  const [here, setHere] = useState(false);
  useLayoutEffect(() => {
    setHere(true);
    client.warmUp();
  }, []);

  const [notice, say] = useState<string>();
  const [beside, setBeside] = useState<'results' | 'history' | 'solution'>('results');
  const answer = useAnswer(exercise, here);
  const { file, saved, code, text } = answer;
  const { files, load } = useFiles(id, say);
  const isPaused = usePausedRuns();
  const mayRun = here && !isPaused;
  const work = useCheck(exercise, answer, mayRun, load, say);
  const { verdict, isChecking, isJudged, last } = work;
  const isSolved = verdict?.outcome === 'solved';
  const isWritten = mayRun && !isHunt && text !== exercise.stub;
  const live = useLive(exercise, text, isWritten && !isChecking && !isJudged);
  const known = isJudged ? verdict : live?.text === text ? live.verdict : undefined;
  const tests = [known, live?.verdict, verdict].find((each) => each && each.tests.length > 0)?.tests ?? none;
  // What one sees after solving is needed after a reload, too.
  useEffect(() => void (here && isSolved && load()), [here, isSolved, load]);
  const help = useHelp(verdict, tests, files, load, say, () => setBeside('solution'));
  const [ofRun, setOfRun] = useState<Feedback>();
  const [chosen, setChosen] = useState<string>();
  useEffect(() => setChosen(undefined), [known]);
  const told = useTold({
    exercise,
    text,
    verdict: known,
    tests,
    isChecking,
    isChecked: isJudged,
    hasTyped: answer.hasTyped,
    chosen,
    ofRun,
  });
  const isOld = answer.isTyping || (isWritten && !known && !isChecking);
  const failed = tests.filter(({ failure }) => failure).map(({ name }) => name);
  const goToNext = (step = 1) =>
    setChosen(failed.at((failed.indexOf(told.test ?? '') + step) % Math.max(1, failed.length)));
  const hint = () => {
    // A search may find something else meanwhile, and the hint is for this test.
    if (told.failure) setChosen(told.test);
    void help.hint(told.test);
  };
  const layout = useColumns({
    onHistory: () => toggleHistory(),
    onHint: hint,
    onFailure: goToNext,
    next: next?.to,
    lesson: card,
  });
  const { show, left } = layout;

  const [goTo, setGoTo] = useState<EditorProps['goTo']>();
  const goToLine = (line: number, selects?: string) => {
    show('code');
    setGoTo({ path: file, line, ...(selects !== undefined && { selects }) });
  };

  const more = useRef<HTMLDivElement>(null);
  function close() {
    setBeside('results');
    more.current?.querySelector('button')?.focus();
  }
  function toggleHistory() {
    if (beside === 'history') return close();
    void saved.open().then((draft) => draft.flush());
    setBeside('history');
    show('task');
  }
  const { check } = work;
  const checkIt = useCallback(() => {
    setBeside('results');
    resumeRuns();
    void check();
  }, [check]);
  const openLab = useHuntLab(isHunt ? id.split('/')[1] : undefined, answer, say, show);

  const editing = useEditorTurn(here && saved.draft !== undefined, isChecking);
  const folds = useCallback(
    (text: string) => {
      const to = isHunt ? linesOfTask(text) : linesAbove(text, blanks);
      return to > 0 ? { from: 1, to } : undefined;
    },
    [isHunt, blanks],
  );
  const importable = useImportable(id, here && parts.length > 0, verdict?.lent);
  const { line, note, title: says } = told;
  const found = useMemo(
    () => (line === undefined || isOld ? undefined : { text, places: [{ line, message: says, note }] }),
    [line, note, says, text, isOld],
  );
  // Only a check scrolls the code: a reader who types looks at another line.
  useEffect(() => {
    if (isJudged && line !== undefined) setGoTo({ path: file, line, isSeen: true });
  }, [isJudged, line, file]);
  const [harder, setHarder] = useState<string>();
  const [linked, setLinked] = useState<HTMLDivElement | null>(null);
  // Some exercises show the failing call, until a link or the reader asks for a run.
  const isAsked = useLocation().hash.startsWith(runHashPrefix) || harder !== undefined;
  const runs = isHunt || ((exercise.hasSystem || exercise.hasOrders) && (isAsked || !exercise.runsOnRequest));
  const lessonUrl = useBaseUrl(lesson.to);
  const [isReadOn, setIsReadOn] = useState(false);
  const [isLessonWanted, setIsLessonWanted] = useState(false);
  if (layout.side === 'lesson' && !isLessonWanted) setIsLessonWanted(true);
  const aboutSolution = { code, onGoTo: goToLine, onClose: close };
  const [editorId, resultId] = [useId(), useId()];
  const resultKind = isHunt ? 'hunt' : runs ? 'timeline' : 'text';

  return (
    <div className={styles.page} data-will="grade" {...layout.keys}>
      <header className={styles.bar}>
        <Link to={card} className={styles.back}>
          <span aria-hidden="true">← </span>
          <span className={styles.lesson}>
            {lesson.title === title ? 'Back to the lesson' : lesson.title}
          </span>
        </Link>
        <h1>{title}</h1>
        <nav className={styles.tabs} aria-label="Exercise views">
          {columns.map(({ id, name }) => (
            <button
              key={id}
              type="button"
              data-column={id}
              aria-current={layout.shown === id || undefined}
              data-beside-code={layout.side === id}
              onClick={() => show(id)}
            >
              {name}
            </button>
          ))}
        </nav>
        {place[1] > 1 && (
          <span className={styles.place}>
            Exercise {place[0]} of {place[1]} in this lesson
          </span>
        )}
        <ShortcutsItem />
      </header>
      <main
        ref={layout.area}
        className={styles.columns}
        data-shown={layout.shown}
        data-result={layout.side === 'lesson' ? undefined : resultKind}
      >
        {isLessonWanted && (
          <LessonFrame
            hidden={layout.side !== 'lesson'}
            url={lessonUrl}
            {...(isReadOn ? { anchor: exercise.readOn!.anchor, isRead: true } : { anchor: anchorOf(id) })}
          />
        )}
        <section className={styles.results} aria-label="Results" hidden={layout.side === 'lesson'}>
          <div className={styles.side} ref={left} data-scrolls-apart>
            {isPaused && <PausedRuns />}
            {beside === 'history' && <SavedVersions of="exercise" saved={saved} onClose={close} />}
            {beside === 'solution' &&
              files &&
              (files.bug ? (
                <HuntSolution {...aboutSolution} solution={files.solution} bug={files.bug} />
              ) : (
                <Solution {...aboutSolution} functions={files.solution} />
              ))}
            <div hidden={beside !== 'results'}>
              <Results
                {...{ exercise, answer, work, help, files, tests, isHunt }}
                told={isOld ? undefined : told.test}
                onHarder={setHarder}
                onGoTo={goToLine}
              >
                <div ref={setLinked} />
              </Results>
            </div>
          </div>
          <Boundary
            of={known}
            sentence="The last results can’t be displayed. Click Check to run the tests again."
          >
            <Stage
              id={resultId}
              told={notice === undefined ? told : { ...told, why: notice }}
              isOld={isOld}
              sentence={isChecking ? 'Checking…' : known && verdictSentence(known, exercise.tests)}
              since={isChecking ? undefined : sinceThen(last)}
              hint={help.hintNow(told.test)}
              printed={known?.printed ?? tests.find(({ name }) => name === told.test)?.printed}
              others={told.test === undefined ? 0 : failed.length - 1}
              onHint={hint}
              onNext={goToNext}
              onStop={isChecking ? work.stop : undefined}
              onWrite={(blank) => goToLine(lineOf(code(), blank.name) ?? 1, callOf(blank))}
            >
              {mayRun && exercise.example !== undefined && !runs && (
                <Suspense fallback={null}>
                  <Try exercise={exercise} text={text} />
                </Suspense>
              )}
              {mayRun && runs && (
                <Suspense fallback={null}>
                  {isHunt ? (
                    <HuntRun text={text} onTold={setOfRun} />
                  ) : (
                    <AnswerRun
                      {...{ exercise, text, tests, harder }}
                      place={linked}
                      verdict={isJudged ? verdict : undefined}
                      onAdopt={(text) => answer.adopt(text, 'link')}
                      onTold={setOfRun}
                    />
                  )}
                </Suspense>
              )}
            </Stage>
          </Boundary>
        </section>
        <div id={editorId} className={styles.code} ref={layout.code}>
          <div className={styles.area}>
            <CodeArea
              editing={editing}
              edition={saved.edition}
              files={{ [file]: code() }}
              active={file}
              folds={folds}
              wraps
              found={found}
              beside={importable}
              onChange={(_path, text) => answer.type(text)}
              onRun={checkIt}
              onSave={saved.save}
              goTo={goTo}
            />
          </div>
          <SavedNotices of="exercise" saved={saved} />
        </div>
        <Controls
          answer={answer}
          readOn={isSolved && !isReadOn ? exercise.readOn?.title : undefined}
          onReadOn={() => {
            setIsReadOn(true);
            show('lesson');
          }}
          next={isSolved ? next : undefined}
          more={more}
          onLab={openLab}
          onCheck={checkIt}
          onHistory={toggleHistory}
          disk={DiskLine && <DiskLine exercise={exercise} />}
          onSolution={() => {
            setBeside('results');
            show('task');
            help.reveal();
          }}
        />
        <Splitter
          label="Editor width"
          orientation="vertical"
          pane={editorId}
          variable="--editor-width"
          setting="editor"
          className={styles.columnSplitter}
        />
        {layout.side !== 'lesson' && (
          <Splitter
            label="Result height"
            orientation="horizontal"
            pane={resultId}
            variable="--result-height"
            setting={`result-${resultKind}`}
            className={styles.rowSplitter}
          />
        )}
        <Wire columns={layout.area} line={isOld ? undefined : line} />
      </main>
    </div>
  );
}

const none: readonly never[] = [];

/** What has changed since the verdict was given. */
function sinceThen({ graded, isOfEarlierSuite }: Check['last']): string | undefined {
  if (isOfEarlierSuite) return 'This result is from an earlier version of the tests.';
  if (graded?.solvedBefore === 'an earlier suite')
    return 'This solution passed an earlier version of the tests, so the exercise stays solved. The failing test is a new requirement.';
  return undefined;
}
