import type { ShownOutcome } from '../../teaching/episodes/shown-outcome.js';
import type { Deletion } from '../../teaching/episodes/deletions.js';
import { phrase } from '../phrases.js';
import { withShortCommand } from './phrase-parts.js';
import { answerTitle } from './conclusion-titles.js';
import { fatePhrase } from './write-fates.js';

/** Names every server that deleted entries. It also names the entries, if all those servers deleted the same ones. */
function deletionTitle(deletions: readonly Deletion[]) {
  const { first, count } = deletions[0]!;
  const servers = [...new Set(deletions.map(({ node }) => node))].toSorted();
  const areSame = deletions.every(
    (other) =>
      other.first.index === first.index && other.first.term === first.term && other.count === count,
  );
  const state = deletions.every(({ isUncommitted }) => isUncommitted)
    ? 'deleted-uncommitted'
    : 'deleted';
  const entries = count === 1 ? 'entry' : 'entries';
  const values = { ...withShortCommand(first), fromTerm: first.term, servers, count, deletions };
  return phrase(`${state}-${areSame ? entries : 'various'}`, values);
}

const STEP_DOWN_TITLES = {
  'higher-term': 'gave-way',
  'no-contact': 'heard-too-few',
  removed: 'has-stepped-down',
} as const;

/** Returns the title of an outcome that has followed the latest action. */
export function shownOutcomeTitle(outcome: ShownOutcome) {
  switch (outcome.kind) {
    case 'won-election':
      return phrase('was-elected-in', { node: outcome.candidate, term: outcome.term });
    case 'committed-write':
    case 'served-read':
      return answerTitle(outcome);
    case 'lost-write':
      return phrase('write-fates', { fates: fatePhrase({ ...outcome, fate: 'lost' }) });
    case 'step-down':
      return phrase(STEP_DOWN_TITLES[outcome.reason], { node: outcome.leader });
    case 'deleted':
      return deletionTitle(outcome.deletions);
    case 'no-majority':
      return phrase(
        outcome.reason === 'no-replies' ? 'campaigns-unanswered' : 'campaigns-in-vain',
        outcome,
      );
    case 'caught-up':
      return phrase('has-caught-up', { ...outcome, count: outcome.nodes.length });
  }
}
