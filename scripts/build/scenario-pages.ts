import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Plugin } from 'vite';
import {
  DESCRIPTION_META_PATTERN,
  addLinkPreviewTags,
  renderLessonPage,
  RECORDING_NAMES,
  renderRecordingPage,
  renderScenarioPage,
  type LessonLinkPreviewTexts,
} from '../../src/node/cli/link-preview-pages.js';
import { SCENARIO_NAMES } from '../../src/teaching/scenarios/scenario-names.js';

const LESSONS_FOLDER = 'src/teaching/scenarios/lessons';

/**
 * Adds a `<base>` tag, so that the page finds its files at any URL. Also emits an HTML file for every scenario and
 * lesson, with a title and description for link previews. `404.html` handles unknown URLs, as on GitHub Pages.
 */
export const scenarioPagesPlugin: Plugin = {
  name: 'scenario-pages',
  transformIndexHtml: (html, { server }) =>
    html.replace('<link', `<base href="${server === undefined ? './' : '/'}" />\n    <link`),
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const page = bundle['index.html'];
      if (page?.type !== 'asset') return;
      const html = String(page.source);
      for (const name of SCENARIO_NAMES) {
        const source = renderScenarioPage(html, name);
        this.emitFile({ type: 'asset', fileName: `scenario/${name}/index.html`, source });
      }
      for (const name of RECORDING_NAMES) {
        const source = renderRecordingPage(html, name);
        this.emitFile({ type: 'asset', fileName: `scenario/${name}/index.html`, source });
      }
      for (const file of readdirSync(LESSONS_FOLDER)) {
        const name = basename(file, '.json');
        const lesson = JSON.parse(
          readFileSync(join(LESSONS_FOLDER, file), 'utf8'),
        ) as LessonLinkPreviewTexts;
        const source = renderLessonPage(html, lesson);
        this.emitFile({ type: 'asset', fileName: `lesson/${name}/index.html`, source });
      }
      const [title = '', about = ''] = [/<title>(.*)<\/title>/, DESCRIPTION_META_PATTERN].map(
        (pattern) => pattern.exec(html)?.[1],
      );
      page.source = addLinkPreviewTags(html, title, about);
    },
  },
  configureServer({ middlewares }) {
    middlewares.use((request, _, next) => {
      request.url = request.url?.replace(/^\/(?:scenario|lesson)\/[^/]+\/?/, '/');
      next();
    });
  },
  configurePreviewServer({ middlewares, config }) {
    const { outDir } = config.build;
    return () =>
      middlewares.use(({ url = '' }, response, next) => {
        const { pathname, search } = new URL(`http://localhost${url}`);
        if (!pathname.endsWith('/') && existsSync(join(outDir, pathname, 'index.html'))) {
          response.writeHead(302, { location: `${basename(pathname)}/${search}` }).end();
          return;
        }
        if (existsSync(join(outDir, pathname))) {
          next();
          return;
        }
        response.writeHead(404, { 'content-type': 'text/html' });
        response.end(readFileSync(join(outDir, '404.html')));
      });
  },
};
