/* The reasons that a step has only while the picture shows the state machines. */
import { shownEntryOf } from '../../../core/history/placeholder-command.js';
import { parseKvCommand } from '../../../core/kv/command.js';
import { isSnapshotContentUnknown } from '../../../core/server/state-machine-state.js';
import { findServer, type World } from '../../../core/simulation/world.js';
import type { RunEvent } from '../../annotations/annotation-types.js';
import { because, entryRange } from '../reason.js';

/** The ordinary reasons that may be replaced, because they state only a rule. */
const RULES = {
  learns: ['apply-rule', 'followers-learn-rule'],
  stores: ['logs-agree', 'followers-store-rule', 'stores-other-range'],
};

/**
 * Says which value the followers in `events` change, if they all apply the same entries and the last of those changes it.
 * It replaces the ordinary reason, whose kind is `own`. `now` is the world at the end of the step.
 */
export function listApplyingReasons(
  events: readonly RunEvent[],
  own: string | undefined,
  now: World,
) {
  const all = events.map((event) => findChangedValue(event, now));
  const [first] = all;
  if (!first || all.some((one) => JSON.stringify(one?.change) !== JSON.stringify(first.change)))
    return [];
  const nodes = all.flatMap((one) => one?.node ?? []).toSorted();
  const values = { ...first.change, nodes, servers: nodes.length };
  return [
    RULES.learns.includes(own ?? '') && because('applies-and-changes', values),
    RULES.stores.includes(own ?? '') && because('also-applies', values),
  ];
}

function findChangedValue({ before, after, moment }: RunEvent, now: World) {
  const fact = after.event.facts.find((one) => one.kind === 'commit-learned');
  if (fact === undefined || fact.to > fact.leaderCommit) return null;
  const [was, is] = [before, now].map((world) => findServer(world, fact.node));
  if (!was || is?.node.lastApplied !== fact.to) return null;
  const { log, lastApplied } = is.node;
  if (isSnapshotContentUnknown(log.snapshot)) return null;
  if (lastApplied <= was.node.lastApplied || !log.has(lastApplied)) return null;
  const entry = shownEntryOf(log.at(lastApplied), lastApplied, moment.initialDisks);
  const parsed = parseKvCommand(entry.command);
  if (!parsed.ok) return null;
  const { key } = parsed.command;
  const value = is.machine.get(key);
  if (value === undefined || value === was.machine.get(key)) return null;
  return {
    node: is.id,
    change: { key, value, ...entryRange(was.node.lastApplied + 1, lastApplied) },
  };
}
