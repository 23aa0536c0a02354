import { useState } from 'react';
import Link from '@docusaurus/Link';
import { usePluginData } from '@docusaurus/useGlobalData';
import data from '@generated/lockstep-team/default/course.lazy.json';
import {
  exercisePath,
  type ChapterSummary,
  type LessonSummary,
} from '../../features/course/catalogue-types-and-paths.ts';
import {
  planMeeting,
  type MeetingCourseData,
  type PredictionQuestion,
  type AnswerDistribution,
} from '../../features/team/meeting-plan.ts';
import type { TeamMember } from '../../features/team/member.ts';
import { scoreQuizRound } from '../../features/team/pre-post-quiz.ts';
import { voteUrlOf, lessonPathOfQuestion } from '../../features/team/vote-link.ts';
import { Select } from '../ui/Button.tsx';
import { ButtonLink } from '../ui/ButtonLink.tsx';
import { Checkbox } from '../ui/Checkbox.tsx';
import styles from './Team.module.css';

interface SessionAgendaProps {
  readonly members: readonly TeamMember[];
  readonly lessons: readonly LessonSummary[];
}

const course = data as MeetingCourseData;

/**
 * The agenda for a study session: based on the team's files, or on a lesson's questions if there are none.
 */
export const SessionAgenda = ({ members, lessons }: SessionAgendaProps) =>
  members.length === 0 ? (
    <LessonAgenda lessons={lessons} />
  ) : (
    <TeamAgenda members={members} lessons={lessons} />
  );

function LessonAgenda({ lessons }: Pick<SessionAgendaProps, 'lessons'>) {
  const [path, setPath] = useState('');
  const questions = course.questions.filter(({ name }) => lessonPathOfQuestion(name) === path);
  return (
    <p className={styles.row}>
      <Select aria-label="Lesson" value={path} onChange={({ target }) => setPath(target.value)}>
        <option value="">Choose a lesson</option>
        {lessons
          .filter((lesson) => course.questions.some(({ name }) => lessonPathOfQuestion(name) === lesson.path))
          .map((lesson) => (
            <option key={lesson.path} value={lesson.path}>
              {lesson.title}
            </option>
          ))}
      </Select>
      {questions.length > 0 && (
        <ButtonLink look="primary" to={voteUrlOf(questions.map(({ name }) => name))}>
          Vote on its {questions.length === 1 ? 'question' : `${questions.length} questions`}
        </ButtonLink>
      )}
    </p>
  );
}

function TeamAgenda({ members, lessons }: SessionAgendaProps) {
  const { splits, stops } = planMeeting(members, course);
  const [selection, setSelection] = useState<readonly string[]>();
  const { chapters } = usePluginData('lockstep-exercises') as { chapters: readonly ChapterSummary[] };
  const exercises = new Map(
    chapters.flatMap(({ exercises }) => exercises).map((exercise) => [exercise.id, exercise]),
  );
  const shown = splits.slice(0, 6);
  const chosen = selection ?? shown.slice(0, 3).map(({ question }) => question.name);
  const [stop] = stops;
  const discussionLesson = lessons.find(
    ({ path }) =>
      path ===
      (stop
        ? exercises.get(stop.exercise)?.lesson
        : shown[0] && lessonPathOfQuestion(shown[0].question.name)),
  );
  const toggle = ({ name }: PredictionQuestion, isOn: boolean) =>
    setSelection(isOn ? [...chosen, name] : chosen.filter((each) => each !== name));
  return (
    <>
      <ol className={styles.plan}>
        {chosen.length > 0 && (
          <li>
            <span>{chosen.length * 10} min</span>
            <b>{chosen.length === 1 ? 'One question' : `${chosen.length} questions`} that you disagree on</b>
            <ButtonLink look="primary" to={voteUrlOf(chosen)}>
              Begin
            </ButtonLink>
          </li>
        )}
        {stop && (
          <li>
            <span>20 min</span>
            <b>
              “{exercises.get(stop.exercise)?.title}”:{' '}
              {stop.people === 1 ? 'one person is stuck' : `${stop.people} people are stuck on the same test`}
            </b>
            <ButtonLink to={exercisePath(stop.exercise)}>Solve it together</ButtonLink>
          </li>
        )}
        {discussionLesson && (
          <li>
            <span>10 min</span>
            <b>Discuss “In your own system” at the end of that lesson</b>
            <ButtonLink to={`${discussionLesson.path}#in-your-own-system`}>Open</ButtonLink>
          </li>
        )}
      </ol>
      {shown.length === 0 && stops.length === 0 && (
        <>
          <p>
            Nobody is stuck, and you don’t disagree on any questions yet. Choose a lesson and vote on its
            questions together.
          </p>
          <LessonAgenda lessons={lessons} />
        </>
      )}
      {shown.length > 0 && <h3>Questions you disagree on</h3>}
      <ul className={styles.splits}>
        {shown.map(({ question, counts }) => (
          <li key={question.name}>
            <Checkbox checked={chosen.includes(question.name)} onChange={(isOn) => toggle(question, isOn)}>
              {question.question}
            </Checkbox>
            <AnswerCounts question={question} counts={counts} />
            <span className={styles.soft}>
              {lessons.find(({ path }) => path === lessonPathOfQuestion(question.name))?.title}
            </span>
          </li>
        ))}
      </ul>
      {stops.length > 0 && (
        <>
          <h3>Where people are stuck</h3>
          <ul>
            {stops.slice(0, 5).map(({ exercise, test, people }) => (
              <li key={exercise + test}>
                <b>{people === 1 ? 'One person' : `${people} people`}</b>,{' '}
                <Link to={exercisePath(exercise)}>{exercises.get(exercise)?.title}</Link>:{' '}
                {test.replaceAll(' › ', ' ')}
              </li>
            ))}
          </ul>
        </>
      )}
      <QuizResults members={members} />
      <details>
        <summary>Progress by person (not for a shared screen)</summary>
        <table>
          <tbody>
            {members.map(({ name, solved, stops }) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                <td>{solved.length === 1 ? '1 exercise' : `${solved.length} exercises`} solved</td>
                <td>
                  {Object.keys(stops).length > 0 &&
                    `working on ${Object.keys(stops)
                      .map((id) => exercises.get(id)?.title ?? id)
                      .join(', ')}`}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </details>
    </>
  );
}

/** How many people chose each answer. It doesn't reveal the correct one, which the team will discuss. */
const AnswerCounts = ({ question, counts }: AnswerDistribution) => (
  <ol className={styles.counts}>
    {question.answers.map((answer, index) => (
      <li key={answer} style={{ flexGrow: counts[index] }} hidden={counts[index] === 0} title={answer}>
        {counts[index]}
      </li>
    ))}
  </ol>
);

/** The team's total scores in the before and after quizzes. */
function QuizResults({ members }: Pick<SessionAgendaProps, 'members'>) {
  const sums = (['before', 'after'] as const).map((time) =>
    members
      .map(({ answers }) => scoreQuizRound(answers, time))
      .reduce((all, each) => ({ right: all.right + each.right, of: all.of + each.of }), { right: 0, of: 0 }),
  );
  if (sums.every((sum) => sum.of === 0)) return null;
  return (
    <>
      <h3>Quiz results</h3>
      <ul className={styles.bars}>
        {sums.map(
          ({ right, of }, index) =>
            of > 0 && (
              <li key={index}>
                <span>{index === 0 ? 'Before' : 'After'}</span>
                <meter max={of} value={right} />
                <b>
                  {right} of {of} correct
                </b>
              </li>
            ),
        )}
      </ul>
    </>
  );
}
