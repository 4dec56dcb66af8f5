/* Checks the drawn state machines, and the reasons about them, against a replay of each server's applied entries. */
import { createElement } from 'react';
import { beforeAll, describe, expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { toggleNodeView } from '../../src/app/features/panels/server-knowledge/toggle-node-view.js';
import { LogsWithValues } from '../../src/app/features/panels/values/logs-with-values.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import type { RaftServer } from '../../src/core/server/raft-server.js';
import type { World } from '../../src/core/simulation/world.js';
import { enStateMachine } from '../../src/i18n/en/state-machine.js';
import { en } from '../../src/i18n/en/words.js';
import { loadLanguage } from '../../src/i18n/languages.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { renderWithRoom } from '../support/render-with-room.js';
import { runCount } from '../support/sample-size.js';
import { SEED } from '../support/seed.js';
import { createRandom } from './runs.js';

beforeAll(() => loadLanguage('en'));

const worldOf = (page: Raftarium): World => page.playhead().moment.world;

/** Executes a log's first entries. The runs here have neither snapshots nor sessions. */
function replay({ node }: RaftServer, upTo = node.lastApplied): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  for (let index = 1; index <= upTo; index++) {
    const [verb, key = '', ...rest] = node.log.at(index).command.split(' ');
    if (verb === 'SET') values.set(key, rest[1]!);
    if (verb === 'ADD') values.set(key, `${Number(values.get(key) ?? 0) + Number(rest[0])}`);
    if (verb === 'DEL') values.delete(key);
  }
  return values;
}

/** Returns, for each server, the values as they are drawn and as screen readers get them. */
function readPicture(page: Raftarium) {
  const picture = createElement(LogsWithValues, { isTab: true });
  const html = renderWithRoom(page, picture, { width: 1400, height: 400 });
  return html
    .split('<li class="machine-row')
    .slice(1)
    .map((row) => ({
      lastApplied: /class="last-applied"[^>]*>(.*?)</.exec(row)?.[1],
      values: [
        ...row.matchAll(/class="machine-value([^"]*)".*?title="(.*?)".*?>(.*?)<\/span>/g),
      ].map(([, classes = '', label = '', drawn = '']) => ({
        label,
        text: drawn.replaceAll(/<\/?text-run>/g, '').replaceAll(/<s>.*?<\/s>→|<b>.*?<\/b>/g, ''),
        struck: /<s>(.*?)<\/s>/.exec(drawn)?.[1],
        isChanged: classes.includes('changed'),
        hasSign: drawn.includes('≠'),
      })),
    }));
}

/** Checks the picture and the reason after a step that began in `before`. */
function checkStep(page: Raftarium, before: World): void {
  const { servers } = worldOf(page);
  const leaders = servers.filter(({ status, node }) => status === 'up' && node.leadership);
  const picture = readPicture(page);
  expect(picture).toHaveLength(servers.length);
  for (const [i, server] of servers.entries()) {
    const { values, lastApplied } = picture[i]!;
    if (server.status === 'down') {
      expect(values).toEqual([]);
      continue;
    }
    expect(lastApplied).toBe(`${server.node.lastApplied}`);
    const now = replay(server);
    const old = replay(
      server,
      Math.min(server.node.lastApplied, before.servers[i]!.node.lastApplied),
    );
    const expected = ['x', 'y', 'z'].flatMap((key) => {
      const [value, was] = [now.get(key), old.get(key)];
      const rivals = leaders.includes(server)
        ? leaders.filter((other) => replay(other).get(key) !== value).map(({ id }) => id)
        : [];
      const isChanged = value !== was;
      if (value === undefined && !isChanged && rivals.length === 0) return [];
      const text = value === undefined ? enStateMachine.absent(key) : `${key} = ${value}`;
      const label = [
        text,
        isChanged && (was === undefined ? enStateMachine.added : enStateMachine.changedFrom(was)),
        rivals.length > 0 && enStateMachine.differsFrom(rivals),
      ]
        .filter(Boolean)
        .join('; ');
      const struck = isChanged && value !== undefined && rivals.length === 0 ? was : undefined;
      return [{ label, text, struck, isChanged, hasSign: rivals.length > 0 }];
    });
    expect(values).toEqual(expected);
  }
  checkReason(reasonOf(page), before, worldOf(page));
}

const reasonOf = (page: Raftarium): string => currentHeadline(page.store.getState(), en).why ?? '';

function checkReason(reason: string, before: World, after: World): void {
  const [, key = '', value] = /(?:where|so) (\w) is now (\w+)\./.exec(reason) ?? [];
  if (value === undefined) return;
  const [, first, last = first] = /entr(?:y|ies) (\d+)(?: (?:and|to) (\d+))?/.exec(reason) ?? [];
  const named = reason.match(/S\d/g) ?? [];
  expect(named).not.toEqual([]);
  for (const id of named) {
    const [was, is] = [before, after].map(({ servers }) => servers.find((one) => one.id === id)!);
    expect([was!.node.lastApplied + 1, is!.node.lastApplied]).toEqual([first, last].map(Number));
    expect(replay(is!).get(key)).toBe(value);
    expect(replay(was!).get(key)).not.toBe(value);
  }
}

