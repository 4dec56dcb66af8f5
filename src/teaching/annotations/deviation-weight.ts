import type { Moment } from '../../core/history/moment.js';
import { checkSafety, type SafetyCheckerState } from '../../core/safety/check-safety.js';
import { advanceWorldOneEvent } from '../../core/simulation/advance-world.js';
import { replayEvent, withoutEdits } from '../../core/simulation/replay-event.js';
import type { World } from '../../core/simulation/world.js';
import { withAnnotatedEvent, type RecentEvents } from './highlight.js';
import { HIGHLIGHT_ANIMATION_MS } from './annotate-event.js';

/**
 * How much a deviation from correct Raft matters. Playback pauses at a `decisive` deviation. It does not pause at an
 * `incidental` deviation, because the upcoming violation would happen without it.
 */
type DeviationWeight = 'decisive' | 'ordinary' | 'incidental';

/** The look-ahead limit. It covers every demonstration and still fits in one animation frame. */
const MAX_EVENTS_AHEAD = 400;

function leadsToViolation(from: World, known: SafetyCheckerState): boolean {
  let [world, safety] = [from, known];
  for (let i = 0; i < MAX_EVENTS_AHEAD && safety.violations.length === 0; i++) {
    const next = advanceWorldOneEvent(world);
    if (next === world) break;
    [world, safety] = [next, checkSafety(safety, world, next)];
  }
  return safety.violations.length > 0;
}

/**
 * Classifies the latest event's deviation from correct Raft by simulating ahead. A deviation is decisive if it is the
 * point of no return: the violation now happens even if the edit is undone. If no violation lies ahead, the first
 * deviation of each edited line is decisive.
 */
function weighDeviation(before: Moment, { world, safety, deviations }: Moment): DeviationWeight {
  if (deviations.current === null || before.safety.violations.length > 0) return 'ordinary';
  // Skip the costly look-ahead if deviations may be frequent, such as in every heartbeat or automatic request.
  const isFrequent =
    (deviations.current.isRepeat && world.agenda.length === 0) ||
    (world.stream ?? world.weather) !== null;
  if (isFrequent || !leadsToViolation(world, safety))
    return deviations.lines.length > before.deviations.lines.length ? 'decisive' : 'ordinary';
  const corrected = replayEvent(withoutEdits(before.world), world);
  const correctedSafety = checkSafety(before.safety, before.world, corrected);
  if (leadsToViolation(withoutEdits(world), safety))
    return leadsToViolation(corrected, correctedSafety) ? 'ordinary' : 'decisive';
  const { edits, oddities } = world;
  return leadsToViolation({ ...corrected, edits, oddities }, correctedSafety)
    ? 'incidental'
    : 'ordinary';
}

/** Adds the event between two moments, and sets its animation time from the weight of its deviation. */
export function addEventWithDeviationTiming(
  recent: RecentEvents,
  before: Moment,
  moment: Moment,
): RecentEvents {
  const events = withAnnotatedEvent(recent, before.world, moment);
  const [latest, weight] = [events.at(-1), weighDeviation(before, moment)];
  if (latest === undefined || weight === 'ordinary') return events;
  const isDecisive = weight === 'decisive';
  return [
    ...events.slice(0, -1),
    { ...latest, isDecisive, durationMs: isDecisive ? HIGHLIGHT_ANIMATION_MS.long : 0 },
  ];
}
