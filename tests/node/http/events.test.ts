import { beforeEach, describe, expect, it } from 'vitest';
import { pollUntil } from '../../../src/node/http/local-cluster.js';
import { NodeEventBuffer } from '../../../src/node/http/event-buffer.js';
import { streamNodeEvents } from '../../../src/node/http/stream-events.js';
import type { Entry } from '../../../src/core/raft/node.js';
import type { NodeStepEvent } from '../../../src/core/server/node-step-event.js';
import { readEvents, type EventStreamReader } from '../../support/event-stream-reader.js';
import { withNode, type NodeClient } from '../../support/real-processes.js';
import { InProcessCluster } from './in-process-cluster.js';
import { fromPlainState } from '../../../src/core/server/state-machine-state.js';

const entry = (term: number, index: number): Entry => ({
  term,
  command: `SET x = ${index}.${term}`,
});

/** Sends entries as S2, the leader of a term. */
function append(node: NodeClient, term: number, prev: readonly [number, number], count: number) {
  const [prevLogIndex, prevLogTerm] = prev;
  const entries = Array.from({ length: count }, (_, i) => entry(term, prevLogIndex + 1 + i));
  const body = { term, leaderId: 'S2', prevLogIndex, prevLogTerm, entries, leaderCommit: 0 };
  return node.post('/append_entries', body, { 'X-Exchange': `S2-test-${term}.${count}` });
}

const waitForEvents = (reader: EventStreamReader, count: number) =>
  pollUntil(`${count} events`, () => (reader.events.length >= count ? true : null));

const seqs = ({ events }: EventStreamReader) => events.map(({ seq }) => seq);

describe.concurrent('GET /events of a single node', () => {
  it(
    'sends the whole state first, and then one event for each step',
    { tags: 'slow' },
    async () => {
      await withNode(async (node) => {
        await append(node, 1, [0, 0], 2);
        const reader = await readEvents(node.url);
        await waitForEvents(reader, 1);
        await append(node, 1, [2, 1], 1);
        await waitForEvents(reader, 2);
        reader.end();
        const { boot } = await node.state();

        expect(reader.type).toContain('text/event-stream');
        expect(reader.ids).toEqual(['2', '3']);
        expect(reader.events).toMatchObject([
          {
            seq: 2,
            boot,
            node: 'S1',
            input: { kind: 'snapshot' },
            state: {
              currentTerm: 1,
              log: { length: 2, from: 1, entries: [entry(1, 1), entry(1, 2)] },
            },
          },
          {
            seq: 3,
            boot,
            node: 'S1',
            input: {
              kind: 'request',
              exchange: 'S2-test-1.1',
              from: 'S2',
              path: '/append_entries',
              body: { term: 1, prevLogIndex: 2, entries: [entry(1, 3)] },
            },
            sends: [],
            answers: [
              {
                exchange: 'S2-test-1.1',
                status: 200,
                body: { term: 1, success: true, matchIndex: 3 },
              },
            ],
            facts: [{ kind: 'append-accepted', rule: 'append-entries-4', stored: 1 }],
            state: { log: { length: 3, from: 3, entries: [entry(1, 3)] }, leaderId: 'S2' },
          },
        ]);
      });
    },
  );

  it(
    'resumes after the event in ?after or Last-Event-ID, and prefers the header',
    { tags: 'slow' },
    async () => {
      await withNode(async (node) => {
        for (const count of [0, 1, 2]) {
          await append(node, 1, [0, 0], count);
        }
        const all = await readEvents(node.url, '?after=0');
        const two = await readEvents(node.url, '?after=2');
        const last = await readEvents(node.url, '?after=0', { 'Last-Event-ID': '3' });
        await Promise.all([waitForEvents(all, 4), waitForEvents(two, 2), waitForEvents(last, 1)]);
        for (const reader of [all, two, last]) reader.end();
        expect(seqs(all)).toEqual([1, 2, 3, 4]);
        expect(all.events[0]).toMatchObject({
          input: { kind: 'start' },
          state: { log: { length: 0 } },
        });
        expect(seqs(two)).toEqual([3, 4]);
        expect(seqs(last)).toEqual([4]);
      });
    },
  );

  it.each([
    ['belongs to another boot', '?after=1&boot=other'],
    ['is in the future', '?after=77'],
    ['is invalid', '?after=-1'],
  ])(
    'starts with the whole state when the reader’s position %s',
    { tags: 'slow' },
    async (_, query) => {
      await withNode(async (node) => {
        await append(node, 1, [0, 0], 1);
        const reader = await readEvents(node.url, query);
        await waitForEvents(reader, 1);
        reader.end();
        expect(reader.events).toMatchObject([{ seq: 2, input: { kind: 'snapshot' } }]);
      });
    },
  );

  it('sends only the changed entries, from which a reader can rebuild the log', async () => {
    await withNode(async (node) => {
      const reader = await readEvents(node.url, '?after=0');
      await append(node, 1, [0, 0], 3);
      await append(node, 2, [1, 1], 1);
      await append(node, 2, [2, 2], 2);
      await waitForEvents(reader, 4);
      reader.end();
      expect(reader.events.map(({ state }) => state.log)).toEqual([
        { length: 0, from: 1, entries: [] },
        { length: 3, from: 1, entries: [entry(1, 1), entry(1, 2), entry(1, 3)] },
        { length: 2, from: 2, entries: [entry(2, 2)] },
        { length: 4, from: 3, entries: [entry(2, 3), entry(2, 4)] },
      ]);
      expect(rebuildLog(reader.events)).toEqual((await node.state()).log);
    });
  });

  it('reports cut and healed links', async () => {
    await withNode(
      async (node) => {
        const reader = await readEvents(node.url, '?after=1');
        await node.post('/fault/cut?peer=S3', {});
        await node.post('/fault/cut', { peer: 'S2' });
        await node.post('/fault/heal', {});
        await waitForEvents(reader, 3);
        reader.end();
        expect(reader.events).toMatchObject([
          { input: { kind: 'fault', fault: 'cut', peer: 'S3' }, state: { cut: ['S3'] } },
          { input: { kind: 'fault', fault: 'cut', peer: 'S2' }, state: { cut: ['S3', 'S2'] } },
          { input: { kind: 'fault', fault: 'heal', peer: null }, state: { cut: [] } },
        ]);
      },
      ['--allow-faults'],
    );
  });
});

