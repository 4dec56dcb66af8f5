import type { Moment } from '../../../../core/history/moment.js';
import type { Run } from '../../../../core/history/run.js';
import { formatKvCommand, parseKvCommand } from '../../../../core/kv/command.js';
import { rulesOf } from '../../../../core/simulation/world.js';
import { recentCalls } from '../../../../core/history/record/client-calls.js';

/** Only the end of each list of commands is read, so that a suggestion costs the same in a long run. */
const RECENT_COUNT = 100;

/** Returns a write that has not been used recently, such as `SET x = 6` after `SET x = 5`, so that entries are easy to tell apart. */
export function suggestCommand(run: Run, moment: Moment, lastSent: string = ''): string {
  const { world } = moment;
  const used = recentCommands(run, moment);
  const first = rulesOf(world).hasSessions() ? 'ADD x 1' : 'SET x = 5';
  const countUpFrom = (command: string): string | null => {
    const [, head, digits] = /^(SET \S+ = |ADD \S+ )(-?\d{1,6})$/.exec(command) ?? [];
    // Automatic requests will set x to every number in turn.
    const prefix = head === 'SET x = ' && world.stream !== null ? 'SET y = ' : head;
    if (prefix === undefined) return null;
    let value = Number(digits);
    while (used.has(prefix + value)) value++;
    return parseKvCommand(prefix + value).ok ? prefix + value : null;
  };
  return countUpFrom(lastSent) ?? countUpFrom(first) ?? first;
}

/** Collects the last commands of the script, the initial disks, all branches, the clients and the logs. */
function recentCommands(
  { origin, branches }: Run,
  { world, record: { calls } }: Moment,
): ReadonlySet<string> {
  const actions = branches.flatMap((branch) =>
    branch.actions.slice(-RECENT_COUNT).map(({ timed }) => timed),
  );
  const written = [
    ...[...(origin.agenda ?? []).slice(-RECENT_COUNT), ...actions].flatMap(({ command }) =>
      command.do === 'request' ? command : [],
    ),
    ...(origin.disks ?? []).flatMap(({ log }) => log.slice(-RECENT_COUNT)),
  ];
  const used = new Set(written.map(({ command }) => canonicalFormOf(command)));
  for (const { request } of recentCalls(calls, RECENT_COUNT)) used.add(request.command);
  for (const { node } of world.servers)
    for (const { command } of node.log.slice(node.log.length - RECENT_COUNT)) used.add(command);
  return used;
}

function canonicalFormOf(command: string): string {
  const parsed = parseKvCommand(command);
  return parsed.ok ? formatKvCommand(parsed.command) : command;
}
