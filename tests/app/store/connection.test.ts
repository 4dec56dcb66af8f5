import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Connection } from '../../../src/app/store/attached/connection.js';
import type { Introduction } from '../../../src/external/live/parse-events.js';
import { Processes } from '../../support/processes.js';

/** A browser's event stream with messages from a test. */
class Stream extends EventTarget {
  static opened: Stream[] = [];
  readonly asked: string;
  isClosed = false;

  constructor(url: string) {
    super();
    this.asked = new URL(url).search;
    Stream.opened.push(this);
  }

  tell(data: string): void {
    this.dispatchEvent(new MessageEvent('message', { data }));
  }

  close(): void {
    this.isClosed = true;
  }
}

const met: Introduction = {
  id: 'S1',
  boot: 'S1-1',
  now: 0,
  peers: {},
  heartbeatInterval: 50,
  electionTimeout: [150, 300],
  allowsFaults: false,
};

const steps = new Processes({ seed: 1 })
  .pass(2000)
  .arrivals.flatMap(({ heard }) =>
    heard.kind === 'step' && heard.step.node === 'S1' ? [heard.step] : [],
  );

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('EventSource', Stream);
  Stream.opened = [];
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('The connection to a real node', () => {
  it('requests the full state after an invalid step, and disconnects when that is invalid too', () => {
    const heard: number[] = [];
    let gone = 0;
    const listener = {
      onMet: () => undefined,
      onStep: ({ seq }: { readonly seq: number }) => heard.push(seq),
      onGone: () => gone++,
    };
    const connection = new Connection('S1', 'http://127.0.0.1:7001', listener, met);
    const [first] = Stream.opened;
    expect(first?.asked).toBe('?boot=S1-1&after=0');
    first?.tell(JSON.stringify(steps[0]));
    first?.tell('{"seq":2}');
    expect(first?.isClosed).toBe(true);
    const second = Stream.opened[1];
    expect(second?.asked).toBe('?boot=S1-1');
    second?.tell(JSON.stringify({ ...steps[3], input: { kind: 'snapshot' } }));
    second?.tell(JSON.stringify(steps[4]));
    expect(heard).toEqual([1, 4, 5]);
    expect(gone).toBe(0);
    second?.tell('nonsense');
    Stream.opened[2]?.tell('nonsense');
    expect([gone, Stream.opened.length]).toEqual([1, 3]);
    connection.close();
  });
});