function openValues(seed: number, nodes: number): Raftarium {
  const page = createRaftarium(
    { seed, nodes },
    { ...returningVisitorPreferences, stepSize: 'round' },
  );
  page.showLogView('values');
  page.dispatch({ do: 'time-out', node: 'S1' });
  page.seekBy(120);
  return page;
}

const request = (page: Raftarium, command: string): void =>
  page.dispatch({ do: 'request', to: 'leader', command });

/** Checks some steps, and returns their reasons. */
const checkSteps = (page: Raftarium, count: number): readonly string[] =>
  Array.from({ length: count }, () => {
    const before = worldOf(page);
    page.stepOver(1);
    if (worldOf(page).events > before.events) checkStep(page, before);
    return reasonOf(page);
  });

describe('Values', () => {
  it('marks the value that each server changes, and names it when followers apply', () => {
    const page = openValues(1, 3);
    request(page, 'SET x = 1');
    page.seekBy(200);
    request(page, 'ADD x 4');
    expect(checkSteps(page, 4).join(' ')).toContain('their state machines, where x is now 5.');
  });

  it('names the value when followers store one entry and apply another', () => {
    const page = openValues(1, 3);
    request(page, 'SET x = 1');
    checkSteps(page, 2);
    request(page, 'SET y = 2');
    expect(checkSteps(page, 3).join(' ')).toContain('it, so x is now 1.');
  });

  it('marks the values in which two leaders differ', { tags: 'slow' }, () => {
    const page = openValues(1, 3);
    request(page, 'SET x = 1');
    page.seekBy(200);
    page.dispatch({ do: 'partition', groups: [['S1']] });
    page.seekBy(1000);
    request(page, 'SET x = 2');
    checkSteps(page, 4);
    expect(readPicture(page).filter(({ values }) => values[0]?.hasSign)).toHaveLength(2);
  });

  it(
    'marks what each server has just applied of automatic requests, while it plays',
    { tags: 'slow' },
    () => {
      const page = openValues(1, 3);
      page.dispatch({ do: 'stream', to: 'leader', every: 200 });
      page.play();
      const appliedAt = [0, 0, 0];
      const marked = new Set<string>();
      for (let frame = 1; worldOf(page).time < 800; frame++) {
        const before = worldOf(page);
        page.tick(200, 200 * frame);
        const { servers, time } = worldOf(page);
        for (const [i, { values }] of readPicture(page).entries()) {
          const server = servers[i]!;
          const { lastApplied } = server.node;
          const hasApplied = lastApplied > before.servers[i]!.node.lastApplied;
          if (hasApplied) appliedAt[i] = time;
          expect(hasApplied && !values[0]?.isChanged).toBe(false);
          if (!values[0]?.isChanged) continue;
          expect(time - appliedAt[i]!).toBeLessThanOrEqual(40);
          expect(values[0].label).toBe(`x = ${replay(server).get('x')}; just written`);
          marked.add(`${server.id} ${values[0].text}`);
        }
      }
      expect([...marked]).toEqual(expect.arrayContaining(['S1 x = 2', 'S2 x = 2', 'S3 x = 2']));
    },
  );

  it('shows only its own values in one server’s view', () => {
    const page = openValues(1, 3);
    request(page, 'SET x = 1');
    page.seekBy(200);
    toggleNodeView(page, 'S2');
    expect(
      readPicture(page).map(({ lastApplied, values }) => [lastApplied, values.length]),
    ).toEqual([
      ['?', 0],
      ['1', 1],
      ['?', 0],
    ]);
  });

  it.each(Array.from({ length: runCount(6, 60) }, (_, i) => SEED * 1000 + i))(
    'follows the applied entries at every step with seed %i',
    { tags: 'slow' },
    (seed) => {
      const { pick, chance, integerBelow } = createRandom(seed);
      const page = openValues(seed, pick([3, 5]));
      for (let turn = 0; turn < 20; turn++) {
        const [key, node] = [pick(['x', 'y', 'z']), pick(worldOf(page).servers)];
        const value = integerBelow(3);
        request(
          page,
          pick([`SET ${key} = ${value}`, `ADD ${key} ${value}`, `DEL ${key}`, `GET ${key}`]),
        );
        if (chance(0.15) || node.status === 'down')
          page.dispatch({ do: node.status === 'down' ? 'restart' : 'kill', node: node.id });
        if (chance(0.1)) page.dispatch({ do: 'partition', groups: [[node.id]] });
        else if (chance(0.3)) page.dispatch({ do: 'heal-all' });
        checkSteps(page, 1 + integerBelow(5));
      }
      expect(worldOf(page).servers.some(({ node }) => node.log.length > 0)).toBe(true);
    },
  );
});
