import type { NodeId } from '../../src/core/raft/node.js';
import type { FactOfKind } from '../../src/core/simulation/facts.js';
import { findServer, type World } from '../../src/core/simulation/world.js';

type Change = 'crashed as leader' | 'stepped down' | 'began a handover' | 'came back';

/** What has happened to each server since it was last elected. */
export class ServerChanges {
  lastWonTerm = 0;
  attemptsSinceWin = 0;
  /** True if the last command about links healed some. */
  wasHealed = false;
  /** The last read that was served without the log. Its fact has claims of its own. */
  lastRead: FactOfKind<'read-confirmed' | 'read-by-lease' | 'read-locally'> | null = null;
  readonly #changes = new Map<NodeId, Set<Change>>();

  has(change: Change, id: NodeId): boolean {
    return this.#changes.get(id)?.has(change) === true;
  }

  record(before: World, after: World): void {
    if (after.cuts !== before.cuts)
      this.wasHealed = after.cuts.every((cut) => before.cuts.includes(cut));
    for (const fact of after.event.facts)
      if (
        fact.kind === 'read-confirmed' ||
        fact.kind === 'read-by-lease' ||
        fact.kind === 'read-locally'
      )
        this.lastRead = fact;
    for (const { id, status, node } of after.servers) {
      const was = findServer(before, id);
      const [led, leads] = [was?.node.leadership != null, node.leadership !== null];
      const changes = this.#changes.get(id) ?? new Set();
      this.#changes.set(id, changes);
      if (leads && !led) {
        changes.clear();
        [this.lastWonTerm, this.attemptsSinceWin] = [node.currentTerm, 0];
      }
      if (led && !leads) changes.add(status === 'down' ? 'crashed as leader' : 'stepped down');
      if (node.leadership?.beyond?.transfer != null) changes.add('began a handover');
      if (status === 'up' && was?.status !== 'up') changes.add('came back');
      if (
        node.candidacy !== null &&
        (node.electionTimer !== was?.node.electionTimer ||
          node.currentTerm !== was.node.currentTerm)
      )
        this.attemptsSinceWin++;
    }
  }
}
