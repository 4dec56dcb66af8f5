import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { Cluster } from '../../src/node/http/cluster.js';
import { enOperations } from '../../src/i18n/en/operations.js';
import {
  clientOf,
  elect,
  ownPlaces,
  PATIENT,
  buildCli,
  startCluster,
} from '../support/real-processes.js';
import { ANY, like } from '../support/like.js';
import { caption, words } from '../support/words.js';
import { named } from './support/names.js';
import { passesAxe } from './support/axe.js';
import { expect, test as base } from './support/test.js';

const NODES = ['S1', 'S2', 'S3'] as const;

/** A real cluster of three nodes for each test. The browser may report that a process is gone. */
const test = base.extend<{ faults: boolean; real: Cluster; quietConsole: void }>({
  faults: [true, { option: true }],
  real: async ({ baseURL, faults }, provide) => {
    const cors = ['--cors', baseURL ?? ''];
    const cluster = await startCluster(3, [
      ...PATIENT,
      ...cors,
      ...(faults ? ['--allow-faults'] : []),
    ]);
    try {
      await provide(cluster);
    } finally {
      await cluster.endAll();
    }
  },
  // The browser reports an error when a process has gone. All other errors fail the test.
  quietConsole: async ({ page }, provide) => {
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.message));
    page.on('console', (message) => {
      if (message.type() === 'error' && !/net::ERR_|Failed to load resource/.test(message.text()))
        errors.push(message.text());
    });
    await provide();
    expect(errors, 'errors in the console').toEqual([]);
  },
});

const addressesOf = ({ places }: Cluster) => places.map(({ url }) => url).join(',');

/** Opens the page with the link that attaches it. */
async function attach(page: Page, cluster: Cluster): Promise<void> {
  await page.goto(`/#attach=${addressesOf(cluster)}`);
  await expect(live(page)).toHaveAttribute('aria-pressed', 'true');
}

const live = (page: Page) => page.getByRole('button', { name: words.live.bar.live, exact: true });

/** The name of the leader, once there is one. */
async function leaderOn(page: Page): Promise<string> {
  const leader = page.getByRole('button', { name: like(named(ANY, 'leader', ANY)) });
  await expect(leader).toHaveCount(1);
  return (await leader.getAttribute('data-node')) ?? '';
}

