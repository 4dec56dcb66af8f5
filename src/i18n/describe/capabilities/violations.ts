import type { Violation } from '../../../core/safety/safety.js';
import { say } from '../../texts.js';

/** For violations in which no two values differ. */
const HAPPENED = {
  'election-safety': 'two-leaders',
  'leader-append-only': 'rewrote-log',
  'log-matching': 'logs-differ',
  'leader-completeness': 'leads-without',
  'state-machine-safety': 'applied-different',
} as const;

/** The event, then the rule that it breaks. */
export function violationPhrases({ property, nodes, term, index, first = 0, differs }: Violation) {
  const [a = '', b = a] = nodes;
  const about = { a, b, nodes: [...new Set([a, b])], term, index: index ?? 0 };
  const rule = say(`rule-${property}`);
  if (differs !== undefined) {
    const { key, values } = differs;
    const state = (value: string | null) =>
      value === null ? say('key-unset', { key }) : say('key-is', { key, value });
    const states = { ...about, differs, right: state(values[0]), wrong: state(values[1]) };
    return property === 'fresh-reads'
      ? [say('stale-read', states), rule]
      : [say('states-differ', states), say('rule-same-state')];
  }
  return property === 'fresh-reads' || property === 'exactly-once'
    ? [say('executed-twice', { ...about, first }), rule]
    : [say(HAPPENED[property], about), rule];
}
