/* Someone who sees only the stops of a run has missed the messages in between. These notes say what they would have shown. */
import type { Moment } from '../../core/history/moment.js';
import type { StepDown } from '../../core/history/outcomes/outcome-types.js';
import { outcomesSince } from '../../core/history/outcomes/run-outcomes.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer } from '../../core/simulation/world.js';
import { reportEpisode } from '../episodes/episode.js';
import type { StopExplanation } from '../scenarios/scenario-stops.js';

export type StopNote =
  | { readonly kind: 'voters'; readonly leader: NodeId; readonly servers: readonly NodeId[] }
  | { readonly kind: 'copies'; readonly index: number; readonly servers: readonly NodeId[] }
  | { readonly kind: 'uncommitted'; readonly leader: NodeId; readonly index: number }
  | StepDown;

/** Lists the notes about a moment's event. */
export function listStopNotes(moment: Moment, explains: StopExplanation): readonly StopNote[] {
  const { outcomes, world } = moment;
  const ofOutcomes = [...outcomesSince(outcomes, world.events - 1)].flatMap<StopNote>((outcome) => {
    if (outcome.kind === 'won-election' && outcome.voters.length > 1)
      return { kind: 'voters', leader: outcome.candidate, servers: outcome.voters.toSorted() };
    return outcome.kind === 'step-down' && explains === 'result' && !tellsStepDown(moment)
      ? outcome
      : [];
  });
  const noteOf = explains === 'result' ? copiesNoteOf : uncommittedNoteOf;
  return [...ofOutcomes, ...world.event.facts.flatMap((fact) => noteOf(fact, moment) ?? [])];
}

function tellsStepDown(moment: Moment): boolean {
  const { news, sideEffects } = reportEpisode(moment);
  return [news, ...sideEffects].some((effect) => effect?.kind === 'stepped-down');
}

function copiesNoteOf(fact: Fact, { world }: Moment): StopNote | null {
  if (fact.kind !== 'committed' || fact.copies < 2) return null;
  const { matchIndex } = findServer(world, fact.node)?.node.leadership ?? {};
  const servers = world.servers
    .map(({ id }) => id)
    .filter((id) => id === fact.node || (matchIndex?.[id] ?? 0) >= fact.to);
  // The numbers differ if a server that does not count, such as a learner, has the entry too.
  return servers.length === fact.copies ? { kind: 'copies', index: fact.to, servers } : null;
}

function uncommittedNoteOf(fact: Fact, { world }: Moment): StopNote | null {
  if (fact.kind !== 'append-accepted' || fact.stored === 0) return null;
  const [leader, index] = [findServer(world, fact.leader), fact.from + fact.stored - 1];
  const isLeading = leader?.status === 'up' && leader.node.leadership !== null;
  return isLeading && leader.node.commitIndex < index
    ? { kind: 'uncommitted', leader: leader.id, index }
    : null;
}
