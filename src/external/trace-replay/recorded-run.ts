import type { Moment } from '../../core/history/moment.js';
import type { PossiblyUnknownField } from '../../core/history/imported-trace-branch.js';
import { Run } from '../../core/history/run.js';
import type { JudgeFinding } from '../judge/finding.js';
import { mostSevereFinding, type TraceVerdict } from '../judge/judge-trace.js';
import type { SingleClusterTrace, TraceStep, Trace } from '../traces/trace.js';
import { toSimulatedMoment } from './resume-simulation.js';
import { isEtcdTrace } from './etcd-heartbeats.js';
import type { TraceMomentBuilder } from './moment-builder.js';
import type { ShortServerNames } from './short-server-names.js';

/** The files of a recorded run, and the verdict. */
export interface TraceFilesAndVerdict {
  readonly files: readonly string[];
  /** Servers that have another name on the page. */
  readonly names: ShortServerNames;
  readonly trace: Trace;
  readonly verdict: TraceVerdict;
}

/** The displayed fields that a trace may lack. */
const DISPLAYED_FIELDS = [
  'currentTerm',
  'votedFor',
  'log',
  'commitIndex',
  'lastApplied',
  'nextIndex',
  'matchIndex',
] as const satisfies readonly PossiblyUnknownField[];

const isSafetyFullyChecked = ({
  scope,
  unchecked,
  noDisk,
  hasEmptyRestart,
}: TraceVerdict): boolean =>
  scope === 'steps' && unchecked.length === 0 && !(noDisk && hasEmptyRestart);

/** A run whose first branch is a recording. Its other branches continue with simulated, correct Raft. */
export class RecordedRun extends Run {
  readonly report: TraceFilesAndVerdict;
  /** The current cluster, since files can contain several. */
  readonly recording: SingleClusterTrace;
  readonly #builder: TraceMomentBuilder;

  constructor(
    report: TraceFilesAndVerdict,
    recording: SingleClusterTrace,
    builder: TraceMomentBuilder,
  ) {
    const { verdict } = report;
    const unknownFields = new Set<PossiblyUnknownField>(
      DISPLAYED_FIELDS.filter((field) => !recording.recordedFields.has(field)),
    );
    // Safety is unknown without logs, because most safety properties are about them.
    if (!recording.recordedFields.has('log') || !isSafetyFullyChecked(verdict))
      unknownFields.add('promises');
    builder.isEtcd = isEtcdTrace(recording);
    const { first, end } = builder;
    const after = (moment: Moment) => builder.after(moment);
    const resume = (moment: Moment, at: number) => toSimulatedMoment(moment, at, after(moment));
    super({ seed: 0 }, { first, end, after, toResumable: resume, unknownFields });
    this.report = report;
    this.recording = recording;
    this.#builder = builder;
  }

  /** The first finding of the highest severity. */
  get worstFinding(): JudgeFinding | null {
    return mostSevereFinding(this.report.verdict.findings);
  }

  /** The most serious finding at an event; null if there is none. */
  findingAt(event: number): JudgeFinding | null {
    const { findings } = this.report.verdict;
    return mostSevereFinding(
      findings.filter(
        ({ weight, step }) => weight !== 'remark' && this.eventNumberOf(step) === event,
      ),
    );
  }

  /** The event number of a step; null if it belongs to another cluster. */
  eventNumberOf(step: TraceStep): number | null {
    return this.#builder.eventNumberOf(step);
  }
}
