import { expect, it, vi } from 'vitest';
import { maxFileSize } from '../progress/max-file-size.ts';
import { emptyProgress, toProgressFile } from '../progress/progress-file.ts';
import { maxMemberNameLength, teamMemberFromProgress, toTeamFile } from './member.ts';
import { readMemberFile } from './read-member-file.ts';
import { questionNamesInVoteHash, remainingQuestionNames } from './vote-link.ts';

const fileOf = (content: object, name = 'team.json') => new File([JSON.stringify(content)], name);
const team = (name: string) => toTeamFile(teamMemberFromProgress(name, emptyProgress), new Date(0));

it.each([
  '/localhost:9999/x.y',
  '%2F%2Fevil.example/x.y',
  '\\evil/x.y',
  'https://evil.example/',
  '../../x.y',
  'raft/%E0.y',
  'raft/safety',
  '',
])('drops "%s" from a vote link', (name) => {
  expect(questionNamesInVoteHash(`#hour=raft/safety.first,${name},events/cqrs.last`)).toEqual([
    'raft/safety#first',
    'events/cqrs#last',
  ]);
});

it('continues a vote only with questions that the course has', () => {
  const questions = [{ name: 'a/one#q' }, { name: 'a/two#q' }];
  expect(remainingQuestionNames('#hour-answered=a/one.q,a/none.q,a/two.none,a/two.q', questions)).toEqual([
    'a/two#q',
  ]);
});

it('limits the name in a team file, and the name taken from a progress file', async () => {
  const name = 'a'.repeat(maxMemberNameLength);
  expect(await readMemberFile(fileOf(team(name)))).toMatchObject({ name });
  expect(await readMemberFile(fileOf(team(`${name}a`)))).toContain('longer than 60 characters');
  expect(await readMemberFile(fileOf(toProgressFile(emptyProgress, 0), `${name}bbb.json`))).toMatchObject({
    name,
  });
});

it("doesn't repeat a long key in an error message", async () => {
  const problem = await readMemberFile(fileOf({ ...team('Ana'), cards: { ['k'.repeat(200_000)]: 1 } }));
  expect(problem).toMatch(/^.{1,300}$/);
});

it('rejects a file that is too large without reading it', async () => {
  const text = vi.fn<File['text']>();
  const file = { name: 'team.json', size: maxFileSize + 1, text };
  expect(await readMemberFile(file)).toContain('larger than 20 MB');
  expect(text).not.toHaveBeenCalled();
});

it('ignores the end of an enormous link', () => {
  expect(questionNamesInVoteHash(`#hour=a/one.q,${','.repeat(1e6)}a/two.q`)).toEqual(['a/one#q']);
});
