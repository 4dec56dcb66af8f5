import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import type {
  TrackedClientRequest,
  TrackedClientResult,
} from '../../../../../src/core/history/tracked-client-requests.js';
import { enClientStatus as words } from '../../../../../src/i18n/en/client-status.js';
import {
  clientBubbleLines,
  clientStatusTextOptions,
  clientLetter,
  clientDisplayStatus,
  describeClientStatus,
} from '../../../../../src/app/diagrams/stage/clients/client-labels.js';
import { clientQueueAt } from '../../../../../src/app/diagrams/stage/clients/use-visible-clients.js';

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
  const client = { ...waitingClient, end: { at: 150, event: 0, answer } };
  return [clientDisplayStatus(client), describeClientStatus(client, words)];
};

const remarksOf = (change: Partial<TrackedClientRequest>) =>
  clientStatusTextOptions({ ...waitingClient, ...change }, words);

/** The text of a bubble with one line, at each width. */
const textsOf = (client: TrackedClientRequest) =>
  range(2, 20).flatMap((max) =>
    clientBubbleLines(
      client,
      words,
      ([line = '', ...more]) => more.length === 0 && line.length <= max,
    ),
  );

describe('A client’s label', () => {
  it('has a remark only for a retry, a session or a failure', () => {
    expect(remarksOf({})).toEqual([]);
    expect(remarksOf({ end: { at: 150, event: 0, answer: 'done' } })).toEqual([]);
    expect(remarksOf({ tries: 2 })).toEqual([words.attempt(2)]);
    expect(remarksOf({ session: { client: 'C1', sequence: 4 } })[0]).toBe('#4');
    expect(remarksOf({ end: { at: 150, event: 0, answer: { error: 'no-leader' } } })).toEqual([
      words['no-leader'],
    ]);
  });

  it('says that a write is done, and never truncates its value', () => {
    const end = { at: 150, event: 0, answer: 'done' } as const;
    const client = { ...waitingClient, command: 'SET x = 201', end };
    expect(
      [20, 5, 4, 2].flatMap((max) =>
        clientBubbleLines(client, words, (lines) => lines.join('').length <= max),
      ),
    ).toEqual([words.doneCommand('x=201'), 'x=201', '201', '…']);
  });

  it('shows the value of a read', () => {
    const end = { at: 150, event: 0, answer: 'done', result: '7' } as const;
    const [text] = clientBubbleLines(
      { ...waitingClient, command: 'GET x', end },
      words,
      () => true,
    );
    expect(text).toBe(words.value('x', '7'));
  });

  it.each([
    ['250', ['got 250']],
    ['Margaret', ['got', 'Margaret']],
    [null, ['no value']],
  ])('does not word the result %s like a write when the key has no room', (result, expected) => {
    const end = { at: 150, event: 0, answer: 'done', result } as const;
    const client = { ...waitingClient, command: 'GET customer', end };
    expect(
      clientBubbleLines(client, words, (lines) => lines.every(({ length }) => length <= 9)),
    ).toEqual(expected);
  });

  it.each(['x', 'owner'])('never shows the result of GET %s like a write, at any width', (key) => {
    const end = { at: 150, event: 0, answer: 'done' } as const;
    const writes = textsOf({ ...waitingClient, command: `SET ${key} = bob`, end });
    const reads = textsOf({
      ...waitingClient,
      command: `GET ${key}`,
      end: { ...end, result: 'bob' },
    });
    expect(reads.filter((text) => writes.includes(text))).toEqual([]);
  });

  it('shows a success, a redirect, an error or a connection failure', () => {
    expect(displayAfter('done')).toEqual(['done', words.done]);
    expect(displayAfter({ error: 'not-leader', leader: 'S3' })).toEqual([
      'refused',
      words['not-leader']('S3'),
    ]);
    expect(displayAfter({ error: 'no-leader' })).toEqual(['refused', words['no-leader']]);
    expect(displayAfter({ failure: 'connection-refused' })).toEqual([
      'refused',
      words['connection-refused'],
    ]);
  });

  it('does not show a request as refused if it may still take effect', () => {
    const answers = [
      { failure: 'timed-out' },
      { failure: 'connection-reset' },
      { error: 'outcome-unknown' },
      { error: 'unreachable' },
    ] as const;
    expect(answers.map((answer) => displayAfter(answer)[0])).toEqual(answers.map(() => 'gone'));
    expect(displayAfter(answers[0])[1]).toBe(words['timed-out']);
  });

  it('says how long a request took, in its remark or else in its bubble', () => {
    const client = {
      ...waitingClient,
      end: { at: 130, event: 0, answer: 'done', ms: 30 },
    } as const;
    const bubbleOf = (width: number, duration: 'added' | 'preferred') =>
      clientBubbleLines(client, words, ([line]) => line!.length <= width, duration);
    expect(clientStatusTextOptions(client, words)).toEqual(['took 30 ms']);
    expect(describeClientStatus(client, words)).toBe('done in 30 ms');
    expect([bubbleOf(9, 'added'), bubbleOf(5, 'added'), bubbleOf(5, 'preferred')]).toEqual([
      ['x=5 30ms'],
      ['x=5'],
      ['30ms'],
    ]);
  });

  it('does not show a stale read as a success', () => {
    const end = { at: 150, event: 0, answer: 'done', result: '1', isStale: true } as const;
    const client = { ...waitingClient, command: 'GET x', end };
    expect(clientDisplayStatus(client)).toBe('stale');
    expect(describeClientStatus(client, words)).toBe(words.stale(words.value('x', '1')));
  });

  it('is a letter in order of arrival, and starts again after Z', () => {
    expect([0, 1, 26].map((number) => clientLetter({ ...waitingClient, number }))).toEqual([
      'A',
      'B',
      'A',
    ]);
  });
});

describe('A server’s queue of clients', () => {
  it('starts with the newest request, even if older ones still wait', () => {
    const end = { at: 150, event: 0, answer: 'done' } as const;
    const clients = [null, end, end].map((result, number) => ({
      ...waitingClient,
      number,
      end: result,
    }));
    expect(clientQueueAt(clients, 'S1').map(({ number }) => number)).toEqual([2, 0, 1]);
  });

  it.each([
    ['overwritten', 201, [0, 1]],
    ['overwritten', 200, [1, 0]],
    ['not-leader', 201, [1, 0]],
  ] as const)(
    'starts with an older request only if it was overwritten after the newest was made: %s at %i ms',
    (error, at, order) => {
      const older = { ...waitingClient, end: { at, event: 0, answer: { error } } };
      const newest = { ...waitingClient, number: 1, askedAt: 200 };
      expect(clientQueueAt([older, newest], 'S1').map(({ number }) => number)).toEqual(order);
    },
  );
});
