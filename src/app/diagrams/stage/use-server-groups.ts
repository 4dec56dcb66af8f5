import { ageOf } from '../../../core/history/event-age.js';
import type { NodeId } from '../../../core/raft/node.js';
import { findPartitionGroups } from '../../../core/simulation/partition-groups.js';
import type { World } from '../../../core/simulation/world.js';
import { mayMiscountVotes } from '../../../teaching/explain/counting-lines.js';
import { buildViolationProof } from '../../../teaching/explain/violations/violation-proof.js';
import { findNetworkSides } from '../../../teaching/annotations/network-sides.js';
import { plannedPartitionGroupsOf, type AppState } from '../../store/state/app-state.js';
import { hasOpenLessonQuestion } from '../../store/modes/is-awaiting-quiz-answer.js';
import { partsHiddenByLesson } from '../../store/modes/lesson-view.js';
import { visibleHighlight } from '../../store/playback/visible-highlight.js';
import { useAppState, useWords } from '../../ui/app-context.js';
import { useDeepEqualSlice } from '../../ui/use-deep-equal-slice.js';
import {
  serverGroupsOfPartition,
  voterGroupsOfRivalLeaders,
  type ServerGroup,
} from './server-groups.js';

/** Returns the groups of servers that get a tinted band, and the other sides of a partition, which get only an outline. */
export function useServerGroups(
  world: World,
  voterSets: readonly ServerGroup[],
): {
  readonly groups: readonly ServerGroup[];
  readonly unnamedSides: readonly (readonly NodeId[])[];
} {
  const isNodeView = useAppState(({ viewpoint }) => viewpoint !== null);
  const groups = useTintedGroups(world, voterSets);
  if (isNodeView) return { groups: [], unnamedSides: [] };
  const named = groups.filter(({ isSide }) => isSide).flatMap(({ ids }) => ids);
  const sides = findPartitionGroups(world).filter((ids) => ids.length < world.servers.length);
  return { groups, unnamedSides: sides.filter((ids) => !ids.some((id) => named.includes(id))) };
}

/**
 * Returns the first of these that exists: the partition that the user is choosing, the voter sets, the majorities of
 * two leaders, or the network's sides.
 */
function useTintedGroups(world: World, voterSets: readonly ServerGroup[]): readonly ServerGroup[] {
  const words = useWords();
  const hidesNotes = useAppState(hidesSideNotes);
  const hidesElections = useAppState((state) => partsHiddenByLesson(state).includes('elections'));
  const planned = useAppState(({ tool }) => plannedPartitionGroupsOf(tool));
  const isCountDoubtful = useAppState(({ moment }) => mayMiscountVotes(moment.deviations.lines));
  const proof = useDeepEqualSlice(({ moment }) => {
    const violation = moment.safety.violations.find(
      (one) => one.property === 'election-safety' && ageOf(one, moment) === 0,
    );
    return violation ? buildViolationProof(moment, violation) : null;
  });
  if (planned !== undefined && planned.length > 1) {
    return planned.map((ids, i): ServerGroup => ({
      ids,
      tone: i % 2 === 0 ? 'cool' : 'warm',
      isPlanned: true,
      forms: [],
      description: words.stage.groupInWords(String(i + 1), ids),
    }));
  }
  if (voterSets.length > 0) return voterSets;
  const hasRivals = proof?.kind === 'majorities';
  const groups = hasRivals
    ? voterGroupsOfRivalLeaders(proof, isCountDoubtful, words)
    : serverGroupsOfPartition(findNetworkSides(world), words);
  return hidesElections || (hidesNotes && !hasRivals)
    ? groups.map((group) => ({ ...group, forms: [], description: words.stage.side.of(group.ids) }))
    : groups;
}

/**
 * Returns whether the sides of a partition have no notes. A lesson's question is often about which side has a majority.
 * A leader in a minority can commit with the help of earlier replies, and "no majority" would seem to deny that.
 */
export function hidesSideNotes(state: AppState): boolean {
  const fact = visibleHighlight(state)?.latest.fact;
  return (
    hasOpenLessonQuestion(state) ||
    (fact?.kind === 'committed' &&
      !fact.despite &&
      findNetworkSides(state.moment.world).some(
        ({ ids, isMajority }) => !isMajority && ids.includes(fact.node),
      ))
  );
}
