import type { Moment } from '../../core/history/moment.js';
import { SavedRunReplayer } from '../../core/history/saved-run-replayer.js';
import { isAtUserOrScriptCommand, type LessonStepRange } from './lesson-step-ranges.js';
import { rolesAndLogsOf } from './outcome-time.js';
import type { LessonPart } from './run-description.js';

/** Yields the moments of a lesson's run, from its start until the caller stops. */
function* momentsOf({ run: data, view }: LessonPart): Generator<Moment, never> {
  const { run } = SavedRunReplayer.of(data);
  const { id } = run.branches[view.branch] ?? run.branch(0);
  for (let moment = run.at(id, 0); ; moment = run.next(id, moment)) yield moment;
}

/** Returns the moment at which each step of a run begins. */
export function findStepStartMoments(
  part: LessonPart,
  ranges: readonly LessonStepRange[],
): readonly Moment[] {
  const moments = momentsOf(part);
  let moment = moments.next().value;
  return ranges.map(({ begins }) => {
    while (moment.world.events < begins) moment = moments.next().value;
    return moment;
  });
}

/**
 * Returns the event by which a step has shown its outcome: the last change of a role or a log before the run goes on to
 * another command. A command counts only after the cluster has changed by itself, because an earlier command is
 * usually what the question is about.
 */
export function findOutcomeEvent(part: LessonPart, range: LessonStepRange): number {
  const start = range.acts ?? range.begins;
  let outcome = start;
  let hasReacted = false;
  let before = '';
  for (const moment of momentsOf(part)) {
    const { events } = moment.world;
    const now = rolesAndLogsOf(moment);
    const isCommand = isAtUserOrScriptCommand(moment.world);
    if (isCommand && hasReacted) break;
    if (events > start && now !== before) {
      outcome = events;
      hasReacted = !isCommand;
    }
    if (events >= range.ends) break;
    before = now;
  }
  return outcome;
}
