import type { OldVotersTallyField } from '../../core/raft/quorum.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import type { World } from '../../core/simulation/world.js';
import { commandInSentence } from '../short-command-formats.js';
import { phrase } from '../phrases.js';

export const nodeIn = ({ servers }: World, id: string) =>
  servers.find((server) => server.id === id)?.node;

export const withShortCommand = <F extends { readonly command: string }>(fact: F) => ({
  ...fact,
  command: commandInSentence(fact.command),
});

/** `2 of 3 nodes`, `2 of 3 voters`, or that for both the old and the new voters. */
export const countOfVotersPhrase = (
  count: number,
  size: number,
  { old, ofVoters }: OldVotersTallyField,
) =>
  old === undefined
    ? phrase(ofVoters ? 'of-voters' : 'of-nodes', { count, size })
    : phrase('of-both', { count, size, oldCount: old.count, oldSize: old.size });

/** A reply to a candidate that needs two majorities; null if it needs one. */
export const jointVoteCountPhrases = ({
  old,
  ...fact
}: FactOfKind<'vote-counted' | 'pre-vote-counted'>) => {
  if (old === undefined) return null;
  const [hasOld, hasNew] = [old.count >= old.needed, fact.votes >= fact.needed];
  const reply = phrase(fact.granted ? 'says-yes' : 'says-no', fact);
  const counts = phrase('yes-in-both', { ...fact, oldCount: old.count, oldNeeded: old.needed });
  return hasOld === hasNew
    ? [reply, counts]
    : [phrase(hasOld ? 'lacks-new' : 'lacks-old', fact), counts];
};

/** True if the count is among the voters of a configuration, rather than among all nodes. */
export const isAmongVoters = ({ ofVoters, old }: OldVotersTallyField): boolean =>
  ofVoters === true || old !== undefined;

/** `entry 4`, or `entries 4 to 6`. */
export const entryRangePhrase = (first: number, last: number) =>
  phrase(first === last ? 'one-index' : 'indexes', { first, last });

/** `was empty`, or `ended at index 4 in term 2`. */
const logEndPhrase = (index: number, term: number) =>
  index === 0 ? phrase('was-empty') : phrase('ended', { index, term });

/** Adds the ends of the candidate's log and of the voter's own. */
export const withLogEnds = <F extends Extract<Fact, { reason: 'log-behind' }>>(fact: F) => ({
  ...fact,
  theirs: logEndPhrase(fact.lastLogIndex, fact.lastLogTerm),
  own: logEndPhrase(fact.ownLastLogIndex, fact.ownLastLogTerm),
});

/**
 * With leases, a node treats its own start like a message from a leader that it has forgotten. `ago` is
 * infinite if it has heard from none, which only an edited rule counts as recent.
 */
export const lastHeardPhrase = ({ leader, ago }: { leader: string | null; ago: number }) => {
  if (!Number.isFinite(ago)) return phrase('heard-by-edit');
  return phrase(leader === null ? 'heard-or-started' : 'heard-leader', { ago: Math.round(ago) });
};

/** The half of §5.4.1 that decided between two logs. */
export const logComparisonPhrase = (logs: {
  readonly lastLogTerm: number;
  readonly ownLastLogTerm: number;
}) => phrase(logs.lastLogTerm === logs.ownLastLogTerm ? 'longer-log' : 'later-log', logs);

/** `entry 4`, or `entry 4 from term 2`. */
export const entryByIndexPhrase = (index: number, term?: number) =>
  term === undefined ? entryRangePhrase(index, index) : phrase('index-from-term', { index, term });

/** `x = 2 (entry 4)`. */
export const commandAtIndexPhrase = (command: string, index: number) =>
  phrase('command-at-index', { command, index });
