/* Describes a run in short lines such as "S3 votes S1", from its servers' states and messages alone. */
import type { Entry } from '../../../src/core/raft/log.js';
import type { World } from '../../../src/core/simulation/world.js';
import { entryIn, isSameEntry } from '../paper-rules.js';
import { eventExchange, receivedMessage } from '../received-message.js';

const nameOf = ({ command, term }: Entry): string =>
  `${command.replace(/^SET /, '').replaceAll(',', ' ') || 'no-op'} t${term}`;

function* observeServers(before: World, after: World): Generator<string> {
  for (const [i, { id, status, node: is, machine, panic }] of after.servers.entries()) {
    const { node: was, status: oldStatus, machine: oldMachine } = before.servers[i]!;
    const term = `t${is.currentTerm}`;
    if (status !== oldStatus)
      yield `${id} ${status === 'up' ? 'restarts' : panic === null ? 'crashes' : 'panics'}`;
    if (is.currentTerm !== was.currentTerm) yield `${id} enters ${term}`;
    if (was.leadership && !is.leadership) yield `${id} steps down`;
    if (is.votedFor !== was.votedFor || (is.votedFor && is.currentTerm !== was.currentTerm))
      yield `${id} votes ${is.votedFor ?? 'nobody'} ${term}`;
    if (is.leadership && !was.leadership) yield `${id} wins ${term}`;
    if (is.electionTimer && is.electionTimer.deadline !== was.electionTimer?.deadline)
      yield `${id} resets timer`;
    for (let index = 1; index <= Math.max(was.log.length, is.log.length); index++) {
      const [old, entry] = [entryIn(was.log, index), entryIn(is.log, index)];
      if (old && !isSameEntry(old, entry) && index > is.log.start)
        yield `${id} loses ${nameOf(old)}`;
      if (entry && !isSameEntry(old, entry)) yield `${id} stores ${nameOf(entry)}`;
      if (entry && was.commitIndex < index && index <= is.commitIndex)
        yield `${id} commits ${nameOf(entry)}`;
    }
    for (const [peer, index] of Object.entries(is.leadership?.matchIndex ?? {}))
      if (index > (was.leadership?.matchIndex[peer] ?? 0)) yield `${id} counts ${peer} at ${index}`;
    if (is.log.start > was.log.start) yield `${id} has snapshot ${is.log.start}`;
    if (machine.get('x') !== oldMachine.get('x')) yield `${id} holds x = ${machine.get('x')}`;
  }
}

function observeMessage(before: World, after: World): readonly string[] {
  const [exchange, message] = [eventExchange(before, after), receivedMessage(before, after)];
  if (exchange === null || exchange.path === '/request') return [];
  const { from, to, path, request, phase, lost } = exchange;
  if (lost !== null) return [phase === 'request' ? `${to} misses ${from}` : `${from} misses ${to}`];
  if (message === null) return [];
  const name = path.slice(1);
  if (message.leg === 'request') return [`${to} gets ${name} ${from} t${request.term}`];
  const body: Readonly<Record<string, unknown>> = { ...exchange.reply?.body };
  const answer = (body['success'] ?? body['voteGranted']) === false ? 'no' : 'yes';
  return [`${from} hears ${answer} ${to} ${name} t${request.term}`];
}

/** Returns the lines of each event. The first world contributes the entries that are on the disks. */
export const observe = (worlds: readonly World[]): readonly (readonly string[])[] =>
  worlds.map((world, i) => {
    const before = worlds[i - 1];
    if (before === undefined)
      return world.servers.flatMap(({ id, node }) => [
        `${id} enters t${node.currentTerm}`,
        ...node.log.slice(1).map((entry) => `${id} stores ${nameOf(entry)}`),
      ]);
    const { event } = world;
    const asked = event.kind === 'command' && event.command.do === 'request' && event.command;
    return [
      ...(asked ? [`${asked.to} is asked ${asked.command.replace(/^SET /, '')}`] : []),
      ...observeMessage(before, world),
      ...observeServers(before, world),
    ];
  });
