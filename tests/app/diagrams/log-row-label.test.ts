import { expect, it } from 'vitest';
import { logRowLabel } from '../../../src/app/diagrams/log/log-row-label.js';
import { openLessonStep } from '../../../src/app/features/course/lesson/lesson-runner.js';
import { openLessonByName } from '../../../src/app/features/course/lesson/resume-lesson.js';
import { Log, type Snapshot } from '../../../src/core/raft/log.js';
import { roleOrStatusOf, type RaftServer } from '../../../src/core/server/raft-server.js';
import { en } from '../../../src/i18n/en/words.js';
import { loadLanguage } from '../../../src/i18n/languages.js';
import { zh } from '../../../src/i18n/zh/words.js';
import { scenarioAt } from '../../support/opened-scenario.js';
import { renderReplication } from '../../support/rendered-replication.js';

const follower = scenarioAt('replication')
  .store.getState()
  .moment.world.servers.find((server) => roleOrStatusOf(server) === 'follower')!;

function serverWith(terms: readonly number[], snapshot: Snapshot | null = null): RaftServer {
  const entries = terms.map((term) => ({ term, command: 'SET x = 1' }));
  return { ...follower, id: 'S4', node: { ...follower.node, log: Log.of(entries, snapshot) } };
}

it.each([
  [[], 'no entries', '没有条目'],
  [[2], '1 entry; entry 1 from term 2', '1 个条目；条目 1 来自任期 2'],
  [
    [1, 3, 3],
    '3 entries; entry 1 from term 1, entries 2 to 3 from term 3',
    '3 个条目；条目 1 来自任期 1，条目 2 到 3 来自任期 3',
  ],
  [[-1, -1], '2 entries; entries 1 to 2 from an unknown term', '2 个条目；条目 1 到 2 的任期未知'],
])('names the terms of the log %j in both languages', (terms, english, chinese) => {
  expect(logRowLabel(serverWith(terms), false, en)).toBe(`S4, Follower: ${english}`);
  expect(logRowLabel(serverWith(terms), true, zh)).toBe(`S4，跟随者，被隔离：${chinese}`);
});

it('names only the four newest terms of a long log', () => {
  const terms = Array.from({ length: 1000 }, (_, i) => 1 + Math.floor(i / 100));
  expect(logRowLabel(serverWith(terms), false, en).match(/\d+ to \d+ from term \d+/g)).toEqual([
    '601 to 700 from term 7',
    '701 to 800 from term 8',
    '801 to 900 from term 9',
    '901 to 1000 from term 10',
  ]);
});

it('leaves out the entries that a snapshot has replaced', () => {
  const snapshot = { lastIncludedIndex: 5, lastIncludedTerm: 2, lastConfig: null, data: null };
  expect(logRowLabel(serverWith([2, 2], snapshot), false, en)).toBe(
    'S4, Follower: 2 entries; entries 6 to 7 from term 2',
  );
});

it('gives the rows the terms that decide who accepts the check in the lesson on five logs', async () => {
  await loadLanguage('en');
  const page = scenarioAt('replication');
  await openLessonByName(page, 'five-logs');
  openLessonStep(page, page.store.getState().runDescription!, 1);
  const html = renderReplication(page);
  expect(html).toContain('aria-label="S1, Follower: 4 entries; entries 1 to 4 from term 1"');
  expect(html).toMatch(/aria-label="S2, Leader[^"]*entry 3 from term 4"/);
});
