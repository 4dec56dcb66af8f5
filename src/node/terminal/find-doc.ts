import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * Returns the absolute path of a page such as `docs/http.md`, for help texts and errors. The installed package and a
 * checkout both have these pages, but at different distances above the bundled program.
 */
export function findDoc(page: `docs/${string}.md`): string {
  for (let folder = import.meta.dirname; folder !== dirname(folder); folder = dirname(folder)) {
    const path = join(folder, page);
    if (existsSync(path)) return path;
  }
  return page;
}
