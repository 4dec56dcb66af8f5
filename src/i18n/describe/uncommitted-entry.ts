import type {
  UncommittedEntryWithLeader,
  UncommittedReason,
} from '../../teaching/explain/uncommitted-reason.js';
import { commandInSentence } from '../short-command-formats.js';
import { phrase, type PhrasesReturnedBy } from '../phrases.js';
import { replicaCountPhrases, awaitedVotersPhrase } from './capability-situations.js';

type UncommittedOf<Kind extends UncommittedReason['kind']> = UncommittedReason & {
  readonly kind: Kind;
};

const withEntryCommand = <Entry extends UncommittedReason>(entry: Entry) => ({
  ...entry,
  command: commandInSentence(entry.command),
});

const title = (entry: UncommittedReason) =>
  phrase(entry.isCommitted ? 'unaware' : 'uncommitted', withEntryCommand(entry));

/** Neither the selected node nor the current leader knows of an earlier leader's commit. */
const earlierCommitPhrases = (entry: UncommittedEntryWithLeader) =>
  entry.isCommitted ? [phrase('committed-before', entry)] : [];

/** Why an entry is not committed: a title, then its reasons. */
const byReason = {
  leaderless: (entry: UncommittedOf<'leaderless'>) => [
    title(entry),
    phrase(entry.isCommitted ? 'nobody-tells' : 'leader-needed', entry),
  ],
  untold: (entry: UncommittedOf<'untold'>) => [title(entry), phrase('leader-tells', entry)],
  replaced: (entry: UncommittedOf<'replaced'>) => [title(entry), phrase('other-entry', entry)],
  lacking: (entry: UncommittedOf<'lacking'>) => [title(entry), phrase('no-entry', entry)],
  'few-copies': (entry: UncommittedOf<'few-copies'>) => [
    title(entry),
    ...earlierCommitPhrases(entry),
    phrase('must-be-on', entry),
    phrase(entry.copies === 1 ? 'own-copy' : 'copies', entry),
  ],
  compacted: (entry: UncommittedOf<'compacted'>) => [title(entry), phrase('in-snapshot', entry)],
  removed: (entry: UncommittedOf<'removed'>) => [title(entry), phrase('not-a-member', entry)],
  'few-voters': (entry: UncommittedOf<'few-voters'>) => {
    const isWithheld = awaitedVotersPhrase(entry) === null && entry.entryTerm < entry.term;
    return [
      title(entry),
      ...earlierCommitPhrases(entry),
      ...(isWithheld
        ? [phrase('from-earlier-term', entry)]
        : [
            phrase(entry.counts.length > 1 ? 'needs-both' : 'needs-voters', entry),
            ...replicaCountPhrases(entry),
          ]),
    ];
  },
  'earlier-term': (entry: UncommittedOf<'earlier-term'>) => [
    entry.isCommitted ? title(entry) : phrase('withheld', withEntryCommand(entry)),
    phrase('from-earlier-term', entry),
    ...earlierCommitPhrases(entry),
  ],
};

export type UncommittedEntryPhrase = PhrasesReturnedBy<typeof byReason>;

export function uncommittedEntryPhrases(
  entry: UncommittedReason,
): readonly UncommittedEntryPhrase[] {
  return (byReason[entry.kind] as (entry: UncommittedReason) => readonly UncommittedEntryPhrase[])(
    entry,
  );
}
