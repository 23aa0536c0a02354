/** How a team answered a question, before and after discussing it. */
export interface VoteResult {
  readonly question: string;
  readonly before: VoteCount;
  readonly after: VoteCount;
}

interface VoteCount {
  readonly right: number;
  readonly of: number;
}

export const describeVoteResult = ({ before, after }: VoteResult): string =>
  `${before.right} of ${before.of} were correct before the discussion, and ${after.right}${after.of === before.of ? '' : ` of ${after.of}`} after it.`;

/** The state of a team's vote on a question, with the count for each answer in both rounds. */
export interface TeamBallot {
  readonly step: 'first vote' | 'talk' | 'second vote' | 'answer';
  readonly first: readonly number[];
  readonly second: readonly number[];
}

const key = 'lockstep:hour';
const ballot = (name: string) => `lockstep:ballot:${name}`;

/** This tab's results. They're in sessionStorage, so they're gone when it closes. */
export const readVoteResults = (): readonly VoteResult[] => read<readonly VoteResult[]>(key) ?? [];

export const saveVoteResult = (result: VoteResult): void =>
  write(key, [...readVoteResults().filter(({ question }) => question !== result.question), result]);

/**
 * Ballots are stored so that a reload or Back doesn't make the team vote again.
 *
 * @param name the question's name
 */
export const readBallot = (name: string): TeamBallot | undefined => read<TeamBallot>(ballot(name));
export const saveBallot = (name: string, votes: TeamBallot): void => write(ballot(name), votes);

function read<Value>(key: string): Value | undefined {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? 'null') ?? undefined;
  } catch {
    return undefined; // Storage is blocked.
  }
}

function write(key: string, value: unknown): void {
  try {
    sessionStorage.setItem(key, JSON.stringify(value));
  } catch {
    // The page still has the value in memory.
  }
}
