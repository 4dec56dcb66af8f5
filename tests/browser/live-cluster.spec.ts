import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { LocalCluster } from '../../src/node/http/local-cluster.js';
import { enStateMachine } from '../../src/i18n/en/state-machine.js';
import {
  createNodeClient,
  electLeader,
  reserveEndpoints,
  SLOW_ELECTION_ARGS,
  buildCli,
  startCluster,
} from '../support/real-processes.js';
import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { factPattern, words } from '../support/words.js';
import { nodeName } from './support/accessible-names.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test as base } from './support/fixtures.js';
import { storyPattern } from './support/story-pattern.js';

const NODES = ['S1', 'S2', 'S3'] as const;

/** A real cluster of three nodes for each test. Its first leader stays on a busy machine, unless `reelects` is set. */
const test = base.extend<{ faults: boolean; reelects: boolean; real: LocalCluster }>({
  faults: [true, { option: true }],
  reelects: [false, { option: true }],
  real: async ({ baseURL, faults, reelects }, provide) => {
    const cors = ['--cors', baseURL ?? ''];
    const cluster = await startCluster(3, [
      ...(reelects ? SLOW_ELECTION_ARGS : ['--election=60000-60000']),
      ...cors,
      ...(faults ? ['--allow-faults'] : []),
    ]);
    try {
      await provide(cluster);
    } finally {
      await cluster.stopAll();
    }
  },
});

// The browser reports an error when a process has gone.
test.use({ expectedErrors: /^no answer from|^Failed to load resource|net::ERR_/ });

const addressesOf = ({ endpoints }: LocalCluster) => endpoints.map(({ url }) => url).join(',');

/** Opens the page with the link that attaches it. */
async function attach(page: Page, cluster: LocalCluster): Promise<void> {
  await page.goto(`/#attach=${addressesOf(cluster)}`);
  await expect(liveButton(page)).toHaveAttribute('aria-pressed', 'true');
}

const liveButton = (page: Page) =>
  page.getByRole('button', { name: words.attached.bar.live, exact: true });

/** The name of the leader, once there is one. */
async function waitForLeader(page: Page): Promise<string> {
  const leader = page.getByRole('button', {
    name: textPattern(nodeName(ANY_VALUE, 'leader', ANY_VALUE)),
  });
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
    await expect(app.modeName).toContainText(words.page.modes.live);
    const leader = await waitForLeader(page);
    await app.sendCommand('SET x = 5');
    await expect(app.clients).toContainText(`SET x = 5: ${words.clients.done}`);
    for (const id of NODES) {
      await expect(app.entries(id)).toHaveCount(1);
      await expect(app.entries(id)).toHaveAccessibleName(
        textPattern(
          words.page.log.cellOf(
            ANY_VALUE,
            words.page.log.cell(1, 'SET x = 5', ANY_VALUE, words.page.log.states.committed),
          ),
        ),
      );
    }
    const follower = NODES.find((id) => id !== leader) ?? '';
    await app.sendCommandTo(follower, 'GET x');
    await expect(app.clients.last()).toContainText(`GET x: ${words.clients.done}`);
    await app.filterStory();
    await expect(
      app.feed.getByRole('button', { name: storyPattern('passes-on', { command: 'GET x' }) }),
    ).toHaveCount(1);
    await expect(app.log).toContainText(words.page.safety.hold);

    await page
      .getByRole('button', { name: words.page.playback.pause, exact: true })
      .first()
      .focus();
    // The client can have its reply before the display, which is a little behind, shows the commit.
    await expect(async () => {
      await page.keyboard.press('Shift+C');
      await expect(app.headline).toContainText(factPattern('commits-entry'), { timeout: 1000 });
    }).toPass();
    await expect(liveButton(page)).toHaveAttribute('aria-pressed', 'false');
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
      await expect(page.getByRole('alert')).toContainText(words.attached.notices['in-the-past'], {
        timeout: 1000,
      });
    }).toPass();
    await liveButton(page).click();
    await expect(liveButton(page)).toHaveAttribute('aria-pressed', 'true');
    await page.getByRole('button', { name: words.attached.notices.dismiss }).click();
    await expect(page.getByRole('alert')).toHaveCount(0);

    await app.switchLanguage('中文');
    await page.getByRole('button', { name: '暂停' }).first().click();
    await expectNoAxeViolations(page, 'attached, in Chinese');
  });
});

