import type { TraceFieldName } from '../traces/trace.js';

/** The aspects of Raft that cannot be checked unless a trace records certain fields. */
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

/** An aspect that was not checked, with the fields that the trace must record for it. */
export interface TraceCoverageGap {
  readonly aspect: UncheckedAspect;
  readonly record: readonly TraceFieldName[];
}

/** The fields that each aspect needs, with the most important aspect first. */
const REQUIRED_RECORDS: readonly TraceCoverageGap[] = [
  { aspect: 'receivers', record: ['request', 'res'] },
  { aspect: 'logs', record: ['log'] },
  { aspect: 'votes', record: ['votedFor'] },
  { aspect: 'commitment', record: ['commitIndex'] },
  { aspect: 'answers', record: ['reply'] },
  { aspect: 'requests', record: ['send'] },
  { aspect: 'matches', record: ['matchIndex', 'nextIndex'] },
  { aspect: 'disks', record: ['start'] },
  { aspect: 'timers', record: ['deadline'] },
];

/** A trace can be judged only if it records at least one of these events. */
const INPUT_EVENTS: readonly TraceFieldName[] = ['request', 'reply', 'timeout'];

export function isTraceJudgeable(recordedFields: ReadonlySet<TraceFieldName>): boolean {
  return (
    recordedFields.has('currentTerm') &&
    recordedFields.has('role') &&
    INPUT_EVENTS.some((input) => recordedFields.has(input))
  );
}

/**
 * Returns the aspects that were not checked because the trace lacks their fields. The run may have undetected bugs
 * there.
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
