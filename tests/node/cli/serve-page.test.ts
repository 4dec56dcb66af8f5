import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { enScenarios } from '../../../src/i18n/en/scenarios.js';
import { serveBuiltPage } from '../../../src/node/cli/serve-page.js';
import { reserveEndpoints } from '../../support/real-processes.js';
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
