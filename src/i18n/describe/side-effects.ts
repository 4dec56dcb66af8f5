import type { IndexedEntry } from '../../teaching/episodes/cluster-result.js';
import type { Deletion, SideEffect } from '../../teaching/episodes/side-effects.js';
import { phrase } from '../phrases.js';
import { commandInSentence } from '../short-command-formats.js';
import { withShortCommand } from './phrase-parts.js';

/**
 * Returns placeholder values that identify the first of `entries`. They include its term, because another entry can
 * have the same index.
 */
export const firstEntryPlaceholderValues = (entries: readonly IndexedEntry[]) => ({
  command: commandInSentence(entries[0]?.command ?? ''),
  index: entries[0]?.index ?? 0,
  fromTerm: entries[0]?.term ?? 0,
  count: entries.length,
  entries,
});

export function olderWritePhrases(result: 'committed' | 'lost', entries: readonly IndexedEntry[]) {
  if (entries.length === 0) return [];
  const writes = entries.length === 1 ? 'write' : 'writes';
  return [phrase(`older-${writes}-${result}`, firstEntryPlaceholderValues(entries))];
}

/** Names every server that deleted entries. It also names the entries, if all those servers deleted the same ones. */
function deletionPhrases(deletions: readonly Deletion[]) {
  const [one] = deletions;
  if (one === undefined) return [];
  const { first, count } = one;
  const servers = [...new Set(deletions.map(({ node }) => node))].toSorted();
  const areSame = deletions.every(
    (other) =>
      other.first.index === first.index && other.first.term === first.term && other.count === count,
  );
  const state = deletions.every(({ isUncommitted }) => isUncommitted)
    ? 'deleted-uncommitted'
    : 'deleted';
  const entries = count === 1 ? 'entry' : 'entries';
  const values = { ...firstEntryPlaceholderValues([first]), servers, count, deletions };
  return [
    phrase(`${state}-${areSame ? entries : 'various'}`, values),
    ...(deletions.every(({ hadConflict }) => hadConflict)
      ? [phrase('conflicted-with-leader', { deletions, count: areSame ? count : deletions.length })]
      : []),
  ];
}

/** Describes a consequence of the latest action, for the headline's second line during playback. */
export function sideEffectPhrases(effect: SideEffect) {
  switch (effect.kind) {
    case 'won':
      return [phrase(effect.hasLaterTerm ? 'has-won-old-term' : 'has-won', effect)];
    case 'committed':
      return [phrase('has-committed', withShortCommand(effect))];
    case 'retry-skipped':
      return [phrase('retry-was-skipped', withShortCommand(effect))];
    case 'stepped-down':
      if (effect.cause === 'removed') return [phrase('has-stepped-down', effect)];
      return [phrase(effect.cause === 'higher-term' ? 'gave-way' : 'heard-too-few', effect)];
    case 'deleted':
      return deletionPhrases(effect.deletions);
    case 'older-writes':
      return [
        ...olderWritePhrases('committed', effect.committed),
        ...olderWritePhrases('lost', effect.lost),
      ];
    case 'client-gave-up':
      return [phrase('has-given-up', withShortCommand(effect))];
    case 'no-majority':
      return [
        phrase(
          effect.reason === 'no-replies' ? 'campaigns-unanswered' : 'campaigns-in-vain',
          effect,
        ),
      ];
    case 'searching':
      return [phrase('searches-backwards', effect)];
    case 'caught-up':
      return [phrase('has-caught-up', { ...effect, count: effect.nodes.length })];
  }
}

/** Describes a side effect that has the title. A candidate without a majority repeats itself, so this says why. */
export const newsPhrases = (effect: SideEffect) => [
  ...sideEffectPhrases(effect),
  ...(effect.kind === 'no-majority' && effect.isCandidate
    ? [phrase('keeps-campaigning', effect)]
    : []),
];
