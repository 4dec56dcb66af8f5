import type { ClickedEntry } from '../../teaching/explain/clicked-entry.js';
import { commandInSentence } from '../short-command-formats.js';
import { phrase, type PhrasesReturnedBy } from '../phrases.js';
import { replicaCountPhrases } from './voter-tallies.js';

type ClickedEntryOf<Kind extends ClickedEntry['kind']> = ClickedEntry & {
  readonly kind: Kind;
};

const withEntryCommand = <Entry extends ClickedEntry>(entry: Entry) => ({
  ...entry,
  command: commandInSentence(entry.command),
});

function titlePhrase(entry: ClickedEntry) {
  const values = withEntryCommand(entry);
  if (entry.kind === 'known') return phrase('aware', values);
  if (entry.isCommitted === null) return phrase('unsure', values);
  if (entry.isCommitted) return phrase('unaware', values);
  return entry.kind === 'earlier-term' && entry.isOnMajority
    ? phrase('withheld', withEntryCommand(entry))
    : phrase('uncommitted', values);
}

function riskPhrases({ risk, ...entry }: ClickedEntry) {
  if (risk === null) return [];
  if (risk.kind === 'lost') return [phrase('will-be-lost', entry)];
  if (risk.kind !== 'at-risk') return [phrase(entry.isCommitted ? 'safe' : 'safe-already', entry)];
  const isLeader = 'leader' in entry && entry.leader === risk.rival;
  return [phrase(isLeader ? 'can-be-lost' : 'can-be-lost-to', { ...entry, rival: risk.rival })];
}

/** The phrases for each reason why a server has not marked an entry as committed. */
const byReason = {
  known: () => [],
  down: (entry: ClickedEntryOf<'down'>) => [phrase('is-down', entry)],
  leaderless: (entry: ClickedEntryOf<'leaderless'>) => [
    phrase(entry.isCommitted === false ? 'leader-needed' : 'nobody-tells', entry),
  ],
  unaware: (entry: ClickedEntryOf<'unaware'>) => [phrase('leader-tells', entry)],
  'outdated-leader': (entry: ClickedEntryOf<'outdated-leader'>) => [
    phrase('rejects-old-leader', entry),
  ],
  'out-of-reach': (entry: ClickedEntryOf<'out-of-reach'>) => [phrase('leader-cannot-tell', entry)],
  replaced: (entry: ClickedEntryOf<'replaced'>) => [phrase('other-entry', entry)],
  lacking: (entry: ClickedEntryOf<'lacking'>) => [
    phrase('no-entry', entry),
    ...(entry.isLeftover ? [phrase('stays-until-write', entry)] : []),
  ],
  'few-copies': (entry: ClickedEntryOf<'few-copies'>) => [
    ...(entry.isCommitted ? [] : [phrase('must-be-on', entry)]),
    phrase(entry.copies === 1 ? 'own-copy' : 'copies', entry),
  ],
  compacted: (entry: ClickedEntryOf<'compacted'>) => [phrase('in-snapshot', entry)],
  removed: (entry: ClickedEntryOf<'removed'>) => [phrase('not-a-member', entry)],
  'few-voters': (entry: ClickedEntryOf<'few-voters'>) => [
    phrase(entry.counts.length > 1 ? 'needs-both' : 'needs-voters', entry),
    ...replicaCountPhrases(entry),
  ],
  'earlier-term': (entry: ClickedEntryOf<'earlier-term'>) => [phrase('from-earlier-term', entry)],
};

export type ClickedEntryPhrase = PhrasesReturnedBy<
  typeof byReason & { title: typeof titlePhrase; risk: typeof riskPhrases }
>;

/** Describes the log entry that the user clicked: a title, whether the entry can still be lost, and the reasons. */
export function clickedEntryPhrases(entry: ClickedEntry): readonly ClickedEntryPhrase[] {
  const reasons = byReason[entry.kind] as (entry: ClickedEntry) => readonly ClickedEntryPhrase[];
  return [titlePhrase(entry), ...riskPhrases(entry), ...reasons(entry)];
}
