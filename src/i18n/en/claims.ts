import type { Amount, Count, On } from '../../teaching/scenarios/claim.js';
import type { Standing } from '../../core/server/server.js';

/** An upper limit this high is worded as "or more". */
export const MANY = 90;

const amount = (value: Amount): string => {
  if (typeof value === 'number') return `${value}`;
  const [least, most] = value;
  if (most >= MANY) return `${least} or more`;
  return least === 0 ? `at most ${most}` : `${least} to ${most}`;
};
const times = (one: string, many: string) => (value: Amount) =>
  value === 1 ? `1 ${one}` : `${amount(value)} ${many}`;
const nodes = (on: On): string => {
  if (typeof on !== 'number') return on.join(', ');
  return on === 1 ? 'a node' : `${on} nodes`;
};

/** Expectations of scenarios. */
export const enClaims = {
  never: (claim: string) => `Never: ${claim}`,
  inTerm: (term: Amount) => ` in term ${amount(term)}`,
  nobody: 'There is no leader',
  somebody: 'There is a leader',
  leads: (id: string) => `${id} leads`,
  roles: {
    leader: 'leader',
    candidate: 'candidate',
    follower: 'follower',
    down: 'down',
    unreachable: 'unreachable',
  } satisfies Record<Standing, string> as Record<Standing, string>,
  role: (on: On, role: string) => `${nodes(on)}: ${role}`,
  log: (on: On, entries: string) => `${nodes(on)}: log ${entries === '' ? 'empty' : entries}`,
  stored: (on: On, command: string) => `${command} on ${nodes(on)}`,
  lacks: (on: On, command: string) => `${command} not on ${nodes(on)}`,
  committed: (on: On, command: string) => `${command} committed on ${nodes(on)}`,
  answered: (command: string) => `${command} is answered`,
  returns: (command: string, value: string | null) => `${command} returns ${value ?? 'no value'}`,
  snapshot: (index: Amount) =>
    index === 0 ? 'no snapshot' : `snapshot up to index ${amount(index)}`,
  members: (voters: readonly string[]) =>
    voters.length === 0 ? 'in no cluster' : `the voters are ${nodes(voters)}`,
  joint: (old: readonly string[], next: readonly string[]) =>
    `uses old (${nodes(old)}) + new (${nodes(next)})`,
  violated: (property: string) => `${property} is violated`,
  anyViolated: 'A safety property is violated',
  noneViolated: 'All safety properties hold',
  splitVotes: times('split vote', 'split votes in a row'),
  counts: {
    elections: times('election', 'elections'),
    wins: times('election won', 'elections won'),
    depositions: times('leader replaced', 'leaders replaced'),
    votesRefused: times('vote denied', 'votes denied'),
    refusals: times('AppendEntries rejected', 'AppendEntries rejected'),
    deletions: times('deletion of entries', 'deletions of entries'),
    acknowledged: times('request acknowledged', 'requests acknowledged'),
    unacknowledged: times('request not acknowledged', 'requests not acknowledged'),
    changes: times('configuration appended', 'configurations appended'),
    changesRefused: times('membership change rejected', 'membership changes rejected'),
    panics: times('crash caused by a bug', 'crashes caused by a bug'),
  } satisfies Record<Count, (value: Amount) => string> as Record<Count, (value: Amount) => string>,
  at: (on: On, claim: string) => `${nodes(on)}: ${claim}`,
};

export type ClaimWords = typeof enClaims;
