import type { EntryQualifier } from '../../core/history/equal-commands.js';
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

/** Adds the command of a read that is known by its key. */
export const withReadCommand = <R extends { readonly key: string }>(read: R) => ({
  ...read,
  command: commandInSentence(`GET ${read.key}`),
});

/**
 * Formats a count as `2 of 3 servers` or `2 of 3 voters`. In joint consensus, it gives the counts of both the old and
 * the new voters.
 */
export const countOfVotersPhrase = (
  count: number,
  size: number,
  { old, ofVoters }: OldVotersTallyField,
) =>
  old === undefined
    ? phrase(ofVoters ? 'of-voters' : 'of-nodes', { count, size })
    : phrase('of-both', { count, size, oldCount: old.count, oldSize: old.size });

/**
 * Describes a vote reply in joint consensus, where the candidate needs two majorities. Returns null if it needs only
 * one.
 */
export const jointVoteCountTitle = ({
  old,
  ...fact
}: FactOfKind<'vote-counted' | 'pre-vote-counted'>) => {
  if (old === undefined) return null;
  const [hasOld, hasNew] = [old.count >= old.needed, fact.votes >= fact.needed];
  return hasOld === hasNew
    ? phrase(fact.granted ? 'says-yes' : 'says-no', fact)
    : phrase(hasOld ? 'lacks-new' : 'lacks-old', fact);
};

/** True if the count is among the voters of a configuration, rather than among all nodes. */
export const isCountLimitedToVoters = ({ ofVoters, old }: OldVotersTallyField): boolean =>
  ofVoters === true || old !== undefined;

/** Formats a range of indexes as `entry 4` or `entries 4 to 6`. */
export const entryRangePhrase = (first: number, last: number) =>
  phrase(first === last ? 'one-index' : 'indexes', { first, last });

/** Describes the end of a log: `was empty` or `ended at index 4 in term 2`. */
const logEndPhrase = (index: number, term: number) =>
  index === 0 ? phrase('was-empty') : phrase('ended', { index, term });

/** Adds phrases for where the candidate's log (`theirs`) and the voter's log (`own`) end. */
export const withLastLogEntryPhrases = <F extends Extract<Fact, { reason: 'log-behind' }>>(
  fact: F,
) => ({
  ...fact,
  theirs: logEndPhrase(fact.lastLogIndex, fact.lastLogTerm),
  own: logEndPhrase(fact.ownLastLogIndex, fact.ownLastLogTerm),
});

/**
 * Describes when a node last heard from a leader. With leases, the node's own start counts as a message from an unknown
 * leader. `ago` is infinite if the node has never heard from a leader. That case is reached only with an edited rule.
 */
export const lastHeardPhrase = ({ leader, ago }: { leader: string | null; ago: number }) => {
  if (!Number.isFinite(ago)) return phrase('heard-by-edit');
  return phrase(leader === null ? 'heard-or-started' : 'heard-leader', { ago: Math.round(ago) });
};

/** Names an entry as `entry 4` or `entry 4 from term 2`. */
export const entryByIndexPhrase = (index: number, term?: number) =>
  term === undefined ? entryRangePhrase(index, index) : phrase('index-from-term', { index, term });

/** Names a command with its index, such as `x = 2 (entry 4)`. */
export const commandAtIndexPhrase = (command: string, index: number) =>
  phrase('command-at-index', { command, index });

const QUALIFIED_COMMANDS = {
  term: 'command-from-term',
  index: 'command-at-index',
  both: 'command-at-index-from-term',
} as const;

/** Names one of several entries with the same command, such as `x = 2 from term 1`. */
export const qualifiedCommandPhrase = (
  entry: { readonly command: string; readonly index: number; readonly term: number },
  qualifier: EntryQualifier,
) => phrase(QUALIFIED_COMMANDS[qualifier], withShortCommand(entry));