test.describe('The page attached to a real cluster', () => {
  test('shows the leader and a committed request, rejects requests while it shows the past, and goes live again', async ({
    app,
    page,
    real,
  }) => {
    await attach(page, real);
    await expect(page.getByText(words.live.bar.attached)).toBeVisible();
    const leader = await leaderOn(page);
    await app.sendCommand('SET x = 5');
    await expect(app.clients).toContainText(`SET x = 5: ${words.clients.done}`);
    for (const id of NODES) {
      await expect(app.entries(id)).toHaveCount(1);
      await expect(app.entries(id)).toHaveAccessibleName(
        like(
          words.page.log.cellOf(
            ANY,
            words.page.log.cell(1, 'SET x = 5', ANY, words.page.log.states.committed),
          ),
        ),
      );
    }
    await page.keyboard.press((NODES.find((id) => id !== leader) ?? '').slice(1));
    await app.sendCommand('GET x');
    await expect(app.clients.last()).toContainText(`GET x: ${words.clients.done}`);
    await app.openTab('events');
    await expect(
      app.feed.getByRole('button', { name: caption('passes-on', { command: 'get x' }) }),
    ).toHaveCount(1);
    await expect(app.log).toContainText(words.page.safety.hold(5));

    await page
      .getByRole('button', { name: words.page.transport.pause, exact: true })
      .first()
      .focus();
    // The client can have its reply before the display, which is a little behind, shows the commit.
    await expect(async () => {
      await page.keyboard.press('Shift+C');
      await expect(app.headline).toContainText(caption('commits'), { timeout: 1000 });
    }).toPass();
    await expect(live(page)).toHaveAttribute('aria-pressed', 'false');
    const committed = await app.headline.innerText();
    await page.keyboard.press('ArrowLeft');
    await expect(app.headline).not.toHaveText(committed);
    await page.keyboard.press('ArrowRight');
    await expect(app.headline).toHaveText(committed);
    await page.keyboard.press('v');
    await expect(page.getByRole('region', { name: words.spaceTime.label })).toBeVisible();
    await page.keyboard.press('v');
    await expect(async () => {
      await app.sendCommand('SET x = 6');
      await expect(page.getByRole('alert')).toContainText(words.live.notices['in-the-past'], {
        timeout: 1000,
      });
    }).toPass();
    await live(page).click();
    await expect(live(page)).toHaveAttribute('aria-pressed', 'true');
    await page.getByRole('button', { name: words.live.notices.dismiss }).click();
    await expect(page.getByRole('alert')).toHaveCount(0);

    await app.speak('中文');
    await page.getByRole('button', { name: '暂停' }).first().click();
    await passesAxe(page, 'attached, in Chinese');
  });

  test('shows a node that is killed, restarted, paused and stopped', async ({
    app,
    page,
    real,
  }) => {
    await attach(page, real);
    const leader = await leaderOn(page);

    await test.step('A killed process is unreachable until it comes back', async () => {
      await app.sendCommand('SET x = 5');
      await expect(app.clients).toContainText(`SET x = 5: ${words.clients.done}`);
      await real.end(leader, 'SIGKILL');
      await expect(app.node(leader)).toHaveAccessibleName(like(named(ANY, 'unreachable', ANY)));
      await expect(app.cluster).toContainText(words.page.stage.lastSeen);
      const next = await leaderOn(page);
      expect(next).not.toBe(leader);
      await real.start(leader);
      await expect(app.node(leader)).toHaveAccessibleName(like(named(ANY, 'follower', ANY)));
      await app.openTab('events');
      await expect(app.feed.getByRole('button', { name: caption('seen-restarted') })).toHaveCount(
        1,
      );
      await app.sendCommand('SET y = 6');
      await expect(app.clients.last()).toContainText(`SET y = 6: ${words.clients.done}`);
      // It started with an empty log, and has all entries again.
      await expect(app.entries(leader)).toHaveCount(2);
    });

    await test.step('Pause and Stop work, and actions that a real node cannot do are explained', async () => {
      // The former leader is now a follower.
      await app.select(leader);
      await app.panel.getByRole('button', { name: words.page.transport.pause }).click();
      await app.panel.getByRole('button', { name: words.live.actions.resume }).click();
      await page.keyboard.press('t');
      await expect(page.getByRole('alert')).toContainText(words.live.notices['only-simulated']);
      await app.panel.getByRole('button', { name: words.live.actions.stop }).click();
      await expect(app.node(leader)).toHaveAccessibleName(like(words.page.roles.unreachable));
      await page.keyboard.press('u');
      await expect(page.getByRole('alert')).toContainText(words.live.notices['no-restart'](leader));
    });

    await test.step('After a reload, the dead node is shown as never seen', async () => {
      await real.end(leader, 'SIGKILL');
      await page.reload();
      await leaderOn(page);
      await expect(app.node(leader)).toHaveAccessibleName(named(leader, 'unreachable'));
      // There may be no room for it beside the panel.
      await page.keyboard.press('i');
      await expect(app.cluster).toContainText(words.page.stage.neverSeen);
    });
  });
});

