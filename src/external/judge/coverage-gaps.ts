import type { TraceFieldName } from '../traces/trace.js';

/** Aspects that cannot be judged without certain records. */
export type UncheckedAspect =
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
export interface TraceCoverageGap {
  readonly aspect: UncheckedAspect;
  readonly record: readonly TraceFieldName[];
}

/** The records for each aspect, the most important first. */
const REQUIRED_RECORDS: readonly TraceCoverageGap[] = [
  { aspect: 'receivers', record: ['request', 'answer'] },
  { aspect: 'logs', record: ['log'] },
  { aspect: 'votes', record: ['votedFor'] },
  { aspect: 'commitment', record: ['commitIndex'] },
  { aspect: 'answers', record: ['reply'] },
  { aspect: 'requests', record: ['send'] },
  { aspect: 'matches', record: ['matchIndex', 'nextIndex'] },
  { aspect: 'disks', record: ['start'] },
  { aspect: 'timers', record: ['deadline'] },
];

/** At least one of these must be recorded. */
const INPUT_EVENTS: readonly TraceFieldName[] = ['request', 'reply', 'timeout'];

export function isTraceJudgeable(recordedFields: ReadonlySet<TraceFieldName>): boolean {
  return (
    recordedFields.has('currentTerm') &&
    recordedFields.has('role') &&
    INPUT_EVENTS.some((input) => recordedFields.has(input))
  );
}

/**
 * Aspects that were not judged because their records never occur in the file. Without findings there, the run can still
 * be wrong.
 */
export function findCoverageGaps(
  recordedFields: ReadonlySet<TraceFieldName>,
): readonly TraceCoverageGap[] {
  if (!isTraceJudgeable(recordedFields)) {
    const record = ['currentTerm', 'role', ...INPUT_EVENTS] as const;
    return [
      { aspect: 'everything', record: record.filter((detail) => !recordedFields.has(detail)) },
    ];
  }
  return REQUIRED_RECORDS.flatMap(({ aspect, record }) => {
    const missing = record.filter((detail) => !recordedFields.has(detail));
    if (missing.includes('log') && recordedFields.has('snapshot'))
      missing.push('lastIncludedIndex');
    return missing.length === 0 ? [] : { aspect, record: missing };
  });
}
