import type { Restraint } from '../../teaching/explain/restraints.js';
import { phrase } from '../phrases.js';
import { entryRangePhrase } from './phrase-parts.js';

/** Says why a server does less than a message seems to ask. */
export const restraintPhrases = (restraints: readonly Restraint[]) =>
  restraints.flatMap<ReturnType<typeof phrasesOf>[number]>(phrasesOf);

function phrasesOf(restraint: Restraint) {
  switch (restraint.kind) {
    case 'commit-limited': {
      const limit = phrase(
        restraint.end === 0 ? 'proves-no-match' : 'proves-match-up-to',
        restraint,
      );
      return restraint.unproven > 0
        ? [limit, phrase('later-entries-unproven', restraint)]
        : [limit];
    }
    case 'entries-kept': {
      const { node, first, last } = restraint;
      return [
        phrase('keeps-later-entries', {
          node,
          range: entryRangePhrase(first, last),
          count: last - first + 1,
        }),
      ];
    }
    case 'commit-kept':
      return [phrase('commit-index-stays', restraint)];
    case 'match-kept':
      return [phrase('reply-confirms-less', restraint)];
    case 'older-term':
      return [phrase('copies-of-older-term', restraint)];
  }
}
