import type { Messages } from '../../../i18n/en/messages.js';
import { leaderOf, type World } from '../../../core/simulation/world.js';
import { formatMs } from '../../ui/terms.js';

/** The timeline for a screen reader: how long the run is, and who leads. */
export function timelineInWords(world: World, { transport }: Messages): string {
  const leader = leaderOf(world);
  // Without a leader, the highest term is the one with the current election.
  const term =
    leader?.node.currentTerm ?? Math.max(...world.servers.map(({ node }) => node.currentTerm));
  return transport.timelineLabel(formatMs(world.time), term, leader?.id ?? '');
}