test.describe('The page attached to a real cluster that holds elections', () => {
  test.use({ reelects: true });

  test('shows a node that is killed, restarted, paused and stopped', async ({
    app,
    page,
    real,
  }) => {
    await attach(page, real);
    const leader = await waitForLeader(page);

    await test.step('A killed process is unreachable until it comes back', async () => {
      await app.sendCommand('SET x = 5');
      await expect(app.clients).toContainText(`SET x = 5: ${words.clients.done}`);
      await real.stopNode(leader, 'SIGKILL');
      await expect(app.node(leader)).toHaveAccessibleName(
        textPattern(nodeName(ANY_VALUE, 'unreachable', ANY_VALUE)),
      );
      await expect(app.cluster).toContainText(words.page.stage.lastSeen);
      const next = await waitForLeader(page);
      expect(next).not.toBe(leader);
      await real.startNode(leader);
      await expect(app.node(leader)).toHaveAccessibleName(
        textPattern(nodeName(ANY_VALUE, 'follower', ANY_VALUE)),
      );
      await app.filterStory();
      await expect(
        app.feed.getByRole('button', { name: storyPattern('seen-restarted') }),
      ).toHaveCount(1);
      await app.sendCommand('SET y = 6');
      await expect(app.clients.last()).toContainText(`SET y = 6: ${words.clients.done}`);
      // It started with an empty log, and has all entries again.
      await expect(app.entries(leader)).toHaveCount(2);
    });

    await test.step('Freeze and Crash work, and actions that a real node cannot do are explained', async () => {
      // The former leader is now a follower.
      await app.actOnServer(leader, 'freeze');
      await app.actOnServer(leader, 'thaw');
      await app.node(leader).click();
      await page.keyboard.press('t');
      await expect(page.getByRole('alert')).toContainText(words.attached.notices['only-simulated']);
      await page.keyboard.press('k');
      await expect(app.node(leader)).toHaveAccessibleName(
        textPattern(words.page.roles.unreachable),
      );
      await page.keyboard.press('u');
      await expect(page.getByRole('alert')).toContainText(
        words.attached.notices['no-restart'](leader),
      );
    });

    await test.step('After a reload, the dead node is shown as never seen', async () => {
      await real.stopNode(leader, 'SIGKILL');
      await page.reload();
      await waitForLeader(page);
      await expect(app.node(leader)).toHaveAccessibleName(nodeName(leader, 'unreachable'));
      await expect(app.cluster).toContainText(words.page.stage.neverSeen);
    });
  });
});

test('A saved run marks a cluster with new folders, and opens in the page', async ({
  app,
  page,
  baseURL,
}) => {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-test-'));
  const options = ['--election=10-10', `--cors=${baseURL}`];
  const real = new LocalCluster(await buildCli(), await reserveEndpoints(1), options, folder);
  const write = async (command: string, entries: number) => {
    await real.waitForLeader();
    await createNodeClient(real.urlOf('S1')).post('/request', { command });
    await expect(app.entries('S1')).toHaveCount(entries);
    await real.stopAll();
  };
  try {
    await real.startAll();
    await attach(page, real);
    await write('SET x = 1', 1);
    await real.startAll();
    await write('SET x = 2', 2);
    rmSync(join(folder, 'S1'), { recursive: true });
    await real.startAll();
    await write('SET x = 3', 1);
    await app.openShare('file');
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: words.attached.share.save }).click();
    const file = await (await download).path();
    const starts = readFileSync(file, 'utf8').match(/^data: .*"input":\{"kind":"start".*$/gm) ?? [];
    expect(starts.map((event) => /"cluster":(\d+)/.exec(event)?.[1])).toEqual([
      undefined,
      undefined,
      '2',
    ]);
    await page.goto('/');
    await app.openScenarioList();
    await page.getByLabel(words.scenarios.gallery.openFile).setInputFiles(file);
    await expect(app.modeName).toContainText(words.page.modes.recording);
  } finally {
    await real.stopAll();
    rmSync(folder, { recursive: true });
  }
});

