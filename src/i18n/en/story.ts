import { formatList } from './grammar.js';

/** The Story's rows and filter. */
export const enStory = {
  title: 'What happened',
  empty: 'Nothing has happened yet.',
  noMainEvent: 'No main event yet, so all events are listed.',
  lines: {
    elected: (id: string, term: number) => `${id} is elected leader of term ${term}`,
    withVotes: (votes: number, size: number) =>
      `with ${votes} of ${size} ${size === 1 ? 'vote' : 'votes'}`,
    countedVotes: (votes: number, size: number) =>
      `by its own count, with ${votes} of ${size} ${size === 1 ? 'vote' : 'votes'}`,
    withoutMajority: 'although it lacks the votes of a majority',
    /** Names a range of entries. `requests` holds the commands of the first and the last entry, if they are known. */
    entries(first: number, last: number, requests: readonly string[]) {
      const range = first === last ? `entry ${last}` : `entries ${first} to ${last}`;
      return requests.length === 0
        ? range
        : `${range} (${requests.join(last - first > 1 ? ' … ' : ', ')})`;
    },
    stored: (ids: readonly string[], entries: string) =>
      `${formatList(ids)} ${ids.length === 1 ? 'stores' : 'store'} ${entries}`,
    catchesUp: (id: string, entries: string) => `${id} catches up: it stores ${entries}`,
    committed: (entries: string, count: number) =>
      `${entries.charAt(0).toUpperCase()}${entries.slice(1)} ${count === 1 ? 'is' : 'are'} committed`,
    markedCommitted: (ids: readonly string[], entries: string) =>
      `${formatList(ids)} ${ids.length === 1 ? 'marks' : 'mark'} ${entries} as committed`,
    /** Formats the number of copies that the leader has counted, which a bug can make wrong. */
    copies: (id: string, count: number, size: number, amongVoters: boolean, entries: number) =>
      `by ${id}’s count, ${count} of ${size} ${amongVoters ? 'voter' : 'server'}${size === 1 ? '' : 's'} ${count === 1 ? 'has' : 'have'} ${entries === 1 ? 'it' : 'them'}`,
    request: (request: string, id: string) => `A client sends ${request} to ${id}`,
    requests: (count: number) => `Clients send ${count} ${count === 1 ? 'request' : 'requests'}`,
    requestWas: (request: string) => `the request was ${request}`,
    resultUnknown: 'it does not know whether the request is carried out',
    delivered: (count: number) => `You delivered ${count} ${count === 1 ? 'message' : 'messages'}`,
    sentTo: (ids: readonly string[]) => `to ${ids.join(', ')}`,
    answeredBy: (id: string) => `answered by ${id}`,
    forwardedAndAnswered: (forwarder: string, id: string) =>
      `forwarded by ${forwarder}, answered by ${id}`,
    snapshots: (count: number) => `${count} snapshots are taken`,
    by: (ids: readonly string[]) => `by ${ids.join(', ')}`,
    elections: (count: number) => `${count} ${count === 1 ? 'election starts' : 'elections start'}`,
    lastElection: (id: string, term: number) => `the last by ${id}, in term ${term}`,
  },
  outcomes: {
    notElected: (id: string, term: number) => `${id} has not won term ${term}`,
    preVoteFailed: (id: string) => `${id}’s pre-vote fails`,
    stalled: (id: string, term: number) => `${id} cannot win term ${term} for now`,
    preVoteStalled: (id: string) => `${id}’s pre-vote has no majority for now`,
    split: (term: number, absent: readonly string[]) =>
      `Term ${term} has a split vote${absent.length > 0 ? ` without ${formatList(absent)}` : ''}`,
    writes: (count: number) => `${count} writes`,
    stuck: (id: string, writes: string) => `${id} cannot commit ${writes} for now`,
    missingMajority: {
      'no-majority': 'it cannot reach a majority',
      'no-replies': 'its requests arrive, but too few replies get back',
    },
    committed: (writes: string, count: number) =>
      `${writes} ${count === 1 ? 'is' : 'are'} committed`,
    markedCommitted: (id: string, writes: string) => `${id} marks ${writes} as committed`,
    lost: (writes: string, count: number) => `${writes} ${count === 1 ? 'is' : 'are'} lost`,
    overruled: (id: string) => `${id} has committed a conflicting entry`,
    caughtUp: (ids: readonly string[], leader: string) =>
      `${formatList(ids)} ${ids.length === 1 ? 'has' : 'have'} caught up with ${leader}`,
    deleted: (ids: readonly string[], entries: string) => `${formatList(ids)} deleted ${entries}`,
    someEntries: 'entries',
    conflicted: (deletion: string) => `${deletion}, which conflicted with the leader’s log`,
  },
  clients: {
    ends: {
      answered: (ms: string | null): string => (ms === null ? 'answered' : `answered in ${ms} ms`),
      refused: (_ms: string | null): string => 'refused',
      unanswered: (ms: string | null): string =>
        ms === null ? 'no answer' : `no answer after ${ms} ms`,
    },
    last: (end: string) => `(last request: ${end})`,
    leaderless: (ms: string) => `There was no working leader for ${ms} ms`,
    outage: (ms: string) => `No write was answered for ${ms} ms`,
    outageDetail: (refused: number) =>
      `from one answer to the next${refused === 0 ? '' : `; ${refused} ${refused === 1 ? 'was' : 'were'} refused`}`,
    refused: (count: number) => `${count} ${count === 1 ? 'request is' : 'requests are'} refused`,
    noLeader: 'there is no leader',
    committedUnanswered: (count: number): string =>
      `although ${count === 1 ? 'its client' : 'their clients'} got no answer`,
    lostUnanswered: (count: number): string =>
      `${count === 1 ? 'its client' : 'their clients'} got no answer`,
  },
  filter: 'Show',
  filterIs: (name: string) => `Show: ${name}`,
  scopes: { stops: 'Stops', main: 'Main events', all: 'All events' },
  node: 'Server',
  topic: 'Topic',
  topics: { elections: 'Elections', log: 'Log', clients: 'Clients', faults: 'Faults' },
  none: (searched: number) =>
    `Nothing like this in the last ${searched === 1 ? 'event' : `${searched} events`}.`,
  older: 'Show earlier events',
};

export type StoryWords = typeof enStory;
