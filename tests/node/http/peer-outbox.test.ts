import { describe, expect, it } from 'vitest';
import { PeerOutbox, type OutgoingRpc } from '../../../src/node/http/peer-outbox.js';
import type { UnflushedStep } from '../../../src/node/http/event-encoding.js';

function append(leaderCommit: number, ...commands: string[]): OutgoingRpc {
  const entries = commands.map((command) => ({ term: 1, command }));
  const body = { term: 1, leaderId: 'S1', prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit };
  return {
    send: { to: 'S2', path: '/append_entries', body },
    step: { input: { kind: 'deadline' } } as UnflushedStep,
  };
}

describe('a peer’s outbox', () => {
  it('sends only the latest RPC of each kind, and a heartbeat does not replace entries', () => {
    const outbox = new PeerOutbox();
    for (const message of [append(1), append(2, 'a'), append(3), append(4)])
      outbox.enqueue(message);
    expect(outbox.takeSendable()).toEqual([append(2, 'a'), append(4)]);
    expect(outbox.takeSendable()).toEqual([]);
  });

  it('holds RPCs back while four are in flight', () => {
    const outbox = new PeerOutbox();
    const sent = [1, 2, 3, 4, 5, 6].flatMap((number) => {
      outbox.enqueue(append(number));
      return outbox.takeSendable();
    });
    expect(sent).toHaveLength(4);
    outbox.markFinished(sent[0] as OutgoingRpc);
    expect(outbox.takeSendable()).toEqual([append(6)]);
  });
});
