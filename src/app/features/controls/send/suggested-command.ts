import type { Moment } from '../../../../core/history/moment.js';
import type { Run } from '../../../../core/history/run.js';
import { formatKvCommand, parseKvCommand } from '../../../../core/kv/command.js';
import { rulesOf } from '../../../../core/simulation/world.js';

/**
 * Returns a write that is not in the run yet, such as `SET x = 6` after `SET x = 5`. Headlines name an entry by its
 * command, so they could not distinguish two equal commands.
 */
export function suggestCommand(run: Run, moment: Moment, lastSent: string = ''): string {
  const { world } = moment;
  const used = commandsInRun(run, moment);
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

/** Collects the commands of the script, the initial disks, all branches, the clients and the logs. */
function commandsInRun({ origin, branches }: Run, { world, calls }: Moment): ReadonlySet<string> {
  const actions = branches.flatMap((branch) => branch.actions.map(({ timed }) => timed));
  const written = [
    ...[...(origin.agenda ?? []), ...actions].flatMap(({ command }) =>
      command.do === 'request' ? command : [],
    ),
    ...(origin.disks ?? []).flatMap(({ log }) => log),
  ];
  const used = new Set(written.map(({ command }) => canonicalFormOf(command)));
  for (const { request } of [...calls.ended, ...calls.open]) used.add(request.command);
  for (const { node } of world.servers) for (const { command } of node.log) used.add(command);
  return used;
}

function canonicalFormOf(command: string): string {
  const parsed = parseKvCommand(command);
  return parsed.ok ? formatKvCommand(parsed.command) : command;
}
