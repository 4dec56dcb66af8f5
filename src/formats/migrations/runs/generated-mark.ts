import type { Origin } from '../../../core/simulation/world.js';
import { findTiming, isSameRange, SCRIPT_TIMINGS } from '../../../core/history/script-timing.js';

/**
 * Adds the mark `generated` to a run from before that field existed. The timings alone could be an author's, so
 * the seed and the script's opening must be those of a generator too.
 */
export function withGeneratedMark(origin: Origin): Origin {
  const { seed, generated, agenda: [first] = [] } = origin;
  const timing = findTiming(origin);
  if (generated !== undefined || seed !== 1 || first === undefined || timing === undefined)
    return origin;
  const { at, command } = first;
  // These times, in ms, are those that released generators wrote, so they must not follow today's generators.
  const startsElection = command.do === 'partition' || command.do === 'time-out';
  const firstElectionAt = timing === SCRIPT_TIMINGS.stickyLeader ? 10 : 40;
  const startsCheck =
    command.do === 'configure' && isSameRange([400, 500], command.settings.electionTimeout);
  const isGenerated = (at === firstElectionAt && startsElection) || (at === 0 && startsCheck);
  return isGenerated ? { ...origin, generated: true } : origin;
}
