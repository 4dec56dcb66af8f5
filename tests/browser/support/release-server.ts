import { readFileSync, readdirSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';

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
  readonly #server: Server;
  #files = filesOfBuild('first');
  #missingStatus = 404;

  private constructor(folderIndex: string) {
    this.#server = createServer((request, response) => {
      const path = new URL(request.url ?? '', 'http://site').pathname.slice(1) || folderIndex;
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
function filesOfBuild(build: string): ReadonlyMap<string, Buffer | string> {
  const renameBuild = (text: string) =>
    text
      .replaceAll(/-([\w-]{8}\.js)\b/g, `-${build}-$1`)
      // The service worker stores the build under this name.
      .replace(/(\$\{scope\} )[\da-f]{12}`/, `$1${build}\``);
  const names = readdirSync('dist', { recursive: true, withFileTypes: true }).filter((file) =>
    file.isFile(),
  );
  return new Map(
    names.map(({ parentPath, name }) => {
      const path = join(parentPath, name);
      const bytes = readFileSync(path);
      const isText = ['.html', '.js', '.css'].includes(extname(name));
      const urlPath = renameBuild(path.slice('dist/'.length).replaceAll('\\', '/'));
      return [urlPath, isText ? renameBuild(bytes.toString()) : bytes] as const;
    }),
  );
}
