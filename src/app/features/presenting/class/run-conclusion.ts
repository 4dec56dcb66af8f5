import { isAtNews } from '../../../../core/history/activity.js';
import type { Moment } from '../../../../core/history/moment.js';
import { lookaheadEndOf } from '../../../../core/history/quiet-future.js';
import { listWaitingCalls } from '../../../../core/history/record/client-calls.js';
import type { Run } from '../../../../core/history/run.js';
import { arrivalTimeOf, isInFlight } from '../../../../core/simulation/exchange.js';
import { SCENARIO_LIMITS } from '../../../../teaching/scenarios/expectation-validators.js';
import {
  manualTimerDeadlines,
  rolesAndLogsOf,
} from '../../../../teaching/scenarios/outcome-time.js';

/** A cluster that still changes this many ms after its last action never settles, as in a cycle of leaders. */
const MAX_SETTLING_MS = 20_000;

/** True if an action is still scheduled, or a client waits for the answer to one. */
const hasOpenActions = ({ world, record }: Moment): boolean =>
  world.agenda.length > 0 ||
  listWaitingCalls(record.calls, world).some(({ isAutomatic }) => !isAutomatic);

/**
 * Plays on from a branch's tip until all actions have happened and all clients have an answer, and returns the moment of
 * the last change after that. If the cluster never settles, it returns the moment at which the actions are over. The
 * result is null if they last longer than a scenario may. Yields its progress from 0 to 1, and does not extend the branch.
 */
export function* playToConclusion(run: Run, id: number): Generator<number, Moment | null> {
  let moment = run.branch(id).tip;
  const lastActionAt = moment.world.agenda.at(-1)?.at ?? 0;
  if (lastActionAt > SCENARIO_LIMITS.time) return null;
  while (hasOpenActions(moment)) {
    moment = run.peek(id, moment);
    yield Math.min(1, moment.world.time / (lastActionAt + 1));
  }
  const afterActions = moment;
  const { stream, weather, exchanges, time } = moment.world;
  if (stream !== null || weather !== null) return afterActions;
  // A delayed message or a set timer can start something long after the last action.
  const lastCauseAt = Math.max(
    time,
    ...exchanges.filter(isInFlight).map(arrivalTimeOf),
    ...manualTimerDeadlines(moment),
  );
  const quietUntil = ({ world }: Moment): number =>
    lookaheadEndOf({ ...world, time: Math.max(world.time, lastCauseAt) });
  let changed = moment;
  while (run.nextAt(id, moment) <= Math.min(quietUntil(changed), SCENARIO_LIMITS.time)) {
    const next = run.peek(id, moment);
    if (isAtNews(next) || rolesAndLogsOf(next) !== rolesAndLogsOf(moment)) changed = next;
    if (changed.world.time > lastCauseAt + MAX_SETTLING_MS) return afterActions;
    moment = next;
    yield 1;
  }
  return changed;
}
