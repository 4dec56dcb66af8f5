import { record, recordNewCluster } from './recorder.js';

interface Entry {
  term: number;
  command: string;
}

export class Raft {
  id: number;
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  currentTerm = 0;
  votedFor: number | null = null;
  log: Entry[] = [];
  commitIndex = 0;
  nextIndex = new Map<number, number>();
  matchIndex = new Map<number, number>();

  constructor(id: number) {
    this.id = id;
  }
}

function stand(raft: Raft): void {
  Object.assign(raft, { role: 'candidate', currentTerm: 1, votedFor: raft.id });
  record(raft, 'timeout');
}

const asked = (candidateId: number) => ({ term: 1, candidateId, lastLogIndex: 0, lastLogTerm: 0 });

/** The bug: every candidate gets a vote. */
function vote(raft: Raft, candidate: number): void {
  Object.assign(raft, { currentTerm: 1, votedFor: candidate });
  record(raft, 'request', candidate, asked(candidate), { term: 1, voteGranted: true });
}

const servers = [new Raft(1), new Raft(2), new Raft(3)] as const;
const [one, two, three] = servers;
recordNewCluster();
for (const raft of servers) record(raft, 'start');
stand(two);
vote(three, 2);
stand(one);
vote(three, 1);
two.role = 'leader';
two.nextIndex.set(1, 1).set(3, 1);
two.matchIndex.set(1, 0).set(3, 0);
record(two, 'reply', 3, asked(2), { term: 1, voteGranted: true });
const entry = { term: 1, command: 'say "x"' };
two.log.push(entry);
record(two, 'command', undefined, entry);
three.log.push(entry);
const request = {
  term: 1,
  leaderId: 2,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [entry],
  leaderCommit: 0,
};
record(three, 'request', 2, request, { term: 1, success: true });
