import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { enScenarios } from '../../../src/i18n/en/scenarios.js';
import { servePage } from '../../../src/node/cli/serve-page.js';
import { ownPlaces } from '../../support/real-processes.js';
import { newFolder } from '../http/nodes.js';

it.each(Object.entries(enScenarios.recorded.stories))(
  'the package serves a page for the recorded run %s, as the site does',
  async (name, { title }) => {
    const folder = newFolder();
    writeFileSync(join(folder, 'index.html'), '<title>Raftarium</title>');
    writeFileSync(join(folder, '404.html'), 'Not found');
    const [free] = await ownPlaces(1);
    const { server, url } = await servePage(folder, Number(new URL(free?.url ?? '').port));
    onTestFinished(() => void server.close());
    const response = await fetch(`http://127.0.0.1:${url.port}/scenario/${name}/`);
    expect(await response.text()).toBe(`<title>${title} · Raftarium</title>`);
  },
);
