import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { serve } from '@hono/node-server';
import { serveStatic } from '@hono/node-server/serve-static';
import { Hono } from 'hono';
import { Complaint } from '../http/options.js';
import { enScenarios } from '../../i18n/en/scenarios.js';
import { lessons } from '../../teaching/scenarios/lessons.js';
import { scenarioNames } from '../../teaching/scenarios/names.js';
import { lessonPage, renderRecordedRunPage, scenarioPage } from './page-html.js';

const TRIES = 20;

/** Serves the package's page on loopback, from the given port or the next free one. */
export async function servePage(folder: string, port: number) {
  const { fetch } = addressesOf(folder);
  for (let next = port; ; next++) {
    try {
      // oxlint-disable-next-line no-await-in-loop
      return { server: await listening(fetch, next), url: new URL(`http://localhost:${next}/`) };
    } catch (error) {
      const { code = '' } = error as NodeJS.ErrnoException;
      if (code === 'EADDRINUSE' && next < port + TRIES) continue;
      throw new Complaint(`The page cannot be served on port ${next} (${code}).`);
    }
  }
}

/** Serves the same addresses as the site, where each scenario and lesson is a separate file. */
function addressesOf(folder: string): Hono {
  const file = (name: string) => readFileSync(join(folder, name), 'utf8');
  const page = file('index.html');
  const app = new Hono();
  for (const name of scenarioNames) {
    app.get(`/scenario/${name}/`, (c) => c.html(scenarioPage(page, name)));
  }
  for (const [name, story] of Object.entries(enScenarios.recorded.stories)) {
    app.get(`/scenario/${name}/`, (c) => c.html(renderRecordedRunPage(page, story)));
  }
  for (const [name, fetchLesson] of Object.entries(lessons)) {
    app.get(`/lesson/${name}/`, async (c) =>
      c.html(lessonPage(page, (await fetchLesson()).default)),
    );
  }
  app.use(serveStatic({ root: folder }));
  app.notFound((c) => c.html(file('404.html'), 404));
  return app;
}

function listening(fetch: Hono['fetch'], port: number) {
  return new Promise<ReturnType<typeof serve>>((resolve, reject) => {
    const server = serve({ fetch, hostname: '127.0.0.1', port }, () => resolve(server));
    server.once('error', reject);
  });
}
