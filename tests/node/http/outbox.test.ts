import { describe, expect, it } from 'vitest';
import { Outbox, type Letter } from '../../../src/node/http/outbox.js';
import type { Taken } from '../../../src/node/http/event-encoding.js';

function append(leaderCommit: number, ...commands: string[]): Letter {
  const entries = commands.map((command) => ({ term: 1, command }));
  const body = { term: 1, leaderId: 'S1', prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit };
  return {
    send: { to: 'S2', path: '/append_entries', body },
    taken: { input: { kind: 'deadline' } } as Taken,
  };
}

describe('a peer’s outbox', () => {
  it('sends only the latest RPC of each kind, and a heartbeat does not replace entries', () => {
    const outbox = new Outbox();
    for (const letter of [append(1), append(2, 'a'), append(3), append(4)]) outbox.put(letter);
    expect(outbox.take()).toEqual([append(2, 'a'), append(4)]);
    expect(outbox.take()).toEqual([]);
  });

  it('holds RPCs back while four are in flight', () => {
    const outbox = new Outbox();
    const sent = [1, 2, 3, 4, 5, 6].flatMap((number) => {
      outbox.put(append(number));
      return outbox.take();
    });
    expect(sent).toHaveLength(4);
    outbox.closed(sent[0] as Letter);
    expect(outbox.take()).toEqual([append(6)]);
  });
});
