import { expect, it } from 'vitest';
import { nextMoment } from '../../src/core/history/moment.js';
import { logVerdicts } from '../../src/i18n/describe/log-verdicts.js';
import { annotateEvent } from '../../src/teaching/annotations/annotate-event.js';
import type { RunEvent } from '../../src/teaching/annotations/annotation-types.js';
import { highlightOfEvents } from '../../src/teaching/annotations/highlight.js';
import { playMoves, timeOut } from '../support/short-runs.js';

it.each([
  [2, 'needs-copies'],
  [3, 'leader-lacks'],
])('An uncommitted entry on %i of 5 servers is explained by %s', (count, reason) => {
  const phrases = logVerdicts['entry-named']({
    kind: 'entry-named',
    node: 'S1',
    index: 2,
    entry: { term: 2, command: 'SET x = 2' },
    isCommitted: false,
    isUnmarked: true,
    leaderWithoutIt: 'S5',
    tally: { count, needed: 3, size: 5, joint: {} },
  });
  expect(phrases.map(({ text }) => text)).toEqual(['not-committed', reason]);
});

/** Returns the events in which S2 and then S3 get the heartbeats that are in flight at a time. S1 wins at 20 ms. */
function heartbeatsAt(ms: number): readonly RunEvent[] {
  const sent = playMoves([timeOut('S1'), ms]);
  const first = nextMoment(sent);
  return [annotateEvent(sent.world, first)!, annotateEvent(first.world, nextMoment(first))!];
}

function isLabelled(event: RunEvent, latest: RunEvent): boolean {
  const fact = event.after.event.facts.find((one) => one.kind === 'append-accepted')!;
  return logVerdicts['append-accepted'](fact, event, highlightOfEvents(latest)).length > 0;
}

it('An earlier heartbeat keeps its label only if both it and the latest one announce a new leader', () => {
  const [firstToS2, firstToS3] = heartbeatsAt(25);
  const [laterToS2, laterToS3] = heartbeatsAt(125);
  expect(isLabelled(laterToS3!, laterToS3!)).toBe(true);
  expect(isLabelled(laterToS2!, laterToS3!)).toBe(false);
  expect(isLabelled(firstToS2!, firstToS3!)).toBe(true);
  expect(isLabelled(firstToS2!, laterToS3!)).toBe(false);
});
