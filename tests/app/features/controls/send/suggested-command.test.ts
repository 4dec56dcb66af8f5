import { expect, it } from 'vitest';
import { suggestCommand } from '../../../../../src/app/features/controls/send/suggested-command.js';
import { Run } from '../../../../../src/core/history/run.js';
import { crash, playWithLeader, write } from '../../../../support/short-runs.js';

it.each([
  [undefined, 'SET x = 7'],
  ['SET x = 5', 'SET x = 7'],
  ['SET y = 1', 'SET y = 2'],
  ['ADD x 1', 'ADD x 2'],
  ['GET x', 'SET x = 7'],
  ['SET name = Ada', 'SET x = 7'],
  [`SET ${'k'.repeat(34)} = 9`, 'SET x = 7'],
])('skips committed and failed requests when the form last sent %s', (command, expected) => {
  const last = command === undefined ? 0 : ({ do: 'request', to: 'S1', command } as const);
  const moment = playWithLeader([write(5), crash('S2'), write(6, 'S2'), last, 50]);
  expect(suggestCommand(new Run({ seed: 1 }), moment, command)).toBe(expected);
});

it('skips the commands on disks, in the script and after the playhead', () => {
  const run = new Run({
    seed: 1,
    disks: [{ currentTerm: 1, votedFor: null, log: [{ term: 1, command: 'SET x = 5' }] }],
    agenda: [{ at: 900, command: { do: 'request', to: 'S1', command: 'SET x=6' } }],
  });
  const start = run.at(0, 0);
  run.addAction(0, start, { at: 0, command: write(7) });
  expect(suggestCommand(run, start)).toBe('SET x = 8');
});

it('suggests another key while automatic requests write to x', () => {
  const moment = playWithLeader([{ do: 'stream', to: 'leader', every: 50 }]);
  expect(suggestCommand(new Run({ seed: 1 }), moment)).toBe('SET y = 5');
});

it('reads only the end of a long log', () => {
  const log = Array.from({ length: 200 }, (_, i) => ({ term: 1, command: `SET x = ${i}` }));
  const run = new Run({ seed: 1, disks: [{ currentTerm: 1, votedFor: null, log }] });
  expect(['', 'SET x = 190'].map((last) => suggestCommand(run, run.at(0, 0), last))).toEqual([
    'SET x = 5',
    'SET x = 200',
  ]);
});
