import type { SafetyViolation } from '../../core/safety/check-safety.js';
import type { LeaseBreakingTimeout } from '../../teaching/explain/violations/lease-breaking-timeouts.js';
import { phrase } from '../phrases.js';

/**
 * Maps each safety property to the template key of its headline title. The title is used when the violation has no pair
 * of differing values to show.
 */
const TITLE_KEYS = {
  'election-safety': 'two-leaders',
  'leader-append-only': 'rewrote-log',
  'log-matching': 'logs-differ',
  'leader-completeness': 'leads-without',
  'state-machine-safety': 'applied-different',
} as const;

/** Describes a safety violation: what happened, then the rule that it breaks. */
export function violationHeadlinePhrases({
  property,
  nodes,
  term,
  index,
  first = 0,
  differs,
  earlierLog,
}: SafetyViolation) {
  const [a = '', b = a] = nodes;
  const common = { a, b, nodes: [...new Set([a, b])], term, index: index ?? 0 };
  const rule = phrase(`rule-${property}`);
  if (earlierLog !== undefined) {
    const { previousTerms } = earlierLog;
    return [
      previousTerms === null
        ? phrase('entry-differs-from-earlier', common)
        : phrase('previous-differs-from-earlier', {
            ...common,
            earlierTerm: previousTerms[0],
            previousTerm: previousTerms[1],
          }),
      phrase('rule-log-matching-over-time'),
    ];
  }
  if (differs !== undefined) {
    const { key, values } = differs;
    const state = (value: string | null) =>
      value === null ? phrase('key-unset', { key }) : phrase('key-is', { key, value });
    const states = { ...common, differs, right: state(values[0]), wrong: state(values[1]) };
    return property === 'fresh-reads'
      ? [phrase('stale-read', states), rule]
      : [phrase('states-differ', states), phrase('rule-same-state')];
  }
  return property === 'fresh-reads' || property === 'exactly-once'
    ? [phrase('executed-twice', { ...common, first }), rule]
    : [phrase(TITLE_KEYS[property], common), rule];
}

/** Names the forced timeouts that broke a lease. The list is empty if there are none. */
export function brokenLeasePhrases(timeouts: readonly LeaseBreakingTimeout[]) {
  const [first] = timeouts;
  if (first === undefined) return [];
  const nodes = timeouts.map(({ node }) => node).toSorted();
  const values = { leader: first.leader, nodes, count: nodes.length };
  return [
    phrase(
      timeouts.every(({ by }) => by === 'you') ? 'you-broke-lease' : 'lease-was-broken',
      values,
    ),
  ];
}
