import type { Words } from '../../../../i18n/en/words.js';
import type { Language } from '../../../../i18n/languages.js';
import { localizeText } from '../../../../i18n/localized-text.js';
import {
  commandInSentence,
  isNaturalLanguageCommand,
} from '../../../../i18n/short-command-formats.js';
import type { StoryEvent, StoryStop } from '../../../../teaching/scenarios/story-items.js';

export function stopMarkerLabel(
  { place, name = '', event }: StoryStop,
  words: Words['playback']['markers'],
  language: Language,
): string {
  if (place !== 'between') return words[place];
  return event === undefined ? localizeText(name, language) : eventMarkerLabel(event, words);
}

/**
 * Returns a main event's timeline label of two or three words, or an empty string if the event needs a whole sentence.
 */
export function eventMarkerLabel(event: StoryEvent, words: Words['playback']['markers']): string {
  const { kind, fact, count, nodes, entries } = event;
  const [node] = nodes;
  if (kind === 'commit' && entries !== undefined) {
    const { from, to, commands: [command] = [] } = entries;
    // Name the command only if it is not a plain sentence. A sentence such as etcd's “S1 is ready” would blend into the
    // label's own words.
    if (from === to && command !== undefined && !isNaturalLanguageCommand(command))
      return words.committed(commandInSentence(command));
    return words.entriesCommitted(from, to);
  }
  if (fact.kind === 'client-asked') {
    return count === 1 ? words.sent(commandInSentence(fact.command)) : words.requests(count);
  }
  if (kind === 'cut') return fact.kind === 'partitioned' ? words.partition : words.cut;
  if (kind === 'heal') return words.heal;
  if (kind === 'snapshot') return words.snapshot;
  if (kind === 'election' && count > 1) return words.elections(count);
  if (node === undefined) return '';
  if (kind === 'catch-up') return words.catchUp(node);
  const isFault = kind === 'crash' || kind === 'unreachable' || kind === 'restart';
  return isFault || kind === 'election' || kind === 'elected' ? words[kind](node) : '';
}
