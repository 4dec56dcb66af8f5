import type { SafetyViolation } from '../../core/safety/check-safety.js';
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

/** Says what happened in a safety violation. */
export function violationTitle({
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
  if (earlierLog !== undefined) {
    const { previousTerms } = earlierLog;
    return previousTerms === null
      ? phrase('entry-differs-from-earlier', common)
      : phrase('previous-differs-from-earlier', {
          ...common,
          earlierTerm: previousTerms[0],
          previousTerm: previousTerms[1],
        });
  }
  if (differs !== undefined) {
    const { key, values } = differs;
    const state = (value: string | null) =>
      value === null ? phrase('key-unset', { key }) : phrase('key-is', { key, value });
    const states = { ...common, differs, right: state(values[0]), wrong: state(values[1]) };
    return phrase(property === 'fresh-reads' ? 'stale-read' : 'states-differ', states);
  }
  return property === 'fresh-reads' || property === 'exactly-once'
    ? phrase('executed-twice', { ...common, first })
    : phrase(TITLE_KEYS[property], common);
}
