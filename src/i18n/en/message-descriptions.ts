import { formatMs } from '../format-ms.js';

/** Short descriptions of messages in flight. */
export const enMessageDescriptions = {
  preVote: {
    request: 'asks whether it would get a vote',
    yes: 'would vote for it',
    no: 'would not vote for it',
  },
  transfer: { request: 'asks it to take over', yes: 'replies', no: 'replies' },
  snapshot: { request: 'sends its snapshot', yes: 'replies', no: 'rejects' },
  vote: { request: 'asks for a vote', yes: 'grants its vote', no: 'denies its vote' },
  append: {
    heartbeat: 'sends a heartbeat',
    entries: (count: number) => (count === 1 ? 'sends 1 entry' : `sends ${count} entries`),
    yes: 'accepts',
    no: 'rejects',
  },
  client: {
    request: 'forwards a client’s request',
    yes: 'replies',
    no: 'replies with an error',
  },
  failure: 'no reply',
  inWords: (from: string, to: string, word: string, term: string, ms: number) =>
    `${from} to ${to}: ${word}${term === '' ? '' : `, ${term}`}, arrives in ${formatMs(ms)} ms`,
  labelled: (from: string, to: string, label: string) => `${from} to ${to}: ${label}`,
  inWordsLost: (from: string, to: string, word: string) => `${from} to ${to}: ${word}, lost`,
};

export type MessageDescriptionWords = typeof enMessageDescriptions;
