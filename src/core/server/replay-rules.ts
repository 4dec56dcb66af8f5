/*
 * A server replays its log after a restart, and to take a snapshot at an earlier index. Checkpoints make a replay fast,
 * but they hold only the states that the original rules produce.
 */
import { NO_OP_COMMAND } from '../raft/leader.js';
import type { Log } from '../raft/log.js';
import { FIGURE_2_RULES, type Rules } from '../raft/rules.js';

/** True if a replay must execute each entry with these rules, because an edit changes how entries are executed. */
export const needsOwnReplay = (rules: Rules, log: Log): boolean =>
  rules.replaysWithEdits() &&
  (rules.isDuplicate !== FIGURE_2_RULES.isDuplicate ||
    rules.recordsSession !== FIGURE_2_RULES.recordsSession ||
    (!rules.appliesNoOp() &&
      log.slice(log.start + 1).some(({ command }) => command === NO_OP_COMMAND)));

const cache = new WeakMap<Rules, Rules>();

/** Returns the rules of a run from before file version 8. The same rules always give the same object. */
export function withUneditedReplay(rules: Rules): Rules {
  const unedited = cache.get(rules) ?? { ...rules, replaysWithEdits: () => false };
  cache.set(rules, unedited);
  return unedited;
}
