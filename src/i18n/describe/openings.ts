import type { Opening } from '../../teaching/episodes/opening.js';
import { phrase } from '../phrases.js';
import { commandInSentence } from '../short-command-formats.js';

/** The title of an open episode: what has happened, then a question. */
export function openingPhrases(opening: Opening) {
  switch (opening.kind) {
    case 'election':
      return [phrase('who-is-elected')];
    case 'leader-lost':
      return [phrase(`leader-${opening.how}`, opening), phrase('who-takes-over')];
    case 'higher-term':
      return [phrase('term-began'), phrase('who-leads')];
    case 'handover':
      return [phrase('handover-began', opening), phrase('can-take-over', opening)];
    case 'another-election':
      return [phrase('timed-out-again'), phrase('who-leads')];
    case 'failing-elections':
      return [phrase('elections-failed'), phrase('votes-not-in-time')];
    case 'random-faults':
      return [phrase('faults-are-on'), phrase('do-entries-survive')];
    case 'write':
      return [
        phrase('client-wrote', { ...opening, command: commandInSentence(opening.command) }),
        phrase('can-commit-it', opening),
      ];
    case 'requests':
      return [phrase('requests-came', opening), phrase('can-commit-them', opening)];
    case 'read':
      return [phrase('client-read', opening), phrase('can-answer', opening)];
    case 'no-op':
      return [phrase('was-elected', opening), phrase('can-commit-no-op', opening)];
    case 'membership':
      return [phrase('change-began', opening), phrase('can-commit-it', opening)];
    case 'return':
      return [phrase('came-back', opening), phrase('can-catch-up', opening)];
    case 'healing':
      return [phrase('links-repaired'), phrase('can-all-catch-up')];
  }
}
