/**
 * The bank's leader has crashed, and Ana can't deposit until there's a new one.
 * Write the candidate's side of the election. If it miscounts, two leaders
 * confirm different deposits. Here, n2 is one of five servers, in term 1:
 *
 * ```text
 * startElection          candidate in term 2
 * n3 grants its vote     candidate: two of five
 * the same reply again   candidate: still two of five
 * n4 grants its vote     leader: three of five
 * ```
 *
 * - A timeout starts an election in the next term. The server becomes a
 *   candidate and votes for itself. Its request describes its last entry.
 * - A majority wins. A candidate leads as soon as more than half of all members
 *   have voted for it, itself included. A cluster can have any size, even one.
 * - Only this election's votes count. Replies can be duplicated, or arrive when
 *   the server is in a later term or no longer a candidate.
 * - A newer term in a reply is always adopted. The server becomes a follower
 *   that hasn't voted in that term.
 */

export interface Server {
  id: string;
  /** The IDs of all servers in the cluster, including this one. */
  members: string[];
  currentTerm: number;
  /** The candidate that it voted for in `currentTerm`, or null. */
  votedFor: string | null;
  role: 'follower' | 'candidate' | 'leader';
  /** For counting votes. It starts empty, and only your code uses it. */
  votes: Set<string>;
  lastLogIndex: number;
  lastLogTerm: number;
}

export interface RequestVote {
  term: number;
  lastLogIndex: number;
  lastLogTerm: number;
}

export interface RequestVoteReply {
  /** The voter's `currentTerm`. */
  term: number;
  voteGranted: boolean;
}

/**
 * The election timer of a follower or a candidate has expired. Updates
 * `server`, and returns the request that the caller sends to the others.
 */
export function startElection(server: Server): RequestVote {
  // BEGIN SOLUTION: become a candidate, and return the request for votes
  server.currentTerm += 1;
  server.votedFor = server.id;
  server.votes = new Set([server.id]);
  // In a cluster of one, no reply will ever arrive.
  server.role = server.members.length === 1 ? 'leader' : 'candidate';
  const { currentTerm, lastLogIndex, lastLogTerm } = server;
  return { term: currentTerm, lastLogIndex, lastLogTerm };
  // END SOLUTION
}

/** Updates `server`. If it becomes the leader, the caller sends heartbeats. */
export function handleRequestVoteReply(
  server: Server,
  from: string,
  reply: RequestVoteReply,
): void {
  // BEGIN SOLUTION: handle the reply of the member `from`
  if (reply.term > server.currentTerm) {
    server.currentTerm = reply.term;
    server.votedFor = null;
    server.role = 'follower';
    return;
  }
  // A voter in an earlier election might have voted for a rival in this one.
  if (reply.term < server.currentTerm) return;
  if (server.role !== 'candidate' || !reply.voteGranted) return;
  server.votes.add(from);
  if (server.votes.size > server.members.length / 2) server.role = 'leader';
  // END SOLUTION
}
