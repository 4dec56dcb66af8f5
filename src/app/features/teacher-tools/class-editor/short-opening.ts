/* Most runs open with an election and a write that only prepare their point. A class explains each of these once. */
import type { Moment, TimedFact } from '../../../../core/history/moment.js';
import type { RunOutcome } from '../../../../core/history/outcomes/outcome-types.js';
import { outcomesSince } from '../../../../core/history/outcomes/run-outcomes.js';
import { keyReadBy } from '../../../../core/history/read-results.js';
import type { RaftNode } from '../../../../core/raft/node.js';
import { isAction, recentFacts } from '../../../../teaching/explain/recent-facts.js';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import { refusalKindOf } from '../../../../teaching/story/hand-deliveries.js';
import type { Raftarium } from '../../../store/store.js';
import { momentAtPoint } from '../../course/scenarios/document-with-stops.js';
import { stopsOf } from './scratch-item.js';
import { hasTypedWords, withoutStop } from './stop-editing.js';

/** For each outcome that an opening can have, a test for a server that is working towards it. */
const IS_UNDER_WAY: Readonly<Partial<Record<RunOutcome['kind'], (node: RaftNode) => boolean>>> = {
  'won-election': ({ candidacy }) => candidacy !== null,
  'committed-write': ({ leadership, log, commitIndex }) =>
    leadership !== null && log.length > commitIndex,
};

const momentsAtStops = (item: Raftarium): readonly Moment[] =>
  stopsOf(item).map((stop) => momentAtPoint(item.run(), item.branch().id, stop));

/**
 * Returns the stops of a drafted run, without the steps of an opening election or write that an earlier item explains.
 * Their results stay, and so do stops with typed text and the steps that follow the run's last action.
 */
export function stopsWithShortOpening(
  earlier: readonly Raftarium[],
  added: Raftarium,
): readonly StoryStop[] {
  const [stops, moments] = [stopsOf(added), momentsAtStops(added)];
  const { capabilities } = added.branch().tip.world;
  // An election with pre-vote, for example, is not explained by one without it.
  const explained = new Set(
    earlier
      .filter((item) =>
        capabilities.every((one) => item.branch().tip.world.capabilities.includes(one)),
      )
      .flatMap(listExplainedOutcomes),
  );
  const lastAction = added.branch().actions.findLast(({ timed }) => timed.command.do !== 'deliver');
  const opening = moments.findLast(
    (moment) => moment.world.events <= (lastAction?.after ?? 0) && isRoutineSoFar(moment),
  );
  const outcomes = opening
    ? [...outcomesSince(opening.outcomes, 0)].toSorted((a, b) => a.event - b.event)
    : [];
  const isNeedless = (stop: StoryStop): boolean => {
    const { events = Infinity } = stop;
    const result = outcomes.find(({ event }) => event >= events);
    const isStep = result !== undefined && result.event > events && explained.has(result.kind);
    return isStep && stop.explains !== undefined && !hasTypedWords(stop);
  };
  return stops.reduceRight<readonly StoryStop[]>(
    (kept, stop, i) => (isNeedless(stop) ? (withoutStop(kept, i) ?? kept) : kept),
    stops,
  );
}

/** Lists the kinds of outcome that an item shows under way at one stop, and complete at the next. */
function listExplainedOutcomes(item: Raftarium): readonly RunOutcome['kind'][] {
  const moments = momentsAtStops(item);
  return moments.flatMap(({ world }, i) => {
    const next = moments[i + 1];
    return (next ? [...outcomesSince(next.outcomes, world.events)] : [])
      .map(({ kind }) => kind)
      .filter((kind) => world.servers.some(({ node }) => IS_UNDER_WAY[kind]?.(node)));
  });
}

/** True if nothing has happened but an unopposed election in term 1 and writes to its winner. */
function isRoutineSoFar(moment: Moment): boolean {
  const facts = [...recentFacts(moment)];
  const elections = facts.filter(({ fact }) => fact.kind === 'election-started');
  return elections.length === 1 && moment.deviations.lines.length === 0 && facts.every(isRoutine);
}

function isRoutine(timed: TimedFact): boolean {
  const { fact } = timed;
  if (fact.kind === 'election-started') return fact.term === 1;
  if (fact.kind === 'client-asked') return keyReadBy(fact.command) === null;
  if (fact.kind === 'client-forwarded' || refusalKindOf(fact) !== null) return false;
  return fact.kind === 'timed-out-by-hand' || !isAction(timed);
}
