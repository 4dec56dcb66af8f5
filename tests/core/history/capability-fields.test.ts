import { expect, it } from 'vitest';
import { RUN_FILE_VERSION } from '../../../src/core/history/run-file-json.js';
import { parseScenario } from '../../../src/formats/run-file.js';

const read = (rest: object) => parseScenario({ raftarium: RUN_FILE_VERSION, seed: 1, ...rest });
const withCommand = (command: object) => ({ agenda: [{ at: 0, ...command }] });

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
