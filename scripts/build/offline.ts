import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { LICENCES_FILE } from '../licences.mjs';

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

/**
 * The service worker uses this hash to recognize the files that it already has. The hash in a file's name is not
 * enough, because some plugins change a file after it has been named. For example, fonts are reduced to a subset.
 */
export function hashContent(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('base64').slice(0, 12);
}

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
      const built = Object.values(bundle).filter(
        ({ fileName }) => fileName.startsWith('assets/') || fileName === LICENCES_FILE,
      );
      const { publicDir } = this.environment.config;
      const hashes = JSON.stringify(
        Object.fromEntries([
          ...[page, ...built].map((file) => [
            file.fileName,
            hashContent(file.type === 'chunk' ? file.code : file.source),
          ]),
          ['manifest.webmanifest', hashContent(manifest)],
          ...MANIFEST.icons.map(({ src }) => [
            src,
            hashContent(readFileSync(join(publicDir, src))),
          ]),
        ]),
      );
      const pages = Object.keys(bundle).filter((name) => name.endsWith('index.html'));
      const version = createHash('sha256').update(hashes).digest('hex').slice(0, 12);
      const worker = readFileSync(join(import.meta.dirname, 'service-worker.js'), 'utf8')
        .replace('VERSION`', `${version}\``)
        .replace('= PAGES', `= ${JSON.stringify([...pages, 'raftarium.html'])}`)
        .replace('= HASHES', `= ${hashes}`);
      this.emitFile({ type: 'asset', fileName: 'service-worker.js', source: worker });
    },
  },
};
