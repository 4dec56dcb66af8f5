import type { FactOfKind } from '../../core/simulation/facts.js';
import type { Beat, MarkedEvent } from '../../teaching/marks/mark-types.js';
import { phrase, type Phrase, type PhrasesReturnedBy } from '../phrases.js';
import { electionNotes } from './election-notes.js';
import { logNotes } from './log-notes.js';
import { nodeIn } from './phrase-parts.js';

const subjectsOf = ({ events }: Beat) => events.flatMap(({ subjects }) => subjects);

const processAndClientNotes = {
  killed: (fact: FactOfKind<'killed'>, { before }: MarkedEvent, beat: Beat) => {
    const nodes = subjectsOf(beat);
    const wasLeader = nodeIn(before, fact.node)?.leadership != null;
    const keepsAll = beat.events.every(
      (event) => event.fact.kind === 'killed' && event.fact.loses.length === 0,
    );
    return [
      phrase('crashed', { nodes }),
      ...(wasLeader ? [phrase('heartbeats-stop', fact)] : []),
      ...(keepsAll && !fact.recorded ? [phrase('logs-stay', { nodes, count: nodes.length })] : []),
    ];
  },
  restarted: (fact: FactOfKind<'restarted'>, { after }: MarkedEvent, beat: Beat) => {
    const term = nodeIn(after, fact.node)?.currentTerm ?? 0;
    return [
      phrase('restarted', { nodes: subjectsOf(beat) }),
      ...(fact.recorded ? [] : [phrase('read-from-disk', { ...fact, term })]),
    ];
  },
  wiped: (fact: FactOfKind<'wiped'>) => [phrase('wiped', fact), phrase('all-gone', fact)],
  frozen: (fact: FactOfKind<'frozen'>) => [phrase('frozen', fact), phrase('messages-wait', fact)],
  'clock-set': (fact: FactOfKind<'clock-set'>) => [phrase('clock-rate', fact)],
  'message-lost': (fact: FactOfKind<'message-lost'>) => [phrase('lost-message', fact)],
  'client-forwarded': (fact: FactOfKind<'client-forwarded'>) => [
    phrase('forwards', fact),
    phrase(fact.command.startsWith('GET ') ? 'values-may-be-old' : 'not-leader', fact),
  ],
  'client-answered': (fact: FactOfKind<'client-answered'>, { after }: MarkedEvent) =>
    after.event.facts.some((item) => item.kind === 'not-leader' && item.leader === null)
      ? [phrase('cannot-serve', fact), phrase('knows-no-leader', fact)]
      : [],
  'duplicate-skipped': (fact: FactOfKind<'duplicate-skipped'>) => [
    phrase('skips-entry', fact),
    phrase('number-used', fact),
  ],
  'read-taken': (fact: FactOfKind<'read-taken'>) => [
    phrase('read-waits', fact),
    phrase('must-confirm-leadership'),
  ],
  'read-waits': (fact: FactOfKind<'read-waits'>) => [
    phrase('read-waits', fact),
    phrase('no-commit-in-term', fact),
  ],
  'read-confirmed': (fact: FactOfKind<'read-confirmed'>) => [
    phrase('serves-read', fact),
    phrase('still-follow', fact),
  ],
  'read-by-lease': (fact: FactOfKind<'read-by-lease'>) => [
    phrase('serves-read', fact),
    phrase('asks-nobody'),
  ],
  'read-locally': (fact: FactOfKind<'read-locally'>) => [
    phrase('serves-read', fact),
    phrase('asks-nobody'),
  ],
};

const NOTES_BY_KIND = { ...electionNotes, ...logNotes, ...processAndClientNotes };

const bugPhrase = () => phrase('departs-from-raft');

export type NotePhrase = PhrasesReturnedBy<typeof NOTES_BY_KIND & { bug: typeof bugPhrase }>;

/** A verdict with its reasons, drawn beside the logs. */
export interface Note {
  /** The event that it is about. */
  readonly event: MarkedEvent;
  /** The verdict first. */
  readonly phrases: readonly Phrase[];
  /** `refusal` has a red verdict, and `bug` is all red. */
  readonly tone: 'plain' | 'refusal' | 'bug';
}

type Describe = (fact: MarkedEvent['fact'], event: MarkedEvent, beat: Beat) => readonly Phrase[];

const isRefusal = ({ fact }: MarkedEvent): boolean =>
  fact.kind.endsWith('-refused') || fact.kind === 'entries-deleted';

const hasBug = ({ fact }: MarkedEvent): boolean => 'despite' in fact && fact.despite !== undefined;

/** Of several joined events, the note is about the last that went wrong. Null if the marks say it all. */
export function noteOf(beat: Beat): Note | null {
  const event = beat.events.findLast(hasBug) ?? beat.events.findLast(isRefusal) ?? beat.latest;
  const describe = (NOTES_BY_KIND as Partial<Record<string, unknown>>)[event.fact.kind];
  const phrases = (describe as Describe | undefined)?.(event.fact, event, beat) ?? [];
  if (hasBug(event)) return { event, phrases: [...phrases, bugPhrase()], tone: 'bug' };
  if (phrases.length === 0) return null;
  return { event, phrases, tone: isRefusal(event) ? 'refusal' : 'plain' };
}
