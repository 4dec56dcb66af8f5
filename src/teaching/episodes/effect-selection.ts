/* Selects the side effect that replaces an episode's title. */
import type { Moment } from '../../core/history/moment.js';
import { startsElection } from '../../core/history/news.js';
import type { RunOutcome, WonElection } from '../../core/history/record/outcome-types.js';
import { lacksMajority, outcomesSince } from '../../core/history/record/run-record.js';
import { findLastFact, isAction, recentFacts } from '../explain/recent-facts.js';
import { isCausedByNonMembers } from '../explain/situations/situation-types.js';
import { conclusionOf, type ClosedEpisode, type Episode } from './episode-types.js';
import type { RequestResult } from './request-result.js';
import type { SideEffect, News } from './side-effects.js';

/**
 * Returns the newest outcome that followed an event. A candidate's repeated failure is none. A takeover also
 * keeps the title when the old leader sees the higher term, or a server in a minority times out.
 */
export function findNewestOutcome(
  { record, world }: Moment,
  since: { readonly event: number } | null,
  episode?: Episode,
): RunOutcome | null {
  const hasTakeover = episode?.phase === 'decided' && episode.outcome.kind === 'took-over';
  const isNews = (outcome: RunOutcome): boolean =>
    outcome.kind === 'lost-election'
      ? !outcome.isRepeat && !(hasTakeover && lacksMajority(outcome))
      : !(outcome.kind === 'step-down' && outcome.reason === 'higher-term' && hasTakeover);
  for (const outcome of outcomesSince(record, since?.event ?? 0))
    if (outcome.event <= world.events && isNews(outcome)) return outcome;
  return null;
}

export function findLateWin(moment: Moment): WonElection | null {
  const win = findLastFact(
    moment,
    (fact, timed) => fact.kind === 'became-leader' || isAction(timed),
  );
  if (win?.fact.kind !== 'became-leader') return null;
  const outcome = [...outcomesSince(moment.record, win.event - 1)].findLast(
    (one) => one.kind === 'won-election',
  );
  return outcome?.regained.length ? outcome : null;
}

/**
 * Returns the side effect that takes the title, because it describes the newest outcome. A question keeps the title until
 * it is answered, and so does a conclusion that already covers the outcome.
 */
export function findNews(
  effects: readonly SideEffect[],
  newest: RunOutcome | null,
  episode: Episode,
): News | null {
  if (episode.phase === 'open' || coversOutcome(episode, newest)) return null;
  // Some commits, such as that of a no-op, have no outcome, but still make earlier news old.
  const effect = effects.find(
    (one): one is News => one.kind === 'committed' || describesOutcome(one, newest),
  );
  return effect === undefined || effect.kind === 'committed' || statesEffect(episode, effect)
    ? null
    : effect;
}

/**
 * Returns the win or commit that has come although it is still open who will lead. For example, a leader can commit a
 * write while the vote request that will depose it is on its way. The next outcome or election ends this news.
 */
export function findInterimResult(
  effects: readonly SideEffect[],
  newest: RunOutcome | null,
  episode: Episode,
  moment: Moment,
): News | null {
  if (episode.phase !== 'open' || !['election', 'handover'].includes(episode.opening.kind))
    return null;
  if (newest === null || newest !== moment.record.outcomes.last()) return null;
  if ([...recentFacts(moment, newest.event)].some(({ fact }) => startsElection(fact))) return null;
  if (newest.kind === 'won-election')
    return { kind: 'won', node: newest.candidate, term: newest.term };
  const commit = effects.find((effect) => effect.kind === 'committed');
  return newest.kind === 'committed-write' ? (commit ?? null) : null;
}

const ANSWERED_REQUESTS: ReadonlySet<string> = new Set<RequestResult['kind']>([
  'committed',
  'read',
  'reconfigured',
]);

function coversOutcome(episode: ClosedEpisode, outcome: RunOutcome | null): boolean {
  if (episode.phase === 'waiting')
    return !episode.canAnyLead || isCausedByNonMembers(episode.situation);
  const result = episode.outcome;
  if (result.kind === 'still-leads')
    return outcome?.kind === 'log-repair' && result.caughtUp.length > 0;
  // A request also repairs the logs that it reaches, and its answer must follow its question.
  if (ANSWERED_REQUESTS.has(result.kind)) return outcome?.kind === 'log-repair';
  return result.kind === 'lost-election' && outcome?.kind === 'step-down';
}

export function describesOutcome({ kind, node }: SideEffect, outcome: RunOutcome | null): boolean {
  if (outcome?.kind === 'log-repair') return kind === 'deleted' || kind === 'caught-up';
  if (outcome?.kind === 'step-down') return kind === 'stepped-down' && node === outcome.leader;
  return outcome?.kind === 'lost-election' && kind === 'no-majority' && node === outcome.candidate;
}

function statesEffect(episode: ClosedEpisode, { kind, node }: SideEffect): boolean {
  if (kind === 'no-majority') return episode.phase === 'waiting' && !episode.canAnyLead;
  const conclusion = conclusionOf(episode);
  if (conclusion.kind === 'still-leads')
    return kind === 'caught-up' && conclusion.caughtUp.includes(node);
  return (
    conclusion.kind === 'lost-election' && kind === 'stepped-down' && conclusion.leader !== null
  );
}
