import { formatMs } from '../format-ms.js';

/** Short labels for a client's status. `tries` counts from 1. */
export const enClientStatus = {
  waits: 'waiting',
  done: 'done',
  doneCommand: (command: string) => `${command} done`,
  /** For a bubble, whose command has no spaces either. */
  duration: (ms: number) => `${formatMs(ms)}ms`,
  took: (ms: number) => `took ${formatMs(ms)} ms`,
  withDuration: (result: string, ms: number) => `${result} in ${formatMs(ms)} ms`,
  afterWaiting: (failure: string, ms: number) => `${failure} after ${formatMs(ms)} ms`,
  tookSentence: (ms: number) => `It took ${formatMs(ms)} ms.`,
  'not-leader': (leader: string | undefined) =>
    leader === undefined ? 'rejected' : `ask ${leader}`,
  'no-leader': 'no leader',
  rejected: 'rejected',
  overwritten: 'overwritten',
  unreachable: 'leader unreachable',
  transferring: 'handing over',
  'outcome-unknown': 'outcome unknown',
  'old-sequence': 'old number',
  'connection-refused': 'server is down',
  'connection-reset': 'no answer',
  'bad-answer': 'no answer',
  'timed-out': 'gives up',
  inWords: (name: string, id: string, command: string, state: string) =>
    `Client ${name} at ${id}, ${command}: ${state}`,

  value: (key: string, value: string | null) =>
    value === null ? `no ${key}` : `${key} is ${value}`,
  /** Precedes a result where there is no room for its key. */
  got: 'got',
  noValue: 'no value',
  stale: (value: string) => `${value} (stale)`,
  doneWith: (value: string) => `done, ${value}`,
  numbered: (command: string, sequence: number) => `number ${sequence}, ${command}`,
  at: (id: string) => `Clients at ${id}`,
  retry: 'Retry',
  attempt: (tries: number) => `try ${tries}`,
};

export type ClientStatusWords = typeof enClientStatus;
