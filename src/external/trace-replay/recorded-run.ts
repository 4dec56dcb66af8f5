import type { Moment } from '../../core/history/moment.js';
import type { Told } from '../../core/history/recorded-past.js';
import { Run } from '../../core/history/run.js';
import type { Finding } from '../judge/finding.js';
import { gravestOf, type Verdict } from '../judge/judge.js';
import type { Recording, Step, Trace } from '../traces/trace.js';
import { awaken } from './resume-simulation.js';
import { isOfEtcd } from './heartbeats.js';
import type { Retelling } from './moment-builder.js';
import type { ShortNames } from './short-names.js';

/** The files of a recorded run, and the verdict. */
export interface Report {
  readonly files: readonly string[];
  /** Servers that have another name on the page. */
  readonly names: ShortNames;
  readonly trace: Trace;
  readonly verdict: Verdict;
}

/** Values on the page that a file may not contain. */
const SHOWN = [
  'currentTerm',
  'votedFor',
  'log',
  'commitIndex',
  'lastApplied',
  'nextIndex',
  'matchIndex',
] as const satisfies readonly Told[];

/** A recorded run as the first branch. On all others, nodes with correct Raft continue. */
export class RecordedRun extends Run {
  readonly report: Report;
  /** The current cluster, since files can contain several. */
  readonly recording: Recording;
  readonly #retelling: Retelling;

  constructor(report: Report, recording: Recording, retelling: Retelling) {
    const { trace, verdict } = report;
    const untold = new Set<Told>(SHOWN.filter((field) => !trace.tells.has(field)));
    // Most safety properties are about logs.
    if (untold.has('log') || verdict.gaps.some(({ of }) => of === 'everything')) {
      untold.add('promises');
    }
    retelling.isOfEtcd = isOfEtcd(trace);
    const { first, end } = retelling;
    const after = (moment: Moment) => retelling.after(moment);
    const going = (moment: Moment) => awaken(moment, after(moment));
    super({ seed: 0 }, { first, end, after, awaken: going, untold });
    this.report = report;
    this.recording = recording;
    this.#retelling = retelling;
  }

  /** The first finding of the highest severity. */
  get gravest(): Finding | null {
    return gravestOf(this.report.verdict.findings);
  }

  /** The most serious finding at an event; null if there is none. */
  findingAt(event: number): Finding | null {
    const { findings } = this.report.verdict;
    return gravestOf(
      findings.filter(({ weight, step }) => weight !== 'remark' && this.eventOf(step) === event),
    );
  }

  /** The event number of a step; null if it belongs to another cluster. */
  eventOf(step: Step): number | null {
    return this.#retelling.eventOf(step);
  }
}
