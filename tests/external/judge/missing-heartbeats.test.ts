import { describe, expect, it } from 'vitest';
import { judgeTexts } from '../../support/traces.js';

interface Line {
  readonly t: number | undefined;
  readonly node: number;
  readonly ev: string;
  readonly peer?: number;
  readonly req?: object;
  readonly res?: object;
  readonly state?: object;
}

interface Story {
  readonly terms?: number;
  /** The times of a leader's heartbeats, in ms after its election. */
  readonly heartbeats?: readonly number[];
  /** The number of those heartbeats that arrive. */
  readonly arriving?: number;
  /** The time in ms that a leader takes to handle the next candidate's request. */
  readonly delay?: number;
  /** True if a leader records a step 150 ms after its last heartbeat. */
  readonly isBusy?: boolean;
}

/** Two servers take turns to lead. Each starts an election 200 ms after the last heartbeat that it received. */
function tell({
  terms = 4,
  heartbeats = [0],
  arriving,
  delay = 2,
  isBusy,
}: Story): readonly Line[] {
  const initial = { role: 'follower', currentTerm: 0, votedFor: -1, log: [] };
  const lines: Line[] = [0, 1].map((node) => ({ t: 0, node, ev: 'start', state: initial }));
  let t = 200;
  for (let term = 1; term <= terms; term++) {
    const [node, peer] = [term % 2, 1 - (term % 2)];
    const req = { term, candidateId: node, lastLogIndex: 0, lastLogTerm: 0 };
    const res = { term, voteGranted: true };
    const voted = { currentTerm: term, votedFor: node };
    const elected = t + delay + 1;
    lines.push(
      { t, node, ev: 'timeout', state: { ...voted, role: 'candidate' } },
      { t, node, ev: 'send', peer, req },
      {
        t: t + delay,
        node: peer,
        ev: 'request',
        peer: node,
        req,
        res,
        state: { ...voted, role: 'follower' },
      },
      { t: elected, node, ev: 'reply', peer, req, res, state: { role: 'leader' } },
    );
    t = elected + 200;
    const heartbeat = { term, leaderId: node, prevLogIndex: 0, prevLogTerm: 0, entries: [] };
    for (const [i, ms] of heartbeats.entries()) {
      lines.push({ t: elected + ms, node, ev: 'send', peer, req: heartbeat });
      if (i >= (arriving ?? Infinity)) continue;
      lines.push({
        t: elected + ms,
        node: peer,
        ev: 'request',
        peer: node,
        req: heartbeat,
        res: { term, success: true },
      });
      t = elected + ms + 200;
    }
    if (isBusy === true) lines.push({ t: t - 50, node, ev: 'other' });
  }
  return lines;
}

const findingsOf = (lines: readonly Line[]) =>
  judgeTexts(lines.map((line) => JSON.stringify(line)).join('\n')).findings.map(({ divergence }) =>
    divergence.kind === 'heartbeats-missing' ? divergence.silenceMs : divergence.kind,
  );

describe('a leader whose follower starts an election', () => {
  it.each<[string, Story, readonly number[]]>([
    ['sends no heartbeats', { heartbeats: [] }, [200, 200, 200]],
    ['sends only its first heartbeat', {}, [200, 200, 200]],
    ['sends heartbeats about as often as timers expire', { heartbeats: [0, 180] }, [200, 200, 200]],
    ['stops its heartbeats while it runs', { terms: 2, heartbeats: [0, 50], isBusy: true }, [200]],
  ])('is reported if it %s', (_, story, silences) => {
    expect(findingsOf(tell(story))).toEqual(silences);
  });

  it.each<[string, Story]>([
    ['its heartbeats are lost', { heartbeats: [0, 50, 100, 150], arriving: 1 }],
    ['it is paused until well after the election begins', { delay: 100 }],
    ['it is paused after regular heartbeats', { heartbeats: [0, 50, 100] }],
    ['it falls silent in only two terms', { terms: 3 }],
  ])('is not reported if %s', (_, story) => {
    expect(findingsOf(tell(story))).toEqual([]);
  });

  it('is not reported if requests arrive that the recording does not show being sent', () => {
    const lines = tell({}).filter(({ ev, req = {} }) => ev !== 'send' || !('entries' in req));
    expect(findingsOf(lines)).toEqual([]);
  });

  it('is not reported if the recording leaves out all heartbeats', () => {
    const heartbeats = Array.from({ length: 20 }, (_, i) => i * 50);
    expect(findingsOf(tell({ heartbeats }).filter(({ req = {} }) => !('entries' in req)))).toEqual(
      [],
    );
  });

  it('is not reported if the recording has no times', () => {
    const waits = Array.from({ length: 30 }, () => ({ t: 0, node: 0, ev: 'other' }));
    const lines = tell({}).flatMap((line) => (line.ev === 'timeout' ? [...waits, line] : line));
    expect(findingsOf(lines.map((line) => ({ ...line, t: undefined })))).toEqual([]);
  });
});
