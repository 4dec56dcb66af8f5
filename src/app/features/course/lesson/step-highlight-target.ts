import { findServer, type World } from '../../../../core/simulation/world.js';
import { holdersOf } from '../../../../teaching/explain/entry-status.js';
import type { HighlightTarget } from '../../../../teaching/scenarios/highlight-target.js';
import type { LessonStepPhase, LocatedLessonStep } from '../progress/step-lookup.js';

/**
 * Returns what a step highlights before or after it plays. Returns undefined if the run's events should decide the
 * highlight.
 */
export function highlightTargetOfStep(
  { step: { about, seenAbout }, range }: LocatedLessonStep,
  phase: LessonStepPhase,
  world: World,
): HighlightTarget | undefined {
  if (phase === 'other-branch' || world.events < range.begins) return undefined;
  if (phase === 'complete' && world.events === range.ends && seenAbout) return seenAbout;
  const isBeforePlay = world.events < (range.acts ?? range.begins + 1);
  return isBeforePlay && about ? withoutVerdict(about, world) : undefined;
}

/**
 * If the highlight target is a log entry, returns the servers that have the entry as the target instead. Highlighting
 * the entry would reveal whether it is committed, which is often what the step asks.
 */
function withoutVerdict(about: HighlightTarget, world: World): HighlightTarget {
  if (!('entry' in about)) return about;
  const { entry: index, on } = about;
  const log = findServer(world, on)?.node.log;
  return { servers: log?.has(index) ? holdersOf(world, index, log.at(index)) : [], index };
}
