/** How a team answered a question, before and after it talked. */
export interface Voted {
  readonly question: string;
  readonly before: Hands;
  readonly after: Hands;
}

interface Hands {
  readonly right: number;
  readonly of: number;
}

export const tellVoted = ({ before, after }: Voted): string =>
  `${before.right} of ${before.of} were correct before the discussion, and ${after.right}${after.of === before.of ? '' : ` of ${after.of}`} after it.`;

/** How far a team is with a question, and how many hands each answer got. */
export interface Ballot {
  readonly step: 'first vote' | 'talk' | 'second vote' | 'answer';
  readonly first: readonly number[];
  readonly second: readonly number[];
}

const key = 'lockstep:hour';
const ballot = (name: string) => `lockstep:ballot:${name}`;

/** The questions of this tab. They are gone when it is closed. */
export const readVoted = (): readonly Voted[] => read<readonly Voted[]>(key) ?? [];

export const saveVoted = (voted: Voted): void =>
  write(key, [...readVoted().filter(({ question }) => question !== voted.question), voted]);

/** A reload or Back must not make a team vote again. @param name that of the question */
export const readBallot = (name: string): Ballot | undefined => read<Ballot>(ballot(name));
export const saveBallot = (name: string, votes: Ballot): void => write(ballot(name), votes);

function read<Value>(key: string): Value | undefined {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? 'null') ?? undefined;
  } catch {
    return undefined; // the browser forbids it
  }
}

function write(key: string, value: unknown): void {
  try {
    sessionStorage.setItem(key, JSON.stringify(value));
  } catch {
    // The page itself still knows it.
  }
}
