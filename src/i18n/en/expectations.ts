import type {
  CountOrRange,
  FactCounterName,
  NodeSelector,
} from '../../teaching/scenarios/claim.js';
import type { RoleOrStatus } from '../../core/server/raft-server.js';

/** An upper limit this high is formatted as "or more". */
export const UNBOUNDED_COUNT = 90;

const formatAmount = (value: CountOrRange): string => {
  if (typeof value === 'number') return `${value}`;
  const [min, max] = value;
  if (max >= UNBOUNDED_COUNT) return `${min} or more`;
  return min === 0 ? `at most ${max}` : `${min} to ${max}`;
};
const countFormatter = (one: string, many: string) => (value: CountOrRange) =>
  value === 1 ? `1 ${one}` : `${formatAmount(value)} ${many}`;
const formatNodes = (on: NodeSelector): string => {
  if (typeof on !== 'number') return on.join(', ');
  return on === 1 ? 'a server' : `${on} servers`;
};

/** Expectations of scenarios. */
export const enExpectations = {
  never: (claim: string) => `Never: ${claim}`,
  inTerm: (term: CountOrRange) => ` in term ${formatAmount(term)}`,
  nobody: 'There is no leader',
  somebody: 'There is a leader',
  leads: (id: string) => `${id} leads`,
  roles: {
    leader: 'leader',
    candidate: 'candidate',
    follower: 'follower',
    down: 'down',
    unreachable: 'unreachable',
  } satisfies Record<RoleOrStatus, string> as Record<RoleOrStatus, string>,
  role: (on: NodeSelector, role: string) => `${formatNodes(on)}: ${role}`,
  log: (on: NodeSelector, entries: string) =>
    `${formatNodes(on)}: log ${entries === '' ? 'empty' : entries}`,
  stored: (on: NodeSelector, command: string) => `${command} on ${formatNodes(on)}`,
  lacks: (on: NodeSelector, command: string) => `${command} not on ${formatNodes(on)}`,
  committed: (on: NodeSelector, command: string) => `${command} committed on ${formatNodes(on)}`,
  answered: (command: string) => `${command} is answered`,
  returns: (command: string, value: string | null) => `${command} returns ${value ?? 'no value'}`,
  snapshot: (index: CountOrRange) =>
    index === 0 ? 'no snapshot' : `snapshot up to index ${formatAmount(index)}`,
  members: (voters: readonly string[]) =>
    voters.length === 0 ? 'in no cluster' : `the voters are ${formatNodes(voters)}`,
  joint: (old: readonly string[], next: readonly string[]) =>
    `uses old (${formatNodes(old)}) + new (${formatNodes(next)})`,
  violated: (property: string) => `${property} is violated`,
  anyViolated: 'A safety property is violated',
  noneViolated: 'All safety properties hold',
  splitVotes: countFormatter('split vote', 'split votes in a row'),
  counts: {
    elections: countFormatter('election', 'elections'),
    wins: countFormatter('election won', 'elections won'),
    depositions: countFormatter('leader replaced', 'leaders replaced'),
    votesRefused: countFormatter('vote denied', 'votes denied'),
    refusals: countFormatter('AppendEntries rejected', 'AppendEntries rejected'),
    deletions: countFormatter('deletion of entries', 'deletions of entries'),
    acknowledged: countFormatter('request acknowledged', 'requests acknowledged'),
    unacknowledged: countFormatter('request not acknowledged', 'requests not acknowledged'),
    changes: countFormatter('configuration appended', 'configurations appended'),
    changesRefused: countFormatter('membership change rejected', 'membership changes rejected'),
    panics: countFormatter('crash caused by a bug', 'crashes caused by a bug'),
  } satisfies Record<FactCounterName, (value: CountOrRange) => string> as Record<
    FactCounterName,
    (value: CountOrRange) => string
  >,
  at: (on: NodeSelector, claim: string) => `${formatNodes(on)}: ${claim}`,
};

export type ExpectationWords = typeof enExpectations;
