import type { Words } from '../../../i18n/en/words.js';
import { findLeader, type World } from '../../../core/simulation/world.js';
import { formatMs } from '../../ui/formatting.js';

/** The timeline for a screen reader: how long the run is, and who leads. */
export function describeTimeline(world: World, { playback }: Words): string {
  const leader = findLeader(world);
  // Without a leader, the highest term is the one with the current election.
  const term =
    leader?.node.currentTerm ?? Math.max(...world.servers.map(({ node }) => node.currentTerm));
  return playback.timelineLabel(formatMs(world.time), term, leader?.id ?? '');
}
