import { expect, it } from 'vitest';
import { RUN_FILE_DEFAULTS } from '../../src/core/history/run-validators.js';
import type { RaftServer } from '../../src/core/server/raft-server.js';
import { decodeRunLink, encodeRunLink } from '../../src/formats/run-link.js';
import { openRunDocument } from '../../src/app/store/runs/run-document.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import released from './released-links.json';

/** Links that people have, each with the state that its release showed. They open the same in every later release. */
const links = Object.entries(released);

const summarizeServer = ({ id, status, node }: RaftServer) => ({
  id,
  up: status,
  role: node.leadership !== null ? 'leader' : node.candidacy !== null ? 'candidate' : 'follower',
  term: node.currentTerm,
  commit: node.commitIndex,
  log: [...node.log].map(({ term, command }) => `${term}:${command}`),
});

it.each(links)(
  'the released link "%s" opens the state that it showed',
  { tags: 'slow' },
  async (_, link) => {
    const read = await decodeRunLink(link.link.replace('#run=', ''));
    if (!read.ok) throw new Error(JSON.stringify(read.problems));
    const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    expect(openRunDocument(raftarium, read.value)).toEqual([]);
    const { time, events, servers } = raftarium.playhead().moment.world;
    const values = 'values' in link.must ? servers.map(({ machine }) => machine) : undefined;
    expect({ time, events, servers: servers.map(summarizeServer), values }).toEqual(link.must);
    expect(raftarium.store.getState().loadNotes).toBeNull();
  },
);

it('a link with a 40-character command opens, although its normalized form is longer', async () => {
  const command = `SET key=${'v'.repeat(32)}`;
  const timed = { at: 500, command: { do: 'request', to: 'leader', command } } as const;
  const link = await encodeRunLink({
    run: { origin: { seed: 1, agenda: [timed] }, branches: [RUN_FILE_DEFAULTS.branch] },
    view: RUN_FILE_DEFAULTS.view,
  });
  const read = await decodeRunLink(link ?? '');
  expect(read.ok && read.value.run.origin.agenda).toEqual([timed]);
});

it('a link from a release that sent more messages keeps the times of its actions', async () => {
  const text =
    'izbUMTbUySvNyYEQ0dEWpkBCqUhJx9BSx9TAQEcp2DVEIVHBVsFQKVYHIqFjDBFNAooaYYgmA0WNwaLZSjrGJjrGQEOMYoFAB2S2oYmBGZJ9hrGxAA';
  const read = await decodeRunLink(text);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  expect(openRunDocument(raftarium, read.value)).toEqual([]);
  const log = ['1:SET a = 1', '1:SET b = 2', '1:SET c = 3'];
  expect(raftarium.branch().actions.map(({ timed }) => timed.at)).toEqual([500, 503, 506, 806]);
  expect(raftarium.playhead().moment.world.time).toBe(1357);
  expect(raftarium.playhead().moment.world.servers.map(summarizeServer)).toEqual([
    { id: 'S1', up: 'up', role: 'leader', term: 2, commit: 3, log },
    { id: 'S2', up: 'down', role: 'follower', term: 1, commit: 0, log },
    { id: 'S3', up: 'up', role: 'follower', term: 2, commit: 3, log },
  ]);
  // The run has fewer events than when it was saved, and the page says so.
  const { loadNotes } = raftarium.store.getState();
  expect(loadNotes).toEqual({
    ignored: [],
    disks: [],
    difference: { time: 806, events: 45, saved: 55 },
  });
});
