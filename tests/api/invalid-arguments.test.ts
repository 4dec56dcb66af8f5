import { describe, expect, it } from 'vitest';
import { judge } from '../../src/api/judge.js';
import { createNode } from '../../src/api/raft.js';
import { createWorld } from '../../src/api/simulation.js';

/*
 * Programs in plain JavaScript can pass anything to the package's modules. Each wrong argument gets a sentence that names
 * it, not an error from inside the engine.
 */

const time = { now: 0, electionTimeout: 200 };
const node = createNode({ id: 'S1', peers: ['S2', 'S3'] }, time);
const world = createWorld({ seed: 1 });
const [send] = node.step({ kind: 'timeout' }, { ...time, now: 200 }).sends;

const step = (...args: Parameters<typeof node.step>) => node.step(...args);
const restart = (...args: Parameters<typeof node.restart>) => node.restart(...args);
const advance = (...args: Parameters<typeof world.advance>) => world.advance(...args);
const dispatch = (...args: Parameters<typeof world.dispatch>) => world.dispatch(...args);

const INVALID_CALLS: readonly [
  call: (...args: never[]) => unknown,
  given: unknown[],
  named: string,
][] = [
  [createNode, [], 'options'],
  [createNode, [{ id: 'S1' }, time], 'options.peers'],
  [createNode, [{ id: 'S1', peers: 'S2' }, time], 'options.peers'],
  [createNode, [{ id: 'S1', peers: ['S1', 'S2'] }, time], 'options.peers'],
  [createNode, [{ id: 'S1', peers: [], log: ['SET x = 1'] }, time], 'options.log[0]'],
  [createNode, [{ id: 'S1', peers: [], logs: [] }, time], 'options.logs'],
  [createNode, [{ id: 'S1', peers: [] }], 'time'],
  [createNode, [{ id: 'S1', peers: [] }, { now: 0 }], 'time.electionTimeout'],
  [step, [], 'input'],
  [step, [{ kind: 'timeot' }, time], 'input.kind'],
  [step, [{ kind: 'timeout' }], 'time'],
  [step, [{ kind: 'command' }, time], 'input.command'],
  [step, [{ kind: 'request', path: '/vote', body: {} }, time], 'input.path'],
  [step, [{ kind: 'request', path: '/request_vote' }, time], 'input.body'],
  [step, [{ kind: 'reply', body: {} }, time], 'input.send'],
  [step, [{ kind: 'reply', send, body: { term: 1 } }, time], 'input.body.voteGranted'],
  [restart, [], 'time'],
  [createWorld, [], 'options'],
  [createWorld, [{}], 'options.seed'],
  [createWorld, [{ seed: 1, nodes: 12 }], 'options.nodes'],
  [createWorld, [{ seed: 1, settings: { latency: 5 } }], 'options.settings.latency'],
  [createWorld, [{ seed: 1, settings: { electionTimeouts: 5 } }], 'options.settings'],
  [createWorld, [{ seed: 1, capabilities: ['prevote'] }], 'options.capabilities[0]'],
  [createWorld, [{ seed: 1, members: ['S4'] }], 'options.members'],
  [advance, [], 'ms'],
  [dispatch, [], 'command'],
  [dispatch, [{ do: 'kill', node: 'S9' }], 'command.node'],
  [advance, [-1], 'ms'],
  [judge, [], 'judge'],
  [judge, [''], 'trace'],
  [judge, [[]], 'judge'],
  [judge, [['a line']], 'trace[0]'],
];

describe('The package’s modules', () => {
  it.each(INVALID_CALLS)(
    '%o throws an error that names the invalid field of %j',
    (call, args, fieldPath) => {
      let message = '';
      try {
        call(...(args as never[]));
      } catch (error) {
        message = (error as TypeError).message;
      }
      expect(message.slice(0, fieldPath.length)).toBe(fieldPath);
      expect(message).toMatch(/needed here|empty|own peer|unknown name|takes the text/);
    },
  );
});
