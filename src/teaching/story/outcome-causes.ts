/* Finds the steps that led to a run's first election, write and repair, so that a class can show how they work. */
import type { Moment } from '../../core/history/moment.js';
import { startsElection } from '../../core/history/news.js';
import type { RunOutcome } from '../../core/history/outcomes/outcome-types.js';
import type { Fact } from '../../core/simulation/facts.js';

/** Returns the mechanisms that an outcome demonstrates. Only the first demonstration of each is shown step by step. */
export function mechanismsOf(outcome: RunOutcome): readonly string[] {
  switch (outcome.kind) {
    case 'won-election':
      return ['election', 'win'];
    case 'split-election':
    case 'lost-election':
      return ['election'];
    case 'committed-write':
      return ['write'];
    case 'log-repair':
      return outcome.deletions.length > 0 ? ['repair', 'deletion'] : ['repair'];
    default:
      return [];
  }
}

const isDeletion = ({ kind }: Fact): boolean => kind === 'entries-deleted';

const having =
  (matches: (fact: Fact) => boolean) =>
  ({ world }: Moment): boolean =>
    world.event.facts.some(matches);

/**
 * Picks an outcome's causes from the moments before it, which are in time order. Of several votes or copies it picks the
 * last, at which all of them can be seen.
 */
export function findCauses(outcome: RunOutcome, earlier: readonly Moment[]): readonly Moment[] {
  const last = (matches: (fact: Fact) => boolean): Moment | readonly [] =>
    earlier.findLast(having(matches)) ?? [];
  if ('term' in outcome) {
    const { term } = outcome;
    const candidates = 'candidates' in outcome ? outcome.candidates : [outcome.candidate];
    return [
      last((fact) => startsElection(fact) && fact.term === term && candidates.includes(fact.node)),
      // A rival that times out later would otherwise appear in the picture unexplained.
      last((fact) => startsElection(fact) && fact.term === term),
      last(
        (fact) =>
          fact.kind === 'vote-granted' &&
          fact.votedFor !== fact.candidate &&
          fact.term === term &&
          candidates.includes(fact.candidate),
      ),
    ].flat();
  }
  if (outcome.kind === 'committed-write') {
    const isCopy = (fact: Fact): boolean =>
      fact.kind === 'append-accepted' &&
      fact.leader === outcome.leader &&
      outcome.writes.some(({ index }) => fact.from <= index && index < fact.from + fact.stored);
    const isAppend = (fact: Fact): boolean =>
      fact.kind === 'entry-stored' &&
      fact.node === outcome.leader &&
      fact.index === outcome.writes[0]?.index;
    // Unless the request was forwarded, the leader appends it in the event of the action, which has its own stop.
    const append = [last(isAppend)].flat().filter(({ world }) => world.event.kind !== 'command');
    return [append, last(isCopy)].flat();
  }
  if (outcome.kind !== 'log-repair') return [];
  const repair = earlier.slice(
    earlier.findLastIndex((one) => one.outcomes.repairs.length === 0) + 1,
  );
  const isRejection = (fact: Fact): boolean =>
    fact.kind === 'append-refused' &&
    fact.reason !== 'stale-term' &&
    outcome.followers.includes(fact.node);
  return [isRejection, isDeletion].flatMap((matches) => repair.find(having(matches)) ?? []);
}