/** The log that a reader has after these events. */
function rebuildLog(events: readonly NodeStepEvent[]): readonly Entry[] {
  let log: readonly Entry[] = [];
  for (const { state } of events) log = [...log.slice(0, state.log.from - 1), ...state.log.entries];
  return log;
}

describe('the events of three nodes', { tags: 'slow' }, () => {
  let nodes: InProcessCluster;
  let readers: readonly EventStreamReader[];

  /** Waits until each reader has the events that its node has reported by now. */
  const catchUp = () =>
    Promise.all(
      nodes.endpoints.map(async ({ id }, i) =>
        waitForEvents(readers[i] as EventStreamReader, (await nodes.client(id).state()).seq),
      ),
    );

  beforeEach(async () => {
    nodes = await InProcessCluster.startWithLeader('', '--heartbeat', '100');
    readers = await Promise.all(nodes.endpoints.map(({ url }) => readEvents(url, '?after=0')));
    await nodes.sendCommand('S1', 'SET x = 1');
    const headers = { 'X-Exchange': 'a-client' };
    await nodes.client('S2').post('/request', { command: 'SET x = 2' }, headers);
    await Promise.all(
      nodes.endpoints.map(({ id }) =>
        nodes.waitForState(id, ({ machine }) => machine['x'] === '2'),
      ),
    );
    await catchUp();
    return () => {
      for (const reader of readers) reader.end();
    };
  });

  it('have consecutive sequence numbers, and rebuild each node’s log', () => {
    for (const reader of readers) {
      expect(seqs(reader)).toEqual(reader.events.map((_, i) => i + 1));
      expect(rebuildLog(reader.events).map(({ command }) => command)).toEqual([
        'SET x = 1',
        'SET x = 2',
      ]);
    }
  });

  it('give an RPC the same exchange ID at its sender and its receiver', async () => {
    const soFar = readers.flatMap(({ events }) => events);
    const received = soFar.filter(({ input }) => input.kind === 'request');
    const replies = soFar.flatMap(({ input }) => (input.kind === 'reply' ? [input] : []));
    // The stream with the other end of an RPC may be behind.
    await catchUp();
    const all = readers.flatMap(({ events }) => events);
    const sent = all.flatMap(({ node, sends }) => sends.map((send) => ({ from: node, ...send })));
    expect(new Set(sent.map(({ exchange }) => exchange)).size).toBe(sent.length);
    expect(received.length).toBeGreaterThan(3);
    for (const { node, input } of received) {
      // The test itself has started the election.
      if (input.kind !== 'request' || input.path === '/timeout_now') continue;
      const { exchange, from, path, body } = input;
      expect(sent).toContainEqual({ exchange, from, to: node, path, body });
    }
    const answers = all.flatMap((event) => event.answers);
    for (const { exchange, status, body } of replies) {
      expect(answers).toContainEqual({ exchange, status, body });
    }
  });

  it('trace a forwarded command from the client to the leader and back', () => {
    const all = readers.flatMap(({ events }) => events);
    const first = all.find(
      ({ input }) => input.kind === 'command' && input.exchange === 'a-client',
    ) as NodeStepEvent;
    expect(first.input).toMatchObject({ from: 'client', command: 'SET x = 2' });
    const [forward] = first.sends;
    expect(forward).toMatchObject({ path: '/request', body: { command: 'SET x = 2' } });
    const atLeader = all.find(
      ({ input }) => input.kind === 'command' && input.exchange === forward?.exchange,
    );
    expect(atLeader).toMatchObject({ node: forward?.to, input: { from: first.node } });
    const back = all.find(
      ({ input }) => input.kind === 'reply' && input.exchange === forward?.exchange,
    );
    expect(back).toMatchObject({
      node: first.node,
      answers: [{ exchange: 'a-client', status: 200, body: { result: '2' } }],
    });
  });
});

