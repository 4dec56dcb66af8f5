import { ageOf } from '../../../core/history/event-age.js';
import type { World } from '../../../core/simulation/world.js';
import { mayMiscountVotes } from '../../../i18n/without-broken-rules.js';
import { buildViolationProof } from '../../../teaching/explain/violations/violation-proof.js';
import { findNetworkSides, type NetworkSide } from '../../../teaching/annotations/network-sides.js';
import { plannedPartitionGroupsOf } from '../../store/state/app-state.js';
import { hasOpenLessonQuestion } from '../../store/modes/is-awaiting-quiz-answer.js';
import { useAppState, useWords } from '../../ui/app-context.js';
import { useDeepEqualSlice } from '../../ui/use-deep-equal-slice.js';
import {
  serverGroupsOfPartition,
  voterGroupsOfRivalLeaders,
  type ServerGroup,
} from './server-groups.js';

/**
 * Returns the groups of servers that get a tinted band. It uses the first of these that exists: the partition that the
 * user is choosing, the voter sets, the majorities of two leaders, or the network's sides. A single server's view has
 * no bands.
 */
export function useServerGroups(
  world: World,
  voterSets: readonly ServerGroup[],
): { readonly groups: readonly ServerGroup[]; readonly sides: readonly NetworkSide[] } {
  const words = useWords();
  const isNodeView = useAppState(({ viewpoint }) => viewpoint !== null);
  const isAsking = useAppState(hasOpenLessonQuestion);
  const planned = useAppState(({ tool }) => plannedPartitionGroupsOf(tool));
  const isCountDoubtful = useAppState(({ moment }) => mayMiscountVotes(moment.deviations.lines));
  const proof = useDeepEqualSlice(({ moment }) => {
    const violation = moment.safety.violations.find(
      (one) => one.property === 'election-safety' && ageOf(one, moment) === 0,
    );
    return violation ? buildViolationProof(moment, violation) : null;
  });
  if (isNodeView) return { groups: [], sides: [] };
  if (planned !== undefined && planned.length > 1) {
    const groups = planned.map((ids, i): ServerGroup => ({
      ids,
      tone: i % 2 === 0 ? 'cool' : 'warm',
      forms: [],
      description: words.stage.groupInWords(String(i + 1), ids),
    }));
    return { groups, sides: [] };
  }
  if (voterSets.length > 0) return { groups: voterSets, sides: [] };
  if (proof?.kind === 'majorities')
    return { groups: voterGroupsOfRivalLeaders(proof, isCountDoubtful, words), sides: [] };
  const sides = findNetworkSides(world);
  const groups = serverGroupsOfPartition(sides, words);
  // Hide the notes during a lesson's question, which is often about which side has a majority.
  return { groups: isAsking ? groups.map((group) => ({ ...group, forms: [] })) : groups, sides };
}
