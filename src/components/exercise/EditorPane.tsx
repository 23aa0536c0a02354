import { useEffect, useMemo, type Ref } from 'react';
import { describeError } from '../../grading/verdict/explain-failure.ts';
import { countTaskLines, findLinesToWrite } from '../../features/exercise/stub-blanks.ts';
import { CodeArea } from '../editor/code/CodeArea.tsx';
import { useShouldLoadEditor } from '../editor/code/useShouldLoadEditor.ts';
import { LazyDraftNotices } from '../progress/History/CodeHistory.tsx';
import { TypeWarningNotice } from './TypeWarningNotice.tsx';
import { useImportableFiles } from './useImportableFiles.ts';
import { useTypeWarning } from './useTypeWarning.ts';
import type { Workspace } from './useWorkspace.ts';
import styles from './ExerciseWorkspace.module.css';

/** The page shows the task beside the editor. The types stay in view, because they document what a solution can call. */
function folds(text: string) {
  const to = countTaskLines(text);
  return to > 2 ? { from: 1, to } : undefined;
}

interface EditorPaneProps {
  readonly id: string;
  readonly ref: Ref<HTMLDivElement>;
  readonly workspace: Workspace;
}

/** The editor, with the failing line marked, and the notices about its code. */
export function EditorPane({ id, ref, workspace }: EditorPaneProps) {
  const { exercise, state, dispatch, isHydrated, solution, results, feedback } = workspace;
  const { file, saved, text } = solution;
  const { isStale, isChecked } = results;
  const editing = useShouldLoadEditor(isHydrated && saved.draft !== undefined, results.isChecking);
  const hasImports = isHydrated && exercise.dependencies.length > 0;
  const importable = useImportableFiles(exercise.id, hasImports, results.fallbacks);
  const [typeWarning, onTypes] = useTypeWarning(file, solution.isTyping);
  const goTo = useMemo(() => state.jump && { path: file, ...state.jump }, [file, state.jump]);

  const { line, failure } = feedback;
  const message = (failure && describeError(failure)) || feedback.title;
  const problems = useMemo(
    () => (line === undefined || isStale ? undefined : { text, locations: [{ line, message }] }),
    [line, message, text, isStale],
  );
  // Only an explicit check scrolls the editor, because a learner who is typing is looking at another line.
  useEffect(() => {
    if (isChecked && line !== undefined) dispatch({ type: 'checkFailedAt', line });
  }, [isChecked, line, dispatch]);

  return (
    <div id={id} className={styles.code} ref={ref}>
      <div className={styles.area}>
        <CodeArea
          editing={editing}
          version={saved.edition}
          files={{ [file]: solution.code() }}
          active={file}
          folds={folds}
          findOpeningLines={(text) => findLinesToWrite(text, exercise.blanks)}
          wrapsLines
          checkProblems={problems}
          hiddenFiles={importable}
          onChange={(_path, text) => solution.type(text)}
          onTypes={onTypes}
          onRun={workspace.check}
          onSave={saved.save}
          goTo={goTo}
        />
      </div>
      {typeWarning && results.verdict?.failure?.kind !== 'does-not-compile' && (
        <TypeWarningNotice summary={typeWarning} onGoTo={workspace.goToLine} />
      )}
      <LazyDraftNotices subject="exercise" saved={saved} />
    </div>
  );
}
