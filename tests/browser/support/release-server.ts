import { readFileSync, readdirSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { hashContent } from '../../../scripts/build/offline.js';

type Files = ReadonlyMap<string, Buffer | string>;

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.webmanifest': 'application/manifest+json',
};

/** The script that opens the page. Its name changes with each build that differs. */
const ENTRY_SCRIPT = /assets\/(index-[\w-]+)\.js/;

/** A site on which a new build replaces the old one. Browsers may keep its files for an hour, as on many hosts. */
export class ReleaseServer {
  /** The path of every request so far. */
  readonly requests: string[] = [];
  readonly #server: Server;
  #files = filesOfBuild('first');
  #missingStatus = 404;

  private constructor(folderIndex: string) {
    this.#server = createServer((request, response) => {
      const path = new URL(request.url ?? '', 'http://site').pathname.slice(1) || folderIndex;
      this.requests.push(path);
      const file = this.#files.get(path);
      response.writeHead(file === undefined ? this.#missingStatus : 200, {
        'content-type': CONTENT_TYPES[extname(path)] ?? 'application/octet-stream',
        'cache-control': 'max-age=3600',
      });
      response.end(file);
    });
  }

  static async open({ hasFolderIndex = true } = {}): Promise<ReleaseServer> {
    const site = new ReleaseServer(hasFolderIndex ? 'index.html' : '');
    await new Promise<void>((resolve) => {
      site.#server.listen(0, 'localhost', resolve);
    });
    return site;
  }

  get address(): string {
    return `http://localhost:${(this.#server.address() as AddressInfo).port}/`;
  }

  /** Replaces this build with another one. The old files are gone. */
  release(name: string): void {
    this.#files = filesOfBuild(name);
  }

  /** Replaces this build with one that has the same file names, and differs only in the given files. */
  releaseEdits(name: string, paths: readonly string[]): void {
    this.#files = editBuild(this.#files, name, (path, content) => [
      path,
      paths.includes(path) ? Buffer.concat([Buffer.from(content), Buffer.from('\n')]) : content,
    ]);
  }

  /** Lists one more page in this build's service worker. */
  addPage(path: string): void {
    const worker = String(this.#files.get('service-worker.js'));
    const edited = worker.replace('const pages = [', `$&${JSON.stringify(path)},`);
    this.#files = new Map(this.#files).set('service-worker.js', edited);
  }

  /** As if the page of a later release had arrived before that release's service worker. */
  replacePage(name: string): void {
    this.#files = new Map(this.#files).set(
      'index.html',
      filesOfBuild(name).get('index.html') ?? '',
    );
  }

  /** As if the connection broke after the page, and before its script. */
  removeEntryScript(): void {
    this.#files = new Map([...this.#files].filter(([path]) => !ENTRY_SCRIPT.test(path)));
  }

  /** Answers every request with a server error from now on. */
  breakDown(): void {
    this.#files = new Map();
    this.#missingStatus = 503;
  }

  async close(): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => {
      this.#server.close(resolve);
    });
  }
}

/** The built page as another build would have made it, with other names for its scripts. */
function filesOfBuild(build: string): Files {
  const renameScripts = (text: string) => text.replaceAll(/-([\w-]{8}\.js)\b/g, `-${build}-$1`);
  const paths = readdirSync('dist', { recursive: true, withFileTypes: true })
    .filter((file) => file.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  const files = new Map(
    paths.map((path) => [path.slice('dist/'.length).replaceAll('\\', '/'), readFileSync(path)]),
  );
  return editBuild(files, build, (path, content) => {
    const isText = ['.html', '.js', '.css'].includes(extname(path));
    return [renameScripts(path), isText ? renameScripts(content.toString()) : content];
  });
}

/** Edits the path and content of each file, and updates the version and the hashes in the service worker. */
function editBuild(
  files: Files,
  build: string,
  edit: (path: string, content: Buffer | string) => [string, Buffer | string],
): Files {
  const edited = new Map<string, Buffer | string>();
  const newHashes = new Map<string, string>();
  for (const [path, content] of files) {
    const [newPath, newContent] = edit(path, content);
    edited.set(newPath, newContent);
    newHashes.set(hashContent(content), hashContent(newContent));
  }
  const worker = String(edited.get('service-worker.js'))
    .replace(/(\$\{scope\} )\w+`/, `$1${build}\``)
    .replaceAll(/(?<=":")[^"]+/g, (hash) => newHashes.get(hash) ?? hash);
  return edited.set('service-worker.js', worker);
}
