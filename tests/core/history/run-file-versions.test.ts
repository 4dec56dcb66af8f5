import { describe, expect, it } from 'vitest';
import { parseRunDocument, toRunFileJson } from '../../../src/core/history/run-file-json.js';

const read = (rest: object) => parseRunDocument({ raftarium: 2, seed: 1, ...rest });
const withCommand = (command: object) => ({ agenda: [{ at: 0, ...command }] });

it.each([
  [1, withCommand({ do: 'request', command: 'SET add = 1' })],
  [1, withCommand({ do: 'mistake', mistake: 'one-timer' })],
  [2, withCommand({ do: 'mistake', mistake: 'no-joint' })],
  [2, withCommand({ do: 'request', command: 'add x 1' })],
  [2, withCommand({ do: 'request', command: 'GET x', read: 'local' })],
  [2, withCommand({ do: 'request', command: 'GET x', client: 'C1', sequence: 1 })],
  [2, withCommand({ do: 'compact', node: 'S1' })],
  [2, withCommand({ do: 'reconfigure', voters: ['S1'] })],
  [2, withCommand({ do: 'configure', settings: { snapshotAfter: 0 } })],
  [2, withCommand({ do: 'cluster', nodes: 3, preset: 'figure-2', members: ['S1'] })],
  [3, withCommand({ do: 'send', from: 'S1', to: 'S2', upTo: 1 })],
  [2, { cluster: { members: ['S1'] } }],
  [2, { cluster: { capabilities: ['no-op'] } }],
  [2, { cluster: { settings: { snapshotAfter: 5 } } }],
  [2, { cluster: { disks: [{ log: [{ term: 1, command: 'ADD x 1' }] }] } }],
  [1, withCommand({ do: 'deliver', exchange: 1 })],
  [13, withCommand({ do: 'deliver', exchange: 1, usesSendOrder: true })],
  [1, { cluster: { settings: { entriesPerRequest: 100 } } }],
  [13, { cluster: { settings: { entriesPerRequest: 99 } } }],
  [13, withCommand({ do: 'configure', settings: { entriesPerRequest: 1 } })],
])('saves version %i for %j', (raftarium, rest) => {
  const result = read(rest);
  expect(result.ok && toRunFileJson(result.value.run, result.value.view)).toMatchObject({
    raftarium,
  });
});

it.each([
  ['cluster.members', { cluster: { members: [] } }],
  ['cluster.members', { cluster: { members: ['S1', 'S1'] } }],
  ['cluster.members', { cluster: { members: ['S4'] } }],
  ['cluster.capabilities', { cluster: { capabilities: ['joint-consensus', 'single-server'] } }],
  ['cluster.settings.snapshotAfter', { cluster: { settings: { snapshotAfter: 1.5 } } }],
  ['cluster.settings.entriesPerRequest', { cluster: { settings: { entriesPerRequest: 0 } } }],
  ['cluster.settings.entriesPerRequest', { cluster: { settings: { entriesPerRequest: 101 } } }],
  ['cluster.settings.entriesPerRequest', { cluster: { settings: { entriesPerRequest: 1.5 } } }],
  ['agenda[0].sequence', withCommand({ do: 'request', command: 'GET x', client: 'C1' })],
  ['agenda[0].client', withCommand({ do: 'request', command: 'GET x', sequence: 1 })],
  ['agenda[0].client', withCommand({ do: 'request', command: 'GET x', client: ' ', sequence: 1 })],
  ['agenda[0].voters[0]', withCommand({ do: 'reconfigure', voters: ['S4'] })],
])('names %s as the problem in %j', (path, rest) => {
  expect(read(rest)).toMatchObject({ ok: false, problems: [{ path }] });
});

const open = (raftarium: number, agenda: object[]) => {
  const result = parseRunDocument({ raftarium, seed: 1, agenda });
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  const { run, view } = result.value;
  return {
    commands: run.origin.agenda?.map(({ command }) => command),
    saved: toRunFileJson(run, view),
  };
};

describe.each(['time-out', 'beat'])('the command %s', (name) => {
  const timer = { at: 0, do: name, node: 'S1' };

  it.each([1, 2, 3, 4, 5])(
    'keeps the clock in version %i, and is saved for the first release',
    (version) => {
      expect(open(version, [timer])).toEqual({
        commands: [{ do: name, node: 'S1', keepsClock: true }],
        saved: { raftarium: 1, seed: 1, agenda: [timer] },
      });
    },
  );

  it('needs version 6 if it skips the clock, and then marks the timers that do not', () => {
    const agenda = [{ ...timer, keepsClock: true }, timer];
    expect(open(6, agenda).saved).toEqual({ raftarium: 6, seed: 1, agenda });
  });
});
