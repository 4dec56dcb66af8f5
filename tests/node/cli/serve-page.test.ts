import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { enScenarios } from '../../../src/i18n/en/scenarios.js';
import { serveBuiltPage } from '../../../src/node/cli/serve-page.js';
import { httpNodeTexts } from '../../../src/node/http/user-facing-texts.js';
import { findFreePortAmong, reserveEndpoints } from '../../support/real-processes.js';
import { createTempFolder } from '../http/in-process-cluster.js';

it.each(Object.entries(enScenarios.recorded.descriptions))(
  'the package serves a page for the recorded run %s, as the site does',
  async (name, { title }) => {
    const folder = createTempFolder();
    writeFileSync(join(folder, 'index.html'), '<title>Raftarium</title>');
    writeFileSync(join(folder, '404.html'), 'Not found');
    const [free] = await reserveEndpoints(1);
    const { server, url } = await serveBuiltPage(folder, Number(new URL(free?.url ?? '').port));
    onTestFinished(() => void server.close());
    const response = await fetch(`http://127.0.0.1:${url.port}/scenario/${name}/`);
    expect(await response.text()).toBe(`<title>${title} · Raftarium</title>`);
  },
);

it('warns when it serves the page on a port that browsers block', async () => {
  const folder = createTempFolder();
  writeFileSync(join(folder, 'index.html'), '');
  const port = await findFreePortAmong([6665, 6666, 6667, 6668, 6669]);
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const { server, url } = await serveBuiltPage(folder, port);
  onTestFinished(() => void server.close());
  expect(write).toHaveBeenCalledWith(`${httpNodeTexts.blockedPort(Number(url.port))}\n`);
});
