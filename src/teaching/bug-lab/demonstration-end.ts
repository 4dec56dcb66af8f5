import type { BugName } from '../../core/edits/bugs.js';
import { nextEventAt } from '../../core/simulation/world.js';
import type { LocalizedText } from '../scenarios/localized-text.js';
import { MEASURED_PERIOD_MS, MeasuredRun, type RunMetrics } from './measure-run.js';
import { runSetupOfRepro } from './repro-builders.js';
import { BUG_REPROS } from './repros.js';

/** The last event of a bug's demonstration, with what the page says there. */
export interface DemonstrationEnd {
  readonly event: number;
  /** How the bug has led to the harm. */
  readonly why: LocalizedText;
  /** Without these, the violation or the crash supplies the title and the note beside the logs. */
  readonly title?: LocalizedText;
  readonly badge?: LocalizedText;
}

/** The event at which the harm of a bug is plain, if that bug neither breaks a safety property nor crashes a server. */
export interface MeasuredHarm {
  readonly event: number;
  readonly metric: keyof RunMetrics;
  /** The metric at the time of that event, in this run and in the same run with correct Raft. */
  readonly withBug: number;
  readonly withoutBug: number;
}

/** The difference from correct Raft that a viewer cannot take for chance. */
const PLAIN_DIFFERENCE: Readonly<Record<keyof RunMetrics, number>> = {
  elections: 2,
  successors: 1,
  repeated: 1,
  leaderless: 200,
  stale: 100,
  committed: 1,
  votes: 1,
};

/** Plays a bug's demonstration beside correct Raft, until its script has ended and the two runs plainly differ. */
export function findMeasuredHarm(bug: BugName): MeasuredHarm | null {
  const repro = BUG_REPROS[bug];
  if (!(repro.breaks in PLAIN_DIFFERENCE)) return null;
  const metric = repro.breaks as keyof RunMetrics;
  const faulty = new MeasuredRun(runSetupOfRepro(bug, repro));
  const correct = new MeasuredRun(runSetupOfRepro(null, repro));
  while (nextEventAt(faulty.world) <= MEASURED_PERIOD_MS) {
    faulty.playEvent();
    const { time, events: event, agenda } = faulty.world;
    while (nextEventAt(correct.world) <= time) correct.playEvent();
    const withBug = faulty.metricsAt(time)[metric];
    const withoutBug = correct.metricsAt(time)[metric];
    const harm = metric === 'committed' ? withoutBug - withBug : withBug - withoutBug;
    if (agenda.length === 0 && harm >= PLAIN_DIFFERENCE[metric])
      return { event, metric, withBug, withoutBug };
  }
  return null;
}