const createEvent = (seq: number) =>
  ({
    seq,
    boot: 'b',
    input: { kind: 'deadline' },
    state: { machine: {}, log: { length: 0, from: 1, entries: [] } },
  }) as unknown as NodeStepEvent;

const noop = () => undefined;

function createFilledBuffer(count: number, keys = 0): NodeEventBuffer {
  const buffer = new NodeEventBuffer();
  const machine = Object.fromEntries(Array.from({ length: keys }, (_, i) => [`k${i}`, '']));
  const state = fromPlainState({ machine });
  for (let seq = 1; seq <= count; seq++) buffer.add([createEvent(seq)], state);
  return buffer;
}

describe('a slow reader of events', () => {
  it('can fetch at least the latest 1000 events, but not much older ones', () => {
    const buffer = createFilledBuffer(5000);
    expect(buffer.lastSeq).toBe(5000);
    expect(buffer.eventsAfter(5000, 10)).toEqual([]);
    expect(buffer.eventsAfter(4990, 3)?.map(({ seq }) => seq)).toEqual([4991, 4992, 4993]);
    expect(buffer.eventsAfter(4000, 2000)).toHaveLength(1000);
    expect(buffer.eventsAfter(2999, 1)).toBeNull();
    expect(buffer.eventsAfter(5001, 1)).toBeNull();
  });

  it('can fetch fewer events when the state machine is large', () => {
    const buffer = createFilledBuffer(1000, 10_000);
    expect(buffer.eventsAfter(990, 10)).toHaveLength(10);
    expect(buffer.eventsAfter(890, 1)).toBeNull();
  });

  it('gets the whole state when its next event has left the buffer', async () => {
    const buffer = createFilledBuffer(3);
    const written: string[] = [];
    let finishWrite: () => void = noop;
    const out = {
      aborted: false,
      write(text: string) {
        written.push(text);
        return new Promise<void>((resolve) => (finishWrite = resolve));
      },
    };
    const fullStateEvent = () =>
      ({ ...createEvent(buffer.lastSeq), input: { kind: 'snapshot' } }) as NodeStepEvent;
    const done = streamNodeEvents({ eventBuffer: buffer, boot: 'b', fullStateEvent }, out, '1');
    await pollUntil('the first write', () => (written.length === 1 ? true : null));
    for (let seq = 4; seq <= 5000; seq++) buffer.add([createEvent(seq)], fromPlainState({}));
    expect(written).toHaveLength(1);
    finishWrite();
    await pollUntil('the second write', () => (written.length === 2 ? true : null));
    expect(written[0]?.match(/^id: .*$/gm)).toEqual(['id: 2', 'id: 3']);
    expect(written[1]).toMatch(/^id: 5000\ndata: .*"snapshot".*\n\n$/);
    out.aborted = true;
    finishWrite();
    buffer.add([createEvent(5001)], fromPlainState({}));
    await done;
  });

  it('gets a long log in several data lines, between which the event loop runs', async () => {
    const entries = Array.from({ length: 2500 }, (_, i) => entry(1, i + 1));
    const { state, ...rest } = createEvent(7);
    const log = { length: 2500, from: 1, entries };
    const snapshot = { ...rest, state: { ...state, log } };
    const written: string[] = [];
    const turns: number[] = [];
    const out = {
      aborted: false,
      write(text: string) {
        written.push(text);
        setImmediate(() => turns.push(written.length));
        out.aborted = text.endsWith('\n\n');
        return Promise.resolve();
      },
    };
    await streamNodeEvents(
      { eventBuffer: createFilledBuffer(7), boot: 'b', fullStateEvent: () => snapshot },
      out,
      undefined,
    );
    expect(turns).toEqual([1, 2]);
    const [id, ...lines] = written.join('').trimEnd().split('\n');
    expect(id).toBe('id: 7');
    expect(lines).toHaveLength(3);
    // As in the standard: lines of data are joined with line feeds.
    const data = lines.map((line) => /^data: (?<data>.*)$/.exec(line)?.[1]).join('\n');
    expect(JSON.parse(data)).toEqual(snapshot);
  });
});
