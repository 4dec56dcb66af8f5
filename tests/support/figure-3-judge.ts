import type { Entry, RaftNode } from '../../src/core/raft/node.js';
import type { World } from '../../src/core/simulation/world.js';
import type { RunJudge } from '../../src/core/simulation/script-recorder.js';

export type Figure3Finding =
  | 'election-safety'
  | 'leader-append-only'
  | 'log-matching'
  | 'leader-completeness'
  | 'state-machine-safety'
  | 'panic';

/** A leader's log when it was elected, or the part of its log that it has committed. */
interface LeaderRecord {
  readonly id: string;
  readonly term: number;
  readonly entries: readonly Entry[];
}

const isSameEntry = (a: Entry | undefined, b: Entry | undefined): boolean =>
  a?.term === b?.term && a?.command === b?.command;

const isPrefix = (prefix: readonly Entry[], entries: readonly Entry[]): boolean =>
  prefix.every((entry, i) => isSameEntry(entry, entries[i]));

const lacksCommitted = (leader: LeaderRecord, commit: LeaderRecord): boolean =>
  leader.term > commit.term && !isPrefix(commit.entries, leader.entries);

/**
 * Returns a judge for one run. It reports only crashes and violations of the paper's Figure 3, because
 * a safe edit may break the finer invariants of `InvariantChecker`. It shares no code with `src/core/safety`.
 */
export function createFigure3Judge(): RunJudge<Figure3Finding> {
  const elections: LeaderRecord[] = [];
  const commits: LeaderRecord[] = [];
  const applied: (Entry | undefined)[] = [];
  /** The first log that had an entry, keyed by the entry's index and term. */
  const firstLogs = new Map<string, readonly Entry[]>();

  /** As in the dissertation's proof, an index and a term identify one prefix among all logs that ever exist. */
  function breaksLogMatching(entries: readonly Entry[]): boolean {
    return entries.some(({ term }, i) => {
      const first = firstLogs.get(`${i} ${term}`);
      if (first === undefined) firstLogs.set(`${i} ${term}`, entries);
      return first !== undefined && !isPrefix(entries.slice(0, i + 1), first);
    });
  }

  /** Returns a node's entries from index 1 on. A snapshot stands for the entries that were applied. */
  const entriesOf = ({ log }: RaftNode): readonly Entry[] => [
    ...(applied.slice(0, log.start) as Entry[]),
    ...log,
  ];

  function judgeNode(was: RaftNode, is: RaftNode): Figure3Finding | null {
    const { id, currentTerm: term, log } = is;
    // A server can apply entries and replace them with a snapshot in one event. Some log has held them before.
    const replaced = firstLogs.get(`${log.start - 1} ${log.snapshot?.lastIncludedTerm}`) ?? [];
    applied.push(...replaced.slice(applied.length, log.start));
    if (log !== was.log && breaksLogMatching(entriesOf(is))) return 'log-matching';
    if (is.leadership !== null) {
      if (was.leadership === null || was.currentTerm !== term) {
        const leader = { id, term, entries: entriesOf(is) };
        if (elections.some((other) => other.term === term && other.id !== id))
          return 'election-safety';
        if (commits.some((commit) => lacksCommitted(leader, commit))) return 'leader-completeness';
        elections.push(leader);
      } else if (log !== was.log && !isPrefix(entriesOf(was), entriesOf(is)))
        return 'leader-append-only';
    }
    // A leader that commits its own removal steps down in the same event.
    const hasResigned = was.leadership !== null && was.currentTerm === term && is.leaderId === null;
    if ((is.leadership !== null || hasResigned) && is.commitIndex > was.commitIndex) {
      const commit = { id, term, entries: entriesOf(is).slice(0, is.commitIndex) };
      if (elections.some((leader) => lacksCommitted(leader, commit))) return 'leader-completeness';
      commits.push(commit);
    }
    for (let index = Math.max(was.lastApplied, log.start) + 1; index <= is.lastApplied; index++) {
      const entry = index <= log.length ? log.at(index) : undefined;
      if (index > applied.length) applied.push(entry);
      if (!isSameEntry(applied[index - 1], entry)) return 'state-machine-safety';
    }
    return null;
  }

  return (before: World, after: World) => {
    if (after.event.facts.some(({ kind }) => kind === 'panicked')) return 'panic';
    for (const [i, { node }] of after.servers.entries()) {
      const was = before.servers[i]?.node ?? node;
      const finding = was === node ? null : judgeNode(was, node);
      if (finding !== null) return finding;
    }
    return null;
  };
}
