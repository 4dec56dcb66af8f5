import type { Deletion, News } from '../../teaching/episodes/side-effects.js';
import { phrase } from '../phrases.js';
import { withShortCommand } from './phrase-parts.js';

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

/** Returns the title of a playing run for something that has followed the latest action. */
export function newsTitle(news: News) {
  switch (news.kind) {
    case 'won':
      return phrase('was-elected-in', news);
    case 'committed':
      return phrase('has-committed', withShortCommand(news));
    case 'stepped-down':
      return phrase(STEP_DOWN_TITLES[news.cause], news);
    case 'deleted':
      return deletionTitle(news.deletions);
    case 'no-majority':
      return phrase(
        news.reason === 'no-replies' ? 'campaigns-unanswered' : 'campaigns-in-vain',
        news,
      );
    case 'caught-up':
      return phrase('has-caught-up', { ...news, count: news.nodes.length });
  }
}
