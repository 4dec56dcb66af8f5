import { array, assert, constantFrom, jsonValue, nat, oneof, property, tuple } from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatFactTitle } from '../../../src/i18n/format-headlines.js';
import { factPriority } from '../../../src/core/history/fact-priority.js';
import {
  parseClientReplyBody,
  parseLiveNodeInfo,
  parseStepEvent,
} from '../../../src/external/live/parse-node-responses.js';
import { roleOf } from '../../../src/core/raft/node.js';
import type { NodeStepEvent } from '../../../src/core/server/node-step-event.js';
import { findLeader, type World } from '../../../src/core/simulation/world.js';
import { displayedTimerOf } from '../../../src/app/diagrams/stage/timer-display.js';
import { languages } from '../../support/languages.js';
import { SimulatedProcesses } from '../../support/simulated-processes.js';
import { liveMoments, playLiveRun } from '../../support/live-runs.js';

const NODE_INFO = {
  id: 'S1',
  role: 'leader',
  currentTerm: 2,
  votedFor: 'S1',
  log: [],
  peers: { S2: 'http://127.0.0.1:7002' },
  heartbeatInterval: 100,
  electionTimeout: [150, 300],
  boot: '0cc479',
  seq: 128,
  now: 1_795_501_157_104.688,
  paused: false,
  cut: [],
  allowsFaults: true,
};

const { arrivals } = new SimulatedProcesses({ seed: 1 })
  .advanceUntil((world) => findLeader(world) !== null)
  .apply({ do: 'request', to: 'S1', command: 'SET x = 1' })
  .advanceBy(300)
  .apply({ do: 'kill', node: 'S1' })
  .advanceBy(700);
const steps = arrivals.flatMap(({ heard }) => (heard.kind === 'step' ? [heard.step] : []));

describe('The reply to GET /state', () => {
  it('is accepted when it has all required fields', () => {
    expect(parseLiveNodeInfo(NODE_INFO)).toMatchObject({ id: 'S1', allowsFaults: true });
  });

  it.each([
    ['nothing', null],
    ['a text', 'S1'],
    ['a list', [NODE_INFO]],
    ['another program', { status: 'ok' }],
    ['no name', { ...NODE_INFO, id: 7 }],
    ['a clock that is no number', { ...NODE_INFO, now: '12' }],
    ['one election timeout', { ...NODE_INFO, electionTimeout: [150] }],
    ['peers that are no addresses', { ...NODE_INFO, peers: { S2: 7002 } }],
  ])('is rejected when it contains %s', (_, value) => {
    expect(parseLiveNodeInfo(value)).toBeNull();
  });
});

/** Leaves out timers when a step is written as JSON. */
const withoutTimers = (key: string, value: unknown) =>
  /^(?:election|heartbeat|retry)Timer$/.test(key) ? null : value;

const rolesIn = ({ servers }: World) => servers.map(({ node }) => roleOf(node));

