import { describe, expect, it } from 'vitest';
import { isStaleRead } from '../../../src/core/history/stale-reads.js';
import { applyUserCommand, firstLeaderMoment, playFor } from '../../support/moments.js';

const afterCommands = (...commands: readonly string[]) =>
  commands.reduce(
    (moment, command) =>
      playFor(applyUserCommand(moment, { do: 'request', to: 'leader', command }), 100),
    firstLeaderMoment(),
  );

/** A read of x that is asked after everything, and returns 1 from index 1. */
const READ = { command: 'GET x', askedInEvent: Infinity, index: 1, result: '1' };

describe('A read that returns the first write', () => {
  it.each([
    ['SET x = 2', true],
    ['DEL x', true],
    ['SET x = 1', false],
    ['SET y = 2', false],
  ])('after %s is stale: %s', (command, isStale) => {
    expect(isStaleRead(afterCommands('SET x = 1', command), READ)).toBe(isStale);
  });

  it('is stale only if it was asked after the reply to the later write', () => {
    const moment = afterCommands('SET x = 1', 'SET x = 2');
    const { event } = moment.answers.last()!;
    expect(isStaleRead(moment, { ...READ, askedInEvent: event })).toBe(false);
    expect(isStaleRead(moment, { ...READ, askedInEvent: event + 1 })).toBe(true);
  });

  it('is not stale because of a write to an earlier cluster', () => {
    const restart = { do: 'cluster', nodes: 3, preset: 'figure-2' } as const;
    const moment = applyUserCommand(afterCommands('SET x = 1', 'SET x = 2'), restart);
    expect(isStaleRead(moment, READ)).toBe(false);
    const safety = afterCommands('SET x = 1', 'SET y = 2').safety;
    expect(isStaleRead({ ...moment, safety }, READ)).toBe(false);
  });
});
