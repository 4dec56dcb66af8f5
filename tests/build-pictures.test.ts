// @module-tag slow
import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { parseSiteUrl } from '../scripts/build/site-url.js';
import { buildProgram } from '../scripts/bundle.mjs';

/** Replaces the ways to start a process with a stand-in that fails. So no browser works, and nothing can be installed. */
const WITHOUT_PROCESSES = `
  import processes from 'node:child_process';
  import { syncBuiltinESMExports } from 'node:module';
  for (const name of ['spawn', 'spawnSync', 'exec', 'execSync', 'execFile', 'execFileSync', 'fork'])
    processes[name] = (command, args) => {
      if (String(args) !== '--version') console.log('Started', command, args);
      return { status: 1 };
    };
  syncBuiltinESMExports();
`;

it.each([
  ['', ''],
  ['https://example.org/raft', 'Links will be shown without pictures: no browser was found.\n'],
])(
  'finishes the build without a browser and installs nothing when SITE is "%s"',
  async (site, stdout) => {
    const standIn = `data:text/javascript,${encodeURIComponent(WITHOUT_PROCESSES)}`;
    const program = await buildProgram('scripts/pictures.ts');
    const result = spawnSync(process.execPath, ['--import', standIn, program], {
      env: { PATH: '', CI: 'true', SITE: site },
      encoding: 'utf8',
    });
    expect(result).toMatchObject({ status: 0, stdout });
  },
);

it.each(['', '/', '//', '/index.html', '/?lang=en#top'])(
  'finds the published folder when SITE ends with "raft%s"',
  (end) => {
    expect(parseSiteUrl(`https://example.org/raft${end}`)).toBe('https://example.org/raft/');
  },
);

it('rejects a SITE that is not a web address', () => {
  expect(() => parseSiteUrl('example.org/raft')).toThrow('SITE must be an address');
});
