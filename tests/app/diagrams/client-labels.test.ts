import { describe, expect, it } from 'vitest';
import type {
  TrackedClientRequest,
  TrackedClientResult,
} from '../../../src/core/history/tracked-client-requests.js';
import { enClientStatus as words } from '../../../src/i18n/en/client-status.js';
import {
  clientLetter,
  clientDisplayStatus,
  describeClientStatus,
} from '../../../src/app/diagrams/stage/client-labels.js';

const waitingClient: TrackedClientRequest = {
  number: 0,
  call: 1,
  node: 'S1',
  command: 'SET x = 5',
  askedAt: 100,
  tries: 1,
  end: null,
};

const displayAfter = (answer: TrackedClientResult['answer']) => {
  const client = { ...waitingClient, end: { at: 150, answer } };
  return [clientDisplayStatus(client), describeClientStatus(client, 160, words)];
};

describe('A client’s label', () => {
  it('shows the waiting time and the number of tries', () => {
    expect(describeClientStatus(waitingClient, 288.4, words)).toBe(words.waits(188, 1));
    expect(describeClientStatus({ ...waitingClient, tries: 2 }, 288.4, words)).toBe(
      words.waits(188, 2),
    );
  });

  it('shows a success, a redirect, an error or a connection failure', () => {
    expect(displayAfter('done')).toEqual(['done', words.done]);
    expect(displayAfter({ error: 'not-leader', leader: 'S3' })).toEqual([
      'refused',
      words['not-leader']('S3'),
    ]);
    expect(displayAfter({ error: 'no-leader' })).toEqual(['refused', words['no-leader']]);
    expect(displayAfter({ failure: 'connection-refused' })).toEqual([
      'gone',
      words['connection-refused'],
    ]);
    expect(displayAfter({ failure: 'timed-out' })).toEqual(['gone', words['timed-out']]);
  });

  it('does not show a stale read as a success', () => {
    const end = { at: 150, answer: 'done', result: '1', isStale: true } as const;
    const client = { ...waitingClient, command: 'GET x', end };
    expect(clientDisplayStatus(client)).toBe('stale');
    expect(describeClientStatus(client, 160, words)).toBe(words.stale(words.value('x', '1')));
  });

  it('is a letter in order of arrival, and starts again after Z', () => {
    expect([0, 1, 26].map((number) => clientLetter({ ...waitingClient, number }))).toEqual([
      'A',
      'B',
      'A',
    ]);
  });
});
