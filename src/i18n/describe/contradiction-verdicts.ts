import type { Entry } from '../../core/raft/node.js';
import type { ViolatingServerAction } from '../../teaching/annotations/annotation-types.js';
import { phrase } from '../phrases.js';
import { commandInSentence } from '../short-command-formats.js';

/** Adds a display name for the entry. The name includes the term, because two entries can have the same command. */
const withName = <Act extends { readonly entry: Entry }>(act: Act) => ({
  ...act,
  name: phrase('entry-with-term', {
    command: commandInSentence(act.entry.command),
    term: act.entry.term,
  }),
});

/** Describes one of the two conflicting server actions that make up a safety violation. */
export function serverActionVerdict(act: ViolatingServerAction) {
  switch (act.did) {
    case 'won-term':
    case 'still-leads':
      return phrase(act.did, act);
    case 'applied-other':
      return phrase(act.did, act);
    case 'computed':
      return phrase(act.value === null ? 'computed-nothing' : 'computed', act);
    case 'has-after':
    case 'had-after':
    case 'won-without':
      return phrase(act.did, withName(act));
    default:
      return phrase(act.did, withName(act));
  }
}
