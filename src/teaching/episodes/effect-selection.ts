/* Selects the side effects that the headline shows beside an episode, and the one that replaces its title. */
import type { Moment } from '../../core/history/moment.js';
import type { RunOutcome, WonElection } from '../../core/history/outcomes/outcome-types.js';
import { outcomesSince } from '../../core/history/outcomes/run-outcomes.js';
import { areCommitsSafe } from '../explain/entry-status.js';
import { findLastFact, isAction } from '../explain/recent-facts.js';
import { isCausedByNonMembers } from '../explain/situations/situation-types.js';
import { conclusionOf, type ClosedEpisode, type Episode } from './episode-types.js';
import type { RequestResult } from './request-result.js';
import type { SideEffect } from './side-effects.js';

/**
 * Returns the newest outcome that followed an event. A candidate's repeated failure is none. Nor is an old leader's
 * step-down, if the episode already tells who took over.
 */
export function findNewestOutcome(
  { outcomes, world }: Moment,
  since: { readonly event: number } | null,
  episode?: Episode,
): RunOutcome | null {
  const hasTakeover = episode?.phase === 'decided' && episode.outcome.kind === 'took-over';
  const isNews = (outcome: RunOutcome): boolean =>
    outcome.kind === 'lost-election'
      ? !outcome.isRepeat
      : !(outcome.kind === 'step-down' && hasTakeover);
  for (const outcome of outcomesSince(outcomes, since?.event ?? 0))
    if (outcome.event <= world.events && isNews(outcome)) return outcome;
  return null;
}

export function findLateWin(moment: Moment): WonElection | null {
  const win = findLastFact(
    moment,
    (fact, timed) => fact.kind === 'became-leader' || isAction(timed),
  );
  if (win?.fact.kind !== 'became-leader') return null;
  const outcome = [...outcomesSince(moment.outcomes, win.event - 1)].findLast(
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
): SideEffect | null {
  if (episode.phase === 'open' || coversOutcome(episode, newest)) return null;
  // Some commits, such as that of a no-op, have no outcome, but still make earlier news old.
  const effect = effects.find((one) => one.kind === 'committed' || describesOutcome(one, newest));
  return effect === undefined || effect.kind === 'committed' || statesEffect(episode, effect)
    ? null
    : effect;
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

/**
 * Maps a side effect to the earlier effects that stay in the headline instead of it. Without this priority, a log
 * repair or a client's timeout would replace their text before the user has read it.
 */
const YIELDS_TO: Partial<Record<SideEffect['kind'], readonly SideEffect['kind'][]>> = {
  searching: ['deleted', 'caught-up', 'older-writes'],
  'client-gave-up': ['older-writes'],
  'no-majority': ['deleted', 'caught-up', 'older-writes'],
  'caught-up': ['deleted', 'older-writes'],
};

/**
 * Selects the side effects to display, searching from the newest. The search stops at a win or commit that the title
 * already mentions, because earlier effects are outdated.
 */
export function findUnstatedEffects(
  moment: Moment,
  effects: Iterable<SideEffect>,
  episode: Episode,
): readonly SideEffect[] {
  let found: SideEffect | null = null;
  let inVain: readonly SideEffect[] = [];
  for (const effect of effects) {
    if (effect.kind === 'older-writes' && !areCommitsSafe(moment)) continue;
    const isStated = statesEffect(episode, effect);
    if (isStated && (effect.kind === 'caught-up' || effect.kind === 'no-majority')) continue;
    if (isStated) break;
    if (found?.kind === 'older-writes' && effect.kind === 'committed')
      return [effect, found, ...inVain];
    // A candidate whose replies are lost still deposes the leader, which must not hide why it cannot win.
    if (found?.kind === 'stepped-down' && effect.kind === 'no-majority') return [found, effect];
    if (found !== null && !(found.kind in YIELDS_TO)) break;
    if (found !== null && !YIELDS_TO[found.kind]?.includes(effect.kind)) continue;
    // A failed election is an outcome too, so it follows the effect to which it yields.
    if (found?.kind === 'no-majority') inVain = [found];
    found = effect;
  }
  // After a lost election, omit low-priority effects such as a log repair, so that the headline can say why it was
  // lost.
  const isLost = episode.phase === 'decided' && episode.outcome.kind === 'lost-election';
  return found === null || (isLost && found.kind in YIELDS_TO) ? [] : [found, ...inVain];
}

function statesEffect(episode: Episode, { kind, node }: SideEffect): boolean {
  if (kind === 'no-majority') return episode.phase === 'waiting' && !episode.canAnyLead;
  if (episode.phase === 'open') return kind === 'won' && episode.opening.kind === 'no-op';
  const conclusion = conclusionOf(episode);
  if (conclusion.kind === 'still-leads')
    return kind === 'caught-up'
      ? conclusion.caughtUp.includes(node)
      : conclusion.caughtUp.length > 0 && (kind === 'won' || kind === 'committed');
  if (conclusion.kind === 'lost-election' && kind === 'stepped-down')
    return conclusion.leader !== null;
  // Without a majority, the title names no leader.
  if (episode.phase === 'waiting' && !episode.canAnyLead) return false;
  if (kind === 'won') return 'leader' in conclusion && conclusion.leader === node;
  return kind === 'committed' && ANSWERED_REQUESTS.has(conclusion.kind);
}
