#!/usr/bin/env node
import { join } from 'node:path';
import { argv } from 'node:process';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { version } from '../../../package.json';
import { parsing, readNumber } from '../http/options.js';
import { complain, print } from '../http/printing.js';
import { runProgram } from './run-program.js';
import { openInBrowser } from './open-browser.js';
import { servePage } from './serve-page.js';

/*
 * `npx raftarium` serves the page; `npx raftarium judge FILE` and so on run the programs that `npm run` runs in a
 * checkout. The package has all of them and the built page beside this file.
 */

const PROGRAMS = ['cluster', 'etcd', 'node', 'demo', 'judge', 'scenario', 'survives'];
/** Programs whose link opens the page. */
const WITH_PAGE = ['cluster', 'etcd'];
const PAGE = join(import.meta.dirname, 'page');
/** The first port tried for the page. Nodes start from 7001. */
const PORT = '4747';

const help = `Raft, live in your browser.

  npx raftarium [--port ${PORT}] [--no-open]
                             serves the page on this machine and opens it
  npx raftarium cluster      starts real nodes and serves the page that shows them
  npx raftarium etcd         does the same with real members of etcd
  npx raftarium node         starts one node
  npx raftarium demo         runs through an election, a crash and a restart with real nodes
  npx raftarium judge FILE   finds the first wrong step in a run of your own Raft
  npx raftarium scenario FILE
                             plays a scenario without the page
  npx raftarium survives LINE='EXPRESSION'
                             looks for a run that breaks Raft with an edited line of Figure 2

Each program has its own --help.`;

const options = {
  port: { type: 'string', default: PORT },
  'no-open': { type: 'boolean', default: false },
  version: { type: 'boolean', short: 'v', default: false },
  help: { type: 'boolean', short: 'h', default: false },
} as const;

async function serve(args: readonly string[]): Promise<void> {
  const { values, positionals } = parsing(() =>
    parseArgs({ args: [...args], options, allowPositionals: true }),
  );
  const [unknown] = positionals;
  if (values.help) print(help);
  else if (values.version) print(version);
  else if (unknown !== undefined) {
    complain(
      `There is no program "${unknown}". Choose one of ${PROGRAMS.join(', ')}, or see --help.`,
    );
    process.exitCode = 1;
  } else {
    const { url } = await servePage(PAGE, readNumber('--port', values.port, 1, 65_000));
    print(`Raftarium is running at ${url.href} (press Ctrl-C to stop it)`);
    if (!values['no-open']) openInBrowser(url);
  }
}

/** Runs a program of this folder as if it had been started itself. */
async function run(program: string): Promise<void> {
  const file = join(import.meta.dirname, `${program}.js`);
  argv.splice(1, 2, file);
  await import(pathToFileURL(file).href);
}

/** The link that a cluster prints opens this package's page, unless another one is named. */
async function addPage(): Promise<void> {
  if (argv.some((word) => /^(?:--page\b.*|--help|-h)$/.test(word))) return;
  const { server, url } = await servePage(PAGE, Number(PORT));
  // The page is served as long as the nodes run.
  server.unref();
  argv.push('--page', url.href);
}

const [program = ''] = argv.slice(2);
if (WITH_PAGE.includes(program)) await runProgram(addPage);
if (PROGRAMS.includes(program)) await run(program);
else await runProgram(serve);