describe('A reported step', () => {
  it('is parsed unchanged', () => {
    expect(steps.length).toBeGreaterThan(40);
    for (const step of steps) expect(parseStepEvent(JSON.stringify(step))).toEqual(step);
  });

  it('is rejected when it is malformed or inconsistent', () => {
    const [step] = steps;
    expect(step).toBeDefined();
    const wrong = [
      '',
      'null',
      '[]',
      '{',
      JSON.stringify({ ...step, at: 'now' }),
      JSON.stringify({ ...step, input: { kind: 'miracle' } }),
      JSON.stringify({ ...step, input: { kind: '__proto__' } }),
      JSON.stringify({
        ...step,
        input: { kind: 'request', exchange: 'a', from: 'S2', path: '/x' },
      }),
      JSON.stringify({
        ...step,
        sends: [{ exchange: 'a', to: 'S2', path: '__proto__', body: {} }],
      }),
      JSON.stringify({ ...step, state: { ...step?.state, log: { length: 1, from: 1 } } }),
      // More entries are applied than committed, or committed than in the log.
      JSON.stringify({ ...step, state: { ...step?.state, lastApplied: 1e9 } }),
      JSON.stringify({ ...step, state: { ...step?.state, commitIndex: 1e9 } }),
    ];
    expect(wrong.filter((data) => parseStepEvent(data) !== null)).toEqual([]);
  });

  it('is accepted without timers', () => {
    const heard = arrivals.map((arrival) => {
      if (arrival.heard.kind === 'gone') return arrival;
      const step = parseStepEvent(JSON.stringify(arrival.heard.step, withoutTimers));
      return { ...arrival, heard: { kind: 'step', step: step as NodeStepEvent } as const };
    });
    const worlds = liveMoments(playLiveRun(heard)).map(({ world }) => world);
    const timed = liveMoments(playLiveRun(arrivals)).map(({ world }) => world);
    expect(worlds.map(rolesIn)).toEqual(timed.map(rolesIn));
    const nodes = worlds.flatMap(({ servers }) => servers.map(({ node }) => node));
    expect(new Set(nodes.map(roleOf)).size).toBe(3);
    expect(nodes.map(displayedTimerOf).filter((timer) => timer !== null)).toEqual([]);
  });

  it('drops only its facts of unknown kinds', () => {
    const [step] = steps.filter(({ facts }) => facts.length > 0);
    const facts = [...(step?.facts ?? []), { kind: 'sneezed', node: 'S1' }];
    const read = parseStepEvent(JSON.stringify({ ...step, facts }));
    expect(read?.facts).toEqual(step?.facts);
  });

  it('never makes the live run throw when it is randomly corrupted', { tags: 'slow' }, async () => {
    const places = array(nat({ max: 40 }), { minLength: 1, maxLength: 5 });
    const values = oneof(jsonValue(), constantFrom(-1, 1e9, 'S1', [], {}, null));
    await assert(
      property(array(tuple(nat(), places, values), { maxLength: 20 }), (damages) => {
        const all: unknown[] = steps.map((step) => JSON.parse(JSON.stringify(step)) as unknown);
        for (const [which, path, value] of damages) damage(all[which % all.length], path, value);
        const heard = all.flatMap((value, i) => {
          const step = parseStepEvent(JSON.stringify(value));
          const arrival = arrivals[i];
          return step === null || arrival === undefined
            ? []
            : [{ ...arrival, heard: { kind: 'step', step } as const }];
        });
        expect(playLiveRun(heard).tip.world.servers).toHaveLength(3);
      }),
      { numRuns: 60 },
    );
  });
});

describe('A reply to a client', () => {
  it.each([null, 'SET x = 1', [], {}, { index: '1' }, { error: 'not-leader', leader: {} }])(
    'is rejected when it is %j',
    (body) => {
      expect(parseClientReplyBody(body)).toBeNull();
    },
  );
});

describe('A reported fact', () => {
  const facts = steps.flatMap((step) => step.facts);

  it.each([...new Map(facts.map((fact) => [fact.kind, fact]))])(
    'is dropped when a field of %s is missing or has the wrong type',
    (_, fact) => {
      const fields = Object.keys(fact).filter((key) => key !== 'despite');
      const damaged = fields.flatMap((key) => [
        { ...fact, [key]: undefined },
        { ...fact, [key]: { a: 1 } },
      ]);
      const [step] = steps;
      const read = parseStepEvent(JSON.stringify({ ...step, facts: [...damaged, fact] }));
      expect(read?.facts).toEqual([fact]);
    },
  );

  it(
    'has a complete sentence in every language if it is accepted after random corruption',
    { tags: 'slow' },
    () => {
      const lines = steps.filter((step) => step.facts.length > 0);
      const values = [undefined, null, -1, 0.5, 1e300, 'S9', '__proto__', true, [], {}, [null]];
      const random = seeded(1);
      const pick = <T>(list: readonly T[]) => list[Math.floor(random() * list.length)] as T;
      let factCount = 0;
      for (let i = 0; i < 10_000; i++) {
        const line = JSON.parse(JSON.stringify(pick(lines))) as NodeStepEvent;
        const path = Array.from({ length: 1 + Math.floor(random() * 4) }, () => pick(POSITIONS));
        damage(random() < 0.5 ? line.facts : line, path, pick(values));
        for (const fact of parseStepEvent(JSON.stringify(line))?.facts ?? []) {
          expect(factPriority(fact)).toBeGreaterThanOrEqual(0);
          for (const { facts: sentences } of Object.values(languages)) {
            expect(formatFactTitle(sentences, fact)).not.toMatch(/undefined|object Object/);
          }
          factCount++;
        }
      }
      expect(factCount).toBeGreaterThan(5000);
    },
  );
});

const POSITIONS = Array.from({ length: 12 }, (_, i) => i);

/** Repeatable random numbers from 0 to 1 (Lehmer's generator). */
function seeded(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

/** Replaces a value at a nested position. */
function damage(value: unknown, [place = 0, ...rest]: readonly number[], by: unknown): void {
  if (typeof value !== 'object' || value === null) return;
  const keys = Object.keys(value);
  const key = keys[place % Math.max(1, keys.length)];
  if (key === undefined) return;
  if (rest.length === 0) Reflect.set(value, key, by);
  else damage(Reflect.get(value, key), rest, by);
}
