import { describe, expect, it } from 'vitest';
import type { Client, End } from '../../../src/core/history/clients.js';
import { enClients as said } from '../../../src/i18n/en/clients.js';
import { letterOf, lookOf, stateInWords } from '../../../src/app/diagrams/stage/client-words.js';

const asks: Client = {
  number: 0,
  call: 1,
  node: 'S1',
  command: 'SET x = 5',
  askedAt: 100,
  tries: 1,
  end: null,
};

const told = (answer: End['answer']) => {
  const client = { ...asks, end: { at: 150, answer } };
  return [lookOf(client), stateInWords(client, 160, said)];
};

describe('A client’s label', () => {
  it('shows the waiting time and the number of tries', () => {
    expect(stateInWords(asks, 288.4, said)).toBe(said.waits(188, 1));
    expect(stateInWords({ ...asks, tries: 2 }, 288.4, said)).toBe(said.waits(188, 2));
  });

  it('shows a success, a redirect, an error or a connection failure', () => {
    expect(told('done')).toEqual(['done', said.done]);
    expect(told({ error: 'not-leader', leader: 'S3' })).toEqual([
      'refused',
      said['not-leader']('S3'),
    ]);
    expect(told({ error: 'no-leader' })).toEqual(['refused', said['no-leader']]);
    expect(told({ failure: 'connection-refused' })).toEqual(['gone', said['connection-refused']]);
    expect(told({ failure: 'timed-out' })).toEqual(['gone', said['timed-out']]);
  });

  it('is a letter in order of arrival, and starts again after Z', () => {
    expect([0, 1, 26].map((number) => letterOf({ ...asks, number }))).toEqual(['A', 'B', 'A']);
  });
});
