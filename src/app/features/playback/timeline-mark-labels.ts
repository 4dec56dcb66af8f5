import type { Words } from '../../../i18n/en/words.js';
import { commandInSentence, isInPlainWords } from '../../../i18n/short-command-formats.js';
import type { StoryEvent, StoryPausePoint } from '../../../teaching/story/story-items.js';

/** A single letter is written as in the paper's figures: (a). */
export function stopMarkLabel({ name }: StoryPausePoint): string {
  return name.length === 1 ? `(${name})` : name;
}

/** Two or three words for a main event; empty if it needs a whole sentence. */
export function eventMarkLabel(event: StoryEvent, words: Words['playback']['marks']): string {
  const { kind, fact, first, count, nodes, command } = event;
  const [node] = nodes;
  if (fact.kind === 'committed' && first.fact.kind === 'committed') {
    // A command in plain words, such as etcd's “S1 is ready”, would read as part of the label.
    if (command !== undefined && !isInPlainWords(command))
      return words.committed(commandInSentence(command));
    return words.entriesCommitted(first.fact.from + 1, fact.to);
  }
  if (fact.kind === 'client-asked') {
    return count === 1 ? words.sent(commandInSentence(fact.command)) : words.requests(count);
  }
  if (fact.kind === 'node-out-of-reach') return words.unreachable(fact.node);
  if (kind === 'cut') return fact.kind === 'partitioned' ? words.partition : words.cut;
  if (kind === 'heal') return words.heal;
  if (kind === 'snapshot') return words.snapshot;
  if (kind === 'election' && count > 1) return words.elections(count);
  if (node === undefined || kind === 'other' || kind === 'commit' || kind === 'request') return '';
  return words[kind](node);
}
