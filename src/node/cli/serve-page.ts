import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { serve } from '@hono/node-server';
import { serveStatic } from '@hono/node-server/serve-static';
import { Hono } from 'hono';
import { warnIfBrowsersBlock } from '../http/blocked-ports.js';
import { UsageError } from '../terminal/usage-error.js';
import { LESSON_LOADERS } from '../../teaching/scenarios/lesson-loaders.js';
import { SCENARIO_NAMES } from '../../teaching/scenarios/scenario-names.js';
import {
  renderLessonPage,
  RECORDING_NAMES,
  renderRecordingPage,
  renderScenarioPage,
} from './link-preview-pages.js';

const MAX_PORT_ATTEMPTS = 20;

/** Serves the package's page on loopback, from the given port or the next free one. */
export async function serveBuiltPage(folder: string, port: number) {
  const { fetch } = createPageRoutes(folder);
  for (let candidatePort = port; ; candidatePort++) {
    try {
      const server = await listenAt(fetch, candidatePort);
      warnIfBrowsersBlock(candidatePort);
      return { server, url: new URL(`http://localhost:${candidatePort}/`) };
    } catch (error) {
      const { code = '' } = error as NodeJS.ErrnoException;
      if (code === 'EADDRINUSE' && candidatePort < port + MAX_PORT_ATTEMPTS) continue;
      throw new UsageError(`The page cannot be served on port ${candidatePort} (${code}).`);
    }
  }
}

const pathsOfFolder = (folder: string): string[] => [folder, `${folder}index.html`];

/** Creates routes for the same URLs as the website, where each scenario and lesson is a separate file. */
function createPageRoutes(folder: string): Hono {
  const readPageFile = (name: string) => readFileSync(join(folder, name), 'utf8');
  const page = readPageFile('index.html');
  const app = new Hono();
  for (const name of SCENARIO_NAMES) {
    app.on('GET', pathsOfFolder(`/scenario/${name}/`), (c) =>
      c.html(renderScenarioPage(page, name)),
    );
  }
  for (const name of RECORDING_NAMES) {
    app.on('GET', pathsOfFolder(`/scenario/${name}/`), (c) =>
      c.html(renderRecordingPage(page, name)),
    );
  }
  for (const [name, fetchLesson] of Object.entries(LESSON_LOADERS)) {
    app.on('GET', pathsOfFolder(`/lesson/${name}/`), async (c) =>
      c.html(renderLessonPage(page, (await fetchLesson()).default)),
    );
  }
  app.use(serveStatic({ root: folder }));
  app.notFound((c) => c.html(readPageFile('404.html'), 404));
  return app;
}

function listenAt(fetch: Hono['fetch'], port: number) {
  return new Promise<ReturnType<typeof serve>>((resolve, reject) => {
    const server = serve({ fetch, hostname: '127.0.0.1', port }, () => resolve(server));
    server.once('error', reject);
  });
}
