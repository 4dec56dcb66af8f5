import { describe, expect, it } from 'vitest';
import { findMislabelledStepButtons } from '../../../src/teaching/scenarios/button-warnings.js';

const crash = (node: string, at: number, by = 'you') => ({ at, by, command: { do: 'kill', node } });

const labelsOf = (command: object) => [`Crash ${(command as { node: string }).node}`];

/** The problems of a step in a run that crashes S1 and S2. */
function problemsOf(step: object, commands: readonly object[]) {
  const run = { origin: { agenda: [crash('S1', 10), crash('S2', 20)] }, branches: [] };
  return findMislabelledStepButtons(step, { commands } as never, run as never, labelsOf);
}

describe('A button that says “Crash S1”', () => {
  it.each([
    ['crashes S1', [crash('S1', 10)], []],
    ['does nothing', [], []],
    ['crashes S2', [crash('S2', 10)], ['other-action']],
    ['crashes S2 and S1 together', [crash('S2', 10), crash('S1', 10, 'script')], []],
    ['crashes S2 later too', [crash('S1', 10), crash('S2', 20)], ['more-actions']],
  ])('and %s gets the right warning', (_, commands, problems) => {
    expect(problemsOf({ do: 'Crash S1' }, commands)).toEqual(problems);
  });
});

it('A step without a button, or with the teacher’s own label, may crash any server', () => {
  expect(problemsOf({}, [crash('S2', 10)])).toEqual([]);
  expect(problemsOf({ do: 'Pull the plug' }, [crash('S2', 10)])).toEqual([]);
});
