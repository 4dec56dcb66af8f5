import { describe, expect, it } from 'vitest';
import { judged } from '../../support/traces.js';

const harmsIn = (...lines: readonly string[]) =>
  judged(lines.map((line, i) => `${String(100 + i).padStart(6, '0')} ${line}`).join('\n')).harms;

const elections = [
  'LEAD S2 becomes leader T1',
  'TERM S2 steps down T2',
  'LEAD S1 becomes leader T2',
];

describe('a text log of a course', () => {
  it('shows that a server goes on as leader beside the new one', () => {
    const harms = harmsIn(...elections, 'TIMR S2 Leader, sends heartbeats T2');
    expect(harms).toMatchObject([{ promise: 'election-safety', nodes: ['S1', 'S2'], term: 2 }]);
  });

  it.each([
    ['hears of a later term', 'TERM S2 Term 2 is higher, updating'],
    ['speaks of another that leads', 'INFO S2 <- S1 S1 is elected leader T2'],
    ['follows', 'INFO S2 Following the new leader S1 T2'],
    ['does not say in which term it leads', 'TIMR S2 Leader, sends heartbeats'],
  ])('accuses nobody that %s', (_, line) => {
    expect(harmsIn(elections[0] ?? '', elections[2] ?? '', line)).toEqual([]);
  });
});
