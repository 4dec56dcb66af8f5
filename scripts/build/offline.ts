import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

const MANIFEST = {
  name: 'Raftarium',
  description: 'Raft, live in your browser',
  start_url: './',
  display: 'standalone',
  background_color: '#ffffff',
  theme_color: '#ffffff',
  icons: [
    { src: 'icon.svg', sizes: 'any', type: 'image/svg+xml' },
    { src: 'icon.png', sizes: '512x512', type: 'image/png' },
  ],
};

/** Makes the page installable, and stores all its files so that it works offline after one visit. */
export const offlinePlugin: Plugin = {
  name: 'offline',
  apply: 'build',
  transformIndexHtml: () => [
    { tag: 'link', attrs: { rel: 'manifest', href: './manifest.webmanifest' }, injectTo: 'head' },
    { tag: 'link', attrs: { rel: 'apple-touch-icon', href: './icon.png' }, injectTo: 'head' },
  ],
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const page = bundle['index.html'];
      if (page?.type !== 'asset') return;
      const manifest = JSON.stringify(MANIFEST);
      this.emitFile({ type: 'asset', fileName: 'manifest.webmanifest', source: manifest });
      const built = Object.keys(bundle).filter((name) => name.startsWith('assets/'));
      const files = ['index.html', ...built, 'manifest.webmanifest', 'icon.svg', 'icon.png'];
      const pages = Object.keys(bundle).filter((name) => name.endsWith('index.html'));
      // Hash the file names and the HTML. The names of built files contain a content hash, but `index.html` does not.
      const version = createHash('sha256')
        .update(`${files.join()} ${String(page.source)}`)
        .digest('hex')
        .slice(0, 12);
      const worker = readFileSync(join(import.meta.dirname, 'service-worker.js'), 'utf8')
        .replace('VERSION`', `${version}\``)
        .replace('= PAGES', `= ${JSON.stringify([...pages, 'raftarium.html'])}`)
        .replace('= FILES', `= ${JSON.stringify(files)}`);
      this.emitFile({ type: 'asset', fileName: 'service-worker.js', source: worker });
    },
  },
};
