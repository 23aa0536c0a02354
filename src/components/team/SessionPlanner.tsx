import { Suspense, useState } from 'react';
import BrowserOnly from '@docusaurus/BrowserOnly';
import useBrokenLinks from '@docusaurus/useBrokenLinks';
import type { LessonSummary } from '../../features/course/catalogue-types-and-paths.ts';
import { addMember, type TeamMember } from '../../features/team/member.ts';
import { readMemberFile } from '../../features/team/read-member-file.ts';
import { readVoteResults, describeVoteResult } from '../../features/team/vote-storage.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { FilePickerButton, useFileDrop } from '../ui/FilePickerButton.tsx';
import { lazyComponent } from '../ui/lazyComponent.ts';
import styles from './Team.module.css';

/** Loaded lazily, because it imports the questions of the whole course. */
const SessionAgenda = lazyComponent(() =>
  import(/* webpackChunkName: "lockstep-hour" */ './SessionAgenda.tsx').then(
    ({ SessionAgenda }) => SessionAgenda,
  ),
);

/** Kept outside React, so that the plan survives navigating to a question and back. A reload clears it. */
let loadedMembers: readonly TeamMember[] = [];

/** Plans a one-hour study session from team files or from a lesson. The files never leave the browser. */
export function SessionPlanner({ lessons }: { readonly lessons: readonly LessonSummary[] }) {
  const [members, setMembers] = useState(loadedMembers);
  const [problems, setProblems] = useState<readonly string[]>([]);
  useBrokenLinks().collectAnchor('hour');

  async function add(files: readonly File[]) {
    const read = await Promise.all(files.map(readMemberFile));
    updateMembers(read.filter((each) => typeof each !== 'string').reduce(addMember, members));
    setProblems(read.filter((each) => typeof each === 'string'));
  }
  function updateMembers(members: readonly TeamMember[]) {
    loadedMembers = members;
    setMembers(members);
  }
  const drop = useFileDrop(add);
  return (
    <section id="hour" className={styles.section} {...drop}>
      <h2>Plan a study session</h2>
      <p>
        {members.length === 0
          ? 'Ask everyone to export a team file from the progress page, and add the files here. This page then suggests a one-hour agenda, based on the questions you disagree on and the exercises where people are stuck. The files never leave your browser. If you have no files, choose a lesson and vote on its predictions together. Each question takes about ten minutes.'
          : `${members.length} ${members.length === 1 ? 'person' : 'people'}: ${members.map(({ name }) => name).join(', ')}.`}
      </p>
      <ButtonRow>
        <FilePickerButton onFiles={add} label="Team files" multiple>
          {members.length === 0 ? 'Choose files' : 'Add files'}
        </FilePickerButton>
        <span className={styles.soft}>or drop them here</span>
        {members.length > 0 && <Button onClick={() => updateMembers([])}>Remove all files</Button>}
      </ButtonRow>
      <div role="status">
        {members.some(({ name }) => name.endsWith(' (2)')) && (
          <p className={styles.problem}>
            Several files have the same name. If they’re from the same person, remove all files and add only
            that person’s newest one.
          </p>
        )}
        {problems.map((problem) => (
          <p key={problem} className={styles.problem}>
            {problem}
          </p>
        ))}
      </div>
      <div className={styles.agenda}>
        <BrowserOnly>
          {() => (
            <>
              <Suspense fallback={null}>
                <SessionAgenda members={members} lessons={lessons} />
              </Suspense>
              <VoteResults />
            </>
          )}
        </BrowserOnly>
      </div>
    </section>
  );
}

/** The questions that the team has voted on in this tab. */
const VoteResults = () => {
  const voted = readVoteResults();
  return (
    voted.length > 0 && (
      <>
        <h3>Questions you’ve voted on</h3>
        <ul>
          {voted.map((each) => (
            <li key={each.question}>
              {each.question} <b>{describeVoteResult(each)}</b>
            </li>
          ))}
        </ul>
        <p className={styles.soft}>Revisit one of these questions in a month.</p>
      </>
    )
  );
};
