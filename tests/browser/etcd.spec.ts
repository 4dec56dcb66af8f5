import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { enStateMachine } from '../../src/i18n/en/state-machine.js';
import { findEtcd } from '../../src/node/etcd/find-etcd.js';
import { areEndpointsFree } from '../../src/node/http/local-cluster.js';
import { buildCli } from '../support/real-processes.js';
import { words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';

const etcd = await findEtcd(process.env['ETCD'] ?? null).catch(() => null);

test('A real etcd can be stopped and restarted from the page, and ends when the command is killed', async ({
  app,
  page,
  baseURL,
}) => {
  test.skip(etcd === null, 'etcd is not installed');
  const { path, version } = etcd!;
  const { bar, etcd: about } = words.attached;
  const args = ['--nodes=1', `--page=${baseURL}`, ...(path === 'etcd' ? [] : [`--etcd=${path}`])];
  const program = spawn(process.execPath, [await buildCli(), 'etcd', ...args]);
  const printed = String(await once(program.stdout, 'data'));
  const [link = '', client = ''] = printed.match(/http\S+/g) ?? [];
  // By key: the page ignores a click on a button that has only just replaced another, as Restart does.
  const press = (name: string) =>
    page.getByRole('button', { name, exact: true }).first().press('Enter');
  try {
    await page.goto(link);
    await expect(app.log).toContainText('S1 is ready');
    await page.keyboard.press('1');
    await press(words.page.actions.names.crash);
    await press(words.page.actions.restart('S1'));
    await expect(app.action('restart')).toBeDisabled();

    await press(bar.etcd(version));
    await expect(page.getByLabel(about.write)).toHaveValue(`etcdctl put x 5 --endpoints=${client}`);
    await expectNoAxeViolations(page, 'about etcd');
    const [simulated] = await Promise.all([page.waitForEvent('popup'), press(about.again)]);
    await expect(simulated.locator('.headline-bar')).toContainText(
      about.againWatch(about.sameLeaders),
    );
    await simulated.close();
    await expect(page.getByRole('button', { name: bar.etcd(version) })).toBeVisible();
    await page.getByRole('tab', { name: words.page.logView.names.values }).click();
    await expect(page.locator('.values-view')).toBeVisible();
    await expect(page.getByRole('button', { name: enStateMachine.take })).toBeHidden();
    await press(words.page.top.exit);
    expect(await areEndpointsFree([{ id: 'S1', url: client }])).toBe(false);
  } finally {
    program.kill('SIGKILL');
  }
  await expect.poll(() => areEndpointsFree([{ id: 'S1', url: client }])).toBe(true);
});