test('The page shows a snapshot, a new member, a leadership transfer and a read in a real cluster', async ({
  app,
  page,
  baseURL,
}) => {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-test-'));
  const places = (await reserveEndpoints(4)).map((place, i) => ({ ...place, joins: i >= 2 }));
  const capabilities = '--capabilities=snapshots,joint-consensus,transfer,read-index';
  const options = [capabilities, '--election=60000-60000', `--cors=${baseURL}`];
  const real = new LocalCluster(await buildCli(), places, options, folder);
  const first = createNodeClient(real.urlOf('S1'));
  try {
    await Promise.all(NODES.map((id) => real.startNode(id)));
    await electLeader(first);
    await first.post('/request', { command: 'SET x = 5' });
    await page.goto(`/#attach=${first.url},${real.urlOf('S4')}`);
    await expect(liveButton(page)).toBeVisible();
    await app.selectNode('S1');
    await page.getByRole('tab', { name: words.page.logView.names.values }).click();
    await page.getByRole('button', { name: enStateMachine.take, exact: true }).click();
    await page.getByRole('button', { name: enStateMachine.takeUpTo(2) }).click();
    await expect.poll(first.state).toMatchObject({ lastIncludedIndex: 2 });
    await expect(app.node('S3')).toHaveCount(0);
    await first.post('/members', { voters: NODES, addresses: { S3: real.urlOf('S3') } });
    await expect(app.node('S3')).toHaveAccessibleName(
      textPattern(nodeName(ANY_VALUE, 'follower', ANY_VALUE)),
    );
    await app.actOnServer('S3', 'makeLeader');
    await expect(app.node('S3')).toHaveAccessibleName(
      textPattern(nodeName(ANY_VALUE, 'leader', ANY_VALUE)),
    );
    await app.sendCommand('GET x');
    await expect(app.clients.last()).toContainText(`GET x: ${words.clients.done}`);
    // Two configurations and the new leader's no-op, but no entry for the read.
    expect(await first.state()).toMatchObject({ lastLogIndex: 5 });
    // Only the link names this one.
    await real.startNode('S4');
    await expect(app.node('S4')).toBeVisible();
  } finally {
    await real.stopAll();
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
    await app.openEmptyRun(7);
    await app.stepUntilLeader();
    const sentence = await app.headline.innerText();
    const time = await app.time();

    await test.step('The sheet explains each bad address, and attaches to a good one', async () => {
      await (
        await app.openScenarioList()
      )
        .getByRole('button', { name: words.page.sheets.connect })
        .click();
      const sheet = page.getByRole('region', { name: words.page.sheets.connect });
      const addresses = sheet.getByRole('textbox', { name: words.attached.sheet.label });
      const button = sheet.getByRole('button', { name: words.attached.sheet.attach });
      const silentServer = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
      await once(silentServer, 'listening');
      for (const [text, error] of [
        ['', words.attached.problems['no-address']],
        ['nonsense', words.attached.problems['bad-address']('nonsense')],
        [
          `127.0.0.1:${(silentServer.address() as AddressInfo).port}`,
          textPattern(words.attached.problems['nobody-answers'](ANY_VALUE)),
        ],
        [
          page.url().replace(/[?#].*$/, ''),
          textPattern(words.attached.problems['no-node'](ANY_VALUE)),
        ],
      ] as const) {
        await addresses.fill(text);
        await button.click();
        await expect(sheet.getByRole('status')).toContainText(error);
      }
      silentServer.close();
      await expectNoAxeViolations(page, 'the Connect sheet, with an error', '.sheet');
      await addresses.fill(new URL(real.endpoints[0]?.url ?? '').host);
      await addresses.press('Enter');
      await expect(sheet).toHaveCount(0);
      await waitForLeader(page);
      expect(page.url()).toContain('#attach=');
    });

    await test.step('The fault controls say why they do nothing', async () => {
      await app.node('S1').click();
      const stop = app.selectionAction('crash');
      await expect(stop).toBeDisabled();
      await expect(stop).toHaveAttribute('title', words.page.actions.reasons.noFaults);
      await page.keyboard.press('k');
      await expect(page.getByRole('alert')).toContainText(
        words.attached.notices['no-faults']('S1'),
      );
    });

    await test.step('Exit returns to the run as it was', async () => {
      await app.exitButton.click();
      expect(await app.seed()).toBe(7);
      await expect(app.headline).toHaveText(sentence);
      expect(await app.time()).toBe(time);
      expect(page.url()).not.toContain('#');
    });
  });
});
