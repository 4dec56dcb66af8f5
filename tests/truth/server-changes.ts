import type { NodeId } from '../../src/core/raft/node.js';
import type { FactOfKind } from '../../src/core/simulation/facts.js';
import { findServer, type World } from '../../src/core/simulation/world.js';
import { receivedMessage } from './received-message.js';

type Change =
  | 'stepped down'
  | 'saw a higher term'
  | 'gave up at a heartbeat'
  | 'timed out'
  | 'was rejected';

/** What has happened to each server since it was last elected. */
export class ServerChanges {
  attemptsSinceWin = 0;
  /** The election timers that have run out since the last win, with the term that each server then tried to win. */
  timeoutsSinceWin: { readonly id: NodeId; readonly term: number; readonly isForced: boolean }[] =
    [];
  /** Every event in which a server became a candidate of a new term, the oldest first. */
  readonly elections: { readonly id: NodeId; readonly before: World; readonly after: World }[] = [];
  /** Every event in which a server asked for votes or pre-votes anew, and in which a server went down or froze. */
  readonly attempts: ServerChanges['elections'] = [];
  readonly stops: ServerChanges['elections'] = [];
  /** The events that were commands, the oldest first. */
  readonly commands: { readonly before: World; readonly after: World }[] = [];
  /** The last read that was served without the log. Its fact has claims of its own. */
  lastRead: FactOfKind<'read-confirmed' | 'read-by-lease' | 'read-locally'> | null = null;
  /** The ends of clients' calls, the oldest first. These facts have claims of their own. */
  readonly answers: FactOfKind<'client-answered'>[] = [];
  readonly #changes = new Map<NodeId, Set<Change>>();

  has(change: Change, id: NodeId): boolean {
    return this.#changes.get(id)?.has(change) === true;
  }

  record(before: World, after: World): void {
    if (after.event.kind === 'command') this.commands.push({ before, after });
    this.answers.push(...after.event.facts.filter((fact) => fact.kind === 'client-answered'));
    for (const fact of after.event.facts)
      if (
        fact.kind === 'read-confirmed' ||
        fact.kind === 'read-by-lease' ||
        fact.kind === 'read-locally'
      )
        this.lastRead = fact;
    const { event } = after;
    const isForced = event.kind === 'command' && ['time-out', 'beat'].includes(event.command.do);
    const isTimer = isForced || event.kind === 'timer';
    for (const { id, status, node } of after.servers) {
      const was = findServer(before, id);
      const [led, leads] = [was?.node.leadership != null, node.leadership !== null];
      const changes = this.#changes.get(id) ?? new Set();
      this.#changes.set(id, changes);
      const asks = node.candidacy !== null || leads;
      if (asks && node.currentTerm > (was?.node.currentTerm ?? 0))
        this.elections.push({ id, before, after });
      if (status !== 'up' && status !== was?.status) this.stops.push({ id, before, after });
      if (leads && !led) {
        changes.clear();
        this.attemptsSinceWin = 0;
        this.timeoutsSinceWin = [];
      }
      if (led && !leads && status !== 'down') changes.add('stepped down');
      if (led && !leads && isTimer) changes.add('gave up at a heartbeat');
      if (led && node.currentTerm > (was?.node.currentTerm ?? 0)) changes.add('saw a higher term');
      if (was?.node.leadership && isRejection(before, after, id)) changes.add('was rejected');
      if (
        node.candidacy !== null &&
        (node.electionTimer !== was?.node.electionTimer ||
          node.currentTerm !== was.node.currentTerm)
      ) {
        this.attemptsSinceWin++;
        this.attempts.push({ id, before, after });
        changes.add('timed out');
        if (isTimer) this.timeoutsSinceWin.push({ id, term: node.candidacy.term, isForced });
      }
    }
  }
}

function isRejection(before: World, after: World, leader: NodeId): boolean {
  const input = receivedMessage(before, after);
  return (
    input?.leg === 'reply' &&
    input.path === '/append_entries' &&
    input.from === leader &&
    !input.reply.success
  );
}
