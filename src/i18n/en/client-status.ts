/** Short labels for a client's status. `tries` counts from 1. */
export const enClientStatus = {
  waits: 'waiting',
  done: 'done',
  doneCommand: (command: string) => `${command} done`,
  'not-leader': (leader: string | undefined) =>
    leader === undefined ? 'rejected' : `ask ${leader}`,
  'no-leader': 'no leader',
  rejected: 'rejected',
  overwritten: 'overwritten',
  unreachable: 'leader unreachable',
  transferring: 'handing over',
  'outcome-unknown': 'outcome unknown',
  'old-sequence': 'old number',
  'connection-refused': 'no reply',
  'connection-reset': 'no reply',
  'bad-answer': 'no reply',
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
