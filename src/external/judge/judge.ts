import type { MistakeName } from '../../core/edits/bugs.js';
import { atOnce } from '../../core/util/run-to-end.js';
import type { Trace } from '../traces/trace.js';
import { WEIGHTS, type Finding, type Weight } from './finding.js';
import { gapsIn, isJudgeable, type Gap } from './gaps.js';
import type { Harm } from './violation.js';
import { Hearing } from './step-checker.js';
import { mistakesLike } from './match-known-bugs.js';

/** The result of judging a trace. */
export interface Verdict {
  /** Wrong steps, in the order of the run. */
  readonly findings: readonly Finding[];
  /** Broken properties, each at its first occurrence. */
  readonly harms: readonly Harm[];
  /** Known bugs that explain the most severe finding; usually one at most. */
  readonly mistakes: readonly MistakeName[];
  readonly gaps: readonly Gap[];
}

/** Compares every step of a trace with correct Raft. */
export function judge(trace: Trace): Verdict {
  return atOnce(judging(trace));
}

/** Like `judgeTrace`, but yields the progress from 0 to 1 after each step. */
export function* judging({ recordings, tells, sources }: Trace): Generator<number, Verdict> {
  const given = { tells, writesLater: sources.includes('etcd'), isJudgeable: isJudgeable(tells) };
  const all = recordings.reduce((sum, { steps }) => sum + steps.length, 0);
  const hearings: Hearing[] = [];
  let heard = 0;
  for (const recording of recordings) {
    const work = Hearing.of(recording, given);
    let step = work.next();
    for (; step.done !== true; step = work.next()) yield heard++ / all;
    hearings.push(step.value);
  }
  const findings = hearings.flatMap((hearing) => hearing.findings);
  const gravest = gravestOf(findings);
  const wrong = hearings.find((hearing) => gravest !== null && hearing.findings.includes(gravest));
  return {
    findings,
    harms: hearings.flatMap((hearing) => hearing.harms),
    mistakes: wrong === undefined || gravest === null ? [] : mistakesLike(gravest, wrong, tells),
    gaps: gapsIn(tells),
  };
}

/** The first finding of the highest severity; null if there is none. */
export function gravestOf(findings: readonly Finding[]): Finding | null {
  for (const weight of WEIGHTS) {
    const first = findings.find((one) => one.weight === weight);
    if (first !== undefined) return first;
  }
  return null;
}

/** Findings of one severity, grouped by kind, in the order of their first occurrence. */
export function kindsIn(
  findings: readonly Finding[],
  weight: Weight,
): readonly (readonly [Finding, ...Finding[]])[] {
  const kinds = new Map<string, [Finding, ...Finding[]]>();
  for (const one of findings) {
    if (one.weight !== weight) continue;
    const known = kinds.get(one.what.kind);
    if (known === undefined) kinds.set(one.what.kind, [one]);
    else known.push(one);
  }
  return [...kinds.values()];
}
