import type { Detail } from '../traces/trace.js';

/** Aspects that cannot be judged without certain records. */
export type Unjudged =
  | 'everything'
  | 'logs'
  | 'votes'
  | 'commitment'
  | 'answers'
  | 'requests'
  | 'receivers'
  | 'timers'
  | 'disks'
  | 'matches';

/** An aspect that was not judged, with the records it needs. */
export interface Gap {
  readonly of: Unjudged;
  readonly record: readonly Detail[];
}

/** The records for each aspect, the most important first. */
const NEEDS: readonly Gap[] = [
  { of: 'receivers', record: ['request', 'answer'] },
  { of: 'logs', record: ['log'] },
  { of: 'votes', record: ['votedFor'] },
  { of: 'commitment', record: ['commitIndex'] },
  { of: 'answers', record: ['reply'] },
  { of: 'requests', record: ['send'] },
  { of: 'matches', record: ['matchIndex', 'nextIndex'] },
  { of: 'disks', record: ['start'] },
  { of: 'timers', record: ['deadline'] },
];

/** At least one of these must be recorded. */
const INPUTS: readonly Detail[] = ['request', 'reply', 'timeout'];

export function isJudgeable(tells: ReadonlySet<Detail>): boolean {
  return tells.has('currentTerm') && tells.has('role') && INPUTS.some((input) => tells.has(input));
}

/**
 * Aspects that were not judged because their records never occur in the file. Without findings there, the run can still
 * be wrong.
 */
export function gapsIn(tells: ReadonlySet<Detail>): readonly Gap[] {
  if (!isJudgeable(tells)) {
    const record = ['currentTerm', 'role', ...INPUTS] as const;
    return [{ of: 'everything', record: record.filter((detail) => !tells.has(detail)) }];
  }
  return NEEDS.flatMap(({ of, record }) => {
    const missing = record.filter((detail) => !tells.has(detail));
    if (missing.includes('log') && tells.has('snapshot')) missing.push('lastIncludedIndex');
    return missing.length === 0 ? [] : { of, record: missing };
  });
}
