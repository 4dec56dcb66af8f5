import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { NodeConnection } from '../../../src/app/store/live-cluster/node-connection.js';
import type { LiveNodeInfo } from '../../../src/external/live/parse-node-responses.js';
import { SimulatedProcesses } from '../../support/simulated-processes.js';

/** A browser's event stream with messages from a test. */
class FakeEventSource extends EventTarget {
  static opened: FakeEventSource[] = [];
  readonly query: string;
  isClosed = false;

  constructor(url: string) {
    super();
    this.query = new URL(url).search;
    FakeEventSource.opened.push(this);
  }

  emit(data: string): void {
    this.dispatchEvent(new MessageEvent('message', { data }));
  }

  close(): void {
    this.isClosed = true;
  }
}

const nodeInfo: LiveNodeInfo = {
  id: 'S1',
  boot: 'S1-1',
  now: 0,
  peers: {},
  heartbeatInterval: 50,
  electionTimeout: [150, 300],
  allowsFaults: false,
};

const steps = new SimulatedProcesses({ seed: 1 })
  .advanceBy(2000)
  .arrivals.flatMap(({ heard }) =>
    heard.kind === 'step' && heard.step.node === 'S1' ? [heard.step] : [],
  );

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('EventSource', FakeEventSource);
  FakeEventSource.opened = [];
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('The connection to a real node', () => {
  it('requests the full state after an invalid step, and disconnects when that is invalid too', () => {
    const heard: number[] = [];
    let disconnects = 0;
    const listener = {
      onConnected: () => undefined,
      onStep: ({ seq }: { readonly seq: number }) => heard.push(seq),
      onDisconnected: () => disconnects++,
    };
    const connection = new NodeConnection('S1', 'http://127.0.0.1:7001', listener, nodeInfo);
    const [first] = FakeEventSource.opened;
    expect(first?.query).toBe('?boot=S1-1&after=0');
    first?.emit(JSON.stringify(steps[0]));
    first?.emit('{"seq":2}');
    expect(first?.isClosed).toBe(true);
    const second = FakeEventSource.opened[1];
    expect(second?.query).toBe('?boot=S1-1');
    second?.emit(JSON.stringify({ ...steps[3], input: { kind: 'snapshot' } }));
    second?.emit(JSON.stringify(steps[4]));
    expect(heard).toEqual([1, 4, 5]);
    expect(disconnects).toBe(0);
    second?.emit('nonsense');
    FakeEventSource.opened[2]?.emit('nonsense');
    expect([disconnects, FakeEventSource.opened.length]).toEqual([1, 3]);
    connection.close();
  });
});
