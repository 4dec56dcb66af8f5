import { stopNoteWords } from '../../../i18n/catalogs/stop-notes.js';
import { sideEffectPhrases } from '../../../i18n/describe/side-effects.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatFactHeadline } from '../../../i18n/format-headlines.js';
import { formatPhrase } from '../../../i18n/phrases.js';
import { commandInSentence } from '../../../i18n/short-command-formats.js';
import type { StopNote } from '../../../teaching/story/stop-notes.js';

/** Returns the sentences of a note. */
export function formatStopNote(
  note: StopNote,
  isCorrectRaft: boolean,
  { facts, language }: Words,
): readonly string[] {
  const stopNotes = stopNoteWords[language];
  switch (note.kind) {
    case 'restart':
      return [stopNotes[note.isKept ? 'keptVote' : 'startsWith'](note.node, note.term, note.vote)];
    case 'rivals':
      return [stopNotes.rivals(facts.grammar.list(note.candidates.map(({ id }) => id)), note.term)];
    case 'ballots':
      return note.candidates.flatMap(({ id, voters }) =>
        voters.length === 0 ? [] : stopNotes.supporters(facts.grammar.list(voters), id),
      );
    case 'trail':
      return [stopNotes.trail(note.leader, note.follower, note.from, note.to)];
    case 'refusal':
    case 'action':
      return [formatFactHeadline(facts, note.fact).title];
    case 'requests':
      return [
        stopNotes.requests(facts.grammar.list(note.commands.map((one) => commandInSentence(one)))),
      ];
    case 'timeouts':
      return [stopNotes.timeouts(note.node, note.from, note.to)];
    case 'voters':
      return [stopNotes.voters(note.leader, facts.grammar.list(note.servers), isCorrectRaft)];
    case 'copies':
      return [stopNotes.copies(note.index, facts.grammar.list(note.servers), isCorrectRaft)];
    case 'uncommitted':
      return [stopNotes.uncommitted(note.leader, note.index)];
    case 'step-down':
      return sideEffectPhrases({ kind: 'stepped-down', node: note.leader, cause: note.reason }).map(
        (one) => formatPhrase(facts, one),
      );
  }
}
