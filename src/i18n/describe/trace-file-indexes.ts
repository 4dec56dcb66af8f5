import type { Divergence, JudgeFinding } from '../../external/judge/finding.js';
import type { TraceViolation } from '../../external/judge/violation.js';

/*
 * Converts the log indexes in findings to the recorded file's numbering for display. The judge itself counts entries
 * from 1, as the paper does.
 */

/** Fields that hold a log index, in whichever divergence they occur. */
const INDEX_FIELDS: ReadonlySet<string> = new Set([
  'allowed',
  'commitIndex',
  'confirmed',
  'conflict',
  'index',
  'last',
  'lastApplied',
  'lastLogIndex',
  'leaderCommit',
  'matchIndex',
  'missingIndex',
  'nextIndex',
  'ownLastLogIndex',
  'prevLogIndex',
  'proven',
]);

/** Fields that hold an object with further indexes. */
const NESTED_FIELDS: ReadonlySet<string> = new Set(['refusal', 'said', 'own', 'violation']);

function countedFromZero<Values extends object>(values: Values): Values {
  // In `term-lowered`, `from` and `to` are terms. Elsewhere, they are indexes or servers.
  const isAboutTerms = 'kind' in values && values.kind === 'term-lowered';
  const fields = Object.entries(values).map(([name, value]: [string, unknown]) => {
    const isRangeEnd = name === 'from' || name === 'to';
    const isIndex = isRangeEnd ? !isAboutTerms : INDEX_FIELDS.has(name);
    if (isIndex && typeof value === 'number') return [name, value - 1];
    const isNested = NESTED_FIELDS.has(name) && typeof value === 'object' && value !== null;
    return [name, isNested ? countedFromZero(value) : value];
  });
  return Object.fromEntries(fields) as Values;
}

export const divergenceWithFileIndexes = ({ step, divergence }: JudgeFinding): Divergence =>
  step.countsFromZero ? countedFromZero(divergence) : divergence;

export const violationWithFileIndexes = (violation: TraceViolation): TraceViolation =>
  violation.step.countsFromZero ? countedFromZero(violation) : violation;
