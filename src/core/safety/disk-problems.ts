import type { NodeId } from '../raft/node.js';
import { FIGURE_2_RULES } from '../raft/rules.js';
import type { InitialDisk, Origin } from '../simulation/world.js';

/** A reason why correct Raft cannot produce a run's initial disks. `disk` is the index in `disks`. */
export type DiskProblem = { readonly disk: number; readonly node: NodeId } & (
  | { readonly kind: 'falling-term'; readonly index: number; readonly term: number }
  | { readonly kind: 'current-term-too-low'; readonly currentTerm: number; readonly term: number }
  /**
   * A log has an entry from `term`, but no majority has reached that term, so no leader could have been elected in it.
   */
  | { readonly kind: 'term-without-majority'; readonly index: number; readonly term: number }
  /**
   * Two logs differ at `index`, although both have entries from `term` at or after it. Both would have copied that
   * prefix from the same leader.
   */
  | {
      readonly kind: 'logs-differ';
      readonly index: number;
      readonly term: number;
      readonly other: NodeId;
    }
  | { readonly kind: 'committed-without-majority'; readonly index: number }
);

interface NamedDisk extends InitialDisk {
  readonly disk: number;
  readonly node: NodeId;
}

/**
 * Finds reasons why correct Raft cannot produce the initial disks, at most one of each kind per disk. An empty result
 * does not prove that they are possible.
 */
export function findDiskProblems({ disks = [], nodes = 3, members }: Origin): DiskProblem[] {
  const named = disks.slice(0, nodes).map((one, disk) => ({ ...one, disk, node: `S${disk + 1}` }));
  const voters = named.filter(({ node }) => members?.includes(node) ?? true);
  const holdsForMajority = (test: (disk: NamedDisk) => boolean) =>
    voters.filter(test).length >= FIGURE_2_RULES.majority(members?.length ?? nodes);
  return named.flatMap((one) => {
    const { disk, node, log, currentTerm, committed = 0 } = one;
    const problems: DiskProblem[] = [];
    const fallsAt = log.findIndex(({ term }, i) => term < (log[i - 1]?.term ?? 0));
    if (fallsAt >= 0) {
      const { term } = log[fallsAt]!;
      problems.push({ kind: 'falling-term', disk, node, index: fallsAt + 1, term });
    }
    const term = highestTermIn(one);
    if (currentTerm < term)
      problems.push({ kind: 'current-term-too-low', disk, node, currentTerm, term });
    // A currentTerm that is too low is reported separately, so use the log's highest term in that case.
    const hasReachedTerm = (voter: NamedDisk) =>
      Math.max(voter.currentTerm, highestTermIn(voter)) >= term;
    if (term > 0 && !holdsForMajority(hasReachedTerm)) {
      const index = log.findIndex((entry) => entry.term === term) + 1;
      problems.push({ kind: 'term-without-majority', disk, node, index, term });
    }
    const [difference] = named.slice(0, disk).flatMap((other) => compareLogs(one, other) ?? []);
    if (difference !== undefined) problems.push(difference);
    const committedTerm = log[committed - 1]?.term;
    const hasCommitted = (voter: NamedDisk) => voter.log[committed - 1]?.term === committedTerm;
    if (committed > 0 && !holdsForMajority(hasCommitted))
      problems.push({ kind: 'committed-without-majority', disk, node, index: committed });
    return problems;
  });
}

const highestTermIn = ({ log }: InitialDisk): number => Math.max(0, ...log.map(({ term }) => term));

/** Reports a problem if two logs have a term in common at or after their first difference, which §5.3 rules out. */
function compareLogs({ disk, node, log }: NamedDisk, other: NamedDisk): DiskProblem | null {
  const at = log.findIndex(
    ({ term, command }, i) => term !== other.log[i]?.term || command !== other.log[i]?.command,
  );
  if (at < 0) return null;
  const otherTerms = new Set(other.log.slice(at).map(({ term }) => term));
  const term = log.slice(at).find((entry) => otherTerms.has(entry.term))?.term;
  return term === undefined
    ? null
    : { kind: 'logs-differ', disk, node, index: at + 1, term, other: other.node };
}
