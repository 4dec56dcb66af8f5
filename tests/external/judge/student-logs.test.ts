import { describe, expect, it } from 'vitest';
import { judgeTexts } from '../../support/traces.js';

const violationsIn = (...lines: readonly string[]) =>
  judgeTexts(lines.map((line, i) => `${String(100 + i).padStart(6, '0')} ${line}`).join('\n'))
    .violations;

const elections = [
  'LEAD S2 becomes leader T1',
  'TERM S2 steps down T2',
  'LEAD S1 becomes leader T2',
];

describe('a student’s text log', () => {
  it('breaks Election Safety when a former leader keeps leading in the new term', () => {
    const violations = violationsIn(...elections, 'TIMR S2 Leader, sends heartbeats T2');
    expect(violations).toMatchObject([
      { property: 'election-safety', nodes: ['S1', 'S2'], term: 2 },
    ]);
  });

  it.each([
    ['learns of a later term', 'TERM S2 Term 2 is higher, updating'],
    ['mentions another leader', 'INFO S2 <- S1 S1 is elected leader T2'],
    ['follows the new leader', 'INFO S2 Following the new leader S1 T2'],
    ['sends heartbeats without logging a term', 'TIMR S2 Leader, sends heartbeats'],
  ])('has no violation when a former leader %s', (_, line) => {
    expect(violationsIn(elections[0] ?? '', elections[2] ?? '', line)).toEqual([]);
  });
});
