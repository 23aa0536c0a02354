import { expect, it } from 'vitest';
import { toProgressFile, type ProgressData } from '../progress/progress-file.ts';
import { planMeeting, type MeetingCourseData } from './meeting-plan.ts';
import { addMember, teamFileName, teamMemberFromProgress, toTeamFile, type TeamMember } from './member.ts';
import { readLearningPathHash } from './learning-path.ts';
import { parseMemberFile } from './read-member-file.ts';
import { questionNamesInVoteHash } from './vote-link.ts';

const at = Date.UTC(2026, 11, 22, 23);
const verdict = (exercise: string, failed: readonly string[]) => ({
  exercise,
  outcome: failed.length === 0 ? ('solved' as const) : ('failed' as const),
  passed: 1,
  total: 1 + failed.length,
  tests: [
    { name: 'a', state: 'passed' as const },
    ...failed.map((name) => ({ name, state: 'failed' as const })),
  ],
});
const kept: ProgressData = {
  exercises: {
    'raft/grant-vote': {
      versions: [
        {
          what: 'checked',
          passed: 1,
          total: 2,
          files: { '/grant-vote.ts': 'my secret attempt' },
          at,
          session: 's',
        },
      ],
      graded: { verdict: verdict('raft/grant-vote', ['a newer term is adopted']), at },
    },
    'raft/pre-vote': { versions: [], graded: { verdict: verdict('raft/pre-vote', []), at } },
  },
  examples: {},
  predictions: { 'raft/safety#can-n5-win': { answer: 'Yes', at } },
  reviews: {
    'raft/grant-vote#?vote': [
      { right: true, at: at + 1 },
      { right: false, at },
    ],
  },
};

it('exports what a member has solved and answered, without code, attempts or timestamps', () => {
  const file = toTeamFile(teamMemberFromProgress('Ana K.', kept), new Date(at));
  expect(file).toEqual({
    format: 'lockstep-team',
    version: 1,
    day: '2026-12-22',
    name: 'Ana K.',
    solved: ['raft/pre-vote'],
    stops: { 'raft/grant-vote': ['a newer term is adopted'] },
    answers: { 'raft/safety#can-n5-win': 'Yes' },
    cards: { 'raft/grant-vote#?vote': true },
  });
  expect(teamFileName(file)).toBe('lockstep-team-ana-k-2026-12-22.json');
  expect(parseMemberFile('x.json', JSON.stringify(file))).toMatchObject(
    teamMemberFromProgress('Ana K.', kept),
  );
});

it('reads a whole progress file, too, and says what is wrong with others', () => {
  const text = JSON.stringify(toProgressFile(kept, at));
  expect(parseMemberFile('ben.json', text)).toEqual(teamMemberFromProgress('ben', kept));
  const team = JSON.stringify(toTeamFile(teamMemberFromProgress('Ana', kept), new Date(at)));
  const read = (text: string) => () => parseMemberFile('x.json', text);
  expect(read(team.slice(0, -9))).toThrow('incomplete');
  expect(read(team.replace('["raft/pre-vote"]', '7'))).toThrow('damaged at solved');
  expect(read(team.replace('"version":1', '"version":2'))).toThrow('newer version');
  expect(read('{}')).toThrow('not a Lockstep progress file');
});

it('plans a meeting from what people disagree on, and ignores what the course no longer has', () => {
  const course: MeetingCourseData = {
    questions: [
      { name: 'raft/safety#split', question: '?', ids: ['yes', 'no'], answers: ['Yes', 'No'], right: 0 },
      { name: 'raft/safety#all-right', question: '?', ids: ['yes', 'no'], answers: ['Yes', 'No'], right: 0 },
    ],
    tests: { 'raft/grant-vote': ['a newer term is adopted'] },
  };
  const member = (name: string, answer: string, ...stops: string[]): TeamMember => ({
    name,
    solved: [],
    stops: { 'raft/grant-vote': stops, 'raft/gone': ['x'], toString: ['x'] },
    answers: { 'raft/safety#split': answer, 'raft/safety#all-right': 'Yes', 'raft/safety#gone': 'No' },
    cards: {},
  });
  const now = 'a newer term is adopted';
  const members = [
    member('a', 'Yes', now),
    member('b', 'no', now, 'a test of yesterday'),
    member('c', 'A third answer'),
  ];
  const { splits, stops } = planMeeting(members, course);
  expect(splits).toEqual([{ question: course.questions[0], counts: [1, 1] }]);
  expect(stops).toEqual([{ exercise: 'raft/grant-vote', test: now, people: 2 }]);
  expect(planMeeting([], course)).toEqual({ splits: [], stops: [] });
});

it('keeps two people who have one name, and takes a file only once', () => {
  const [ana, other] = [
    teamMemberFromProgress('Ana', kept),
    { ...teamMemberFromProgress('Ana', kept), solved: [] },
  ];
  const members = [ana, other, ana, other].reduce<readonly TeamMember[]>(addMember, []);
  expect(members).toEqual([ana, { ...other, name: 'Ana (2)' }]);
});

it('reads a list in a link that a chat app has changed, and counts unknown lessons', () => {
  const all = ['raft/client-sessions', 'events/cqrs'].map((name) => ({
    path: `/${name}/`,
    title: name,
    minutes: 9,
  }));
  for (const sent of [
    'raft/client-sessions,events/cqrs',
    'raft%2Fclients%2Cevents/cqrs.',
    'raft/client-sessions,events/cqrs&utm_source=x',
  ])
    expect(readLearningPathHash(`#path=${sent}`, all)).toEqual({
      known: ['raft/client-sessions', 'events/cqrs'],
      missing: 0,
    });
  expect(readLearningPathHash('#path=raft/client-sessions,events/cq', all)).toEqual({
    known: ['raft/client-sessions'],
    missing: 1,
  });
  expect(readLearningPathHash('#hour', all)).toBeUndefined();
  expect(questionNamesInVoteHash('#hour=raft/safety.can-n5-win%2Cevents/cqrs.one-database')).toEqual([
    'raft/safety#can-n5-win',
    'events/cqrs#one-database',
  ]);
});