test('The page shows a snapshot, a new member, a leadership transfer and a read in a real cluster', async ({
  app,
  page,
  baseURL,
}) => {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-test-'));
  const places = (await ownPlaces(4)).map((place, i) => ({ ...place, joins: i >= 2 }));
  const capabilities = '--capabilities=snapshots,joint-consensus,transfer,read-index';
  const options = [capabilities, '--election=60000-60000', `--cors=${baseURL}`];
  const real = new Cluster(await buildCli(), places, options, folder);
  const first = clientOf(real.urlOf('S1'));
  const press = (name: string) => app.panel.getByRole('button', { name }).click();
  try {
    await Promise.all(NODES.map((id) => real.start(id)));
    await elect(first);
    await first.post('/request', { command: 'SET x = 5' });
    await page.goto(`/#attach=${first.url},${real.urlOf('S4')}`);
    await expect(live(page)).toBeVisible();
    await app.select('S1');
    await press(enOperations.snapshot('S1'));
    await expect.poll(first.state).toMatchObject({ lastIncludedIndex: 2 });
    await expect(app.node('S3')).toHaveCount(0);
    await first.post('/members', { voters: NODES, addresses: { S3: real.urlOf('S3') } });
    await expect(app.node('S3')).toHaveAccessibleName(like(named(ANY, 'follower', ANY)));
    await app.select('S3');
    await press(enOperations.handOver('S3'));
    await expect(app.node('S3')).toHaveAccessibleName(like(named(ANY, 'leader', ANY)));
    await app.sendCommand('GET x');
    await expect(app.clients.last()).toContainText(`GET x: ${words.clients.done}`);
    // Two configurations and the new leader's no-op, but no entry for the read.
    expect(await first.state()).toMatchObject({ lastLogIndex: 5 });
    // Only the link names this one.
    await real.start('S4');
    await expect(app.node('S4')).toBeVisible();
  } finally {
    await real.endAll();
    rmSync(folder, { recursive: true });
  }
});

test.describe('Without --allow-faults', () => {
  test.use({ faults: false });

  test('the page attaches to a typed address, disables the fault controls, and detaches', async ({
    app,
    page,
    real,
  }) => {
    await app.openQuietRun(7);
    await app.stepUntilLeader();
    const sentence = await app.headline.innerText();
    const time = await app.time();

    await test.step('The dialog explains each bad address, and attaches to a good one', async () => {
      await page.getByRole('button', { name: words.page.share.title }).click();
      await page.getByRole('button', { name: words.live.dialog.more }).click();
      const dialog = page.getByRole('dialog', { name: words.live.dialog.title });
      const addresses = dialog.getByRole('textbox', { name: words.live.dialog.label });
      const button = dialog.getByRole('button', { name: words.live.dialog.attach });
      const mute = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
      await once(mute, 'listening');
      for (const [text, complaint] of [
        ['', words.live.problems['no-address']],
        ['nonsense', words.live.problems['bad-address']('nonsense')],
        [
          `127.0.0.1:${(mute.address() as AddressInfo).port}`,
          like(words.live.problems['nobody-answers'](ANY)),
        ],
        [page.url().replace(/[?#].*$/, ''), like(words.live.problems['no-node'](ANY))],
      ] as const) {
        await addresses.fill(text);
        await button.click();
        await expect(dialog.getByRole('status')).toContainText(complaint);
      }
      mute.close();
      await passesAxe(page, 'attached');
      await expect(app.headline).toHaveText(sentence);
      await addresses.fill(new URL(real.places[0]?.url ?? '').host);
      await button.click();
      await expect(dialog).toHaveCount(0);
      await leaderOn(page);
      expect(page.url()).toContain('#attach=');
    });

    await test.step('The fault controls say why they do nothing', async () => {
      await app.select('S1');
      const stop = app.panel.getByRole('button', { name: words.live.actions.stop });
      await expect(stop).toBeDisabled();
      await expect(stop).toHaveAttribute('title', words.live.actions.noFaults);
      await page.keyboard.press('k');
      await expect(page.getByRole('alert')).toContainText(words.live.notices['no-faults']('S1'));
    });

    await test.step('Detaching returns to the run as it was', async () => {
      await page.getByRole('button', { name: words.live.bar.detach }).click();
      expect(await app.seed()).toBe(7);
      await expect(app.headline).toHaveText(sentence);
      expect(await app.time()).toBe(time);
      expect(page.url()).not.toContain('#');
    });
  });
});
