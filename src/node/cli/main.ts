#!/usr/bin/env node
import { existsSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { argv, stderr, stdout } from 'node:process';
import packageJson from '../../../package.json';
import { parseCommandLine, parseIntegerFlag } from '../http/cli-options.js';
import { UsageError } from '../terminal/usage-error.js';
import { printError, printLine } from '../terminal/terminal-output.js';
import { openInBrowser } from './open-browser.js';
import type { CliOutput } from './output.js';

/* The entry point of `raftarium`, and of `npm run judge`, `npm run cluster` and so on in a checkout. */

/** The path of this script after the build. A cluster runs it to start each node. */
const CLI_FILE = import.meta.filename;
/** The folder of the built page, which exists only in the npm package. */
const PAGE_FOLDER = join(import.meta.dirname, 'page');
/** The first port tried for the page. Nodes start from 7001. */
const PAGE_PORT = 4747;

/** Resolves with the exit code. Servers that it has started keep the process running. */
type Subcommand = (args: readonly string[]) => Promise<number>;

/** The subcommands by name. Each is imported on demand, so that a node starts without the simulator and its texts. */
const SUBCOMMANDS: Readonly<Record<string, Subcommand>> = {
  async cluster(args) {
    const separator = args.indexOf('--');
    if (separator !== -1) {
      const { runWatchCommand } = await import('./watch-command.js');
      const flags = await servePageFor(args.slice(0, separator));
      return runWatchCommand(flags, args.slice(separator + 1));
    }
    const { runClusterCommand } = await import('./cluster-command.js');
    return runClusterCommand(await servePageFor(args), CLI_FILE);
  },
  async etcd(args) {
    const { runEtcdCommand } = await import('./etcd-command.js');
    return runEtcdCommand(await servePageFor(args));
  },
  async node(args) {
    const { runNodeCommand } = await import('./node-command.js');
    return runNodeCommand(args);
  },
  async demo(args) {
    const { runDemoCommand } = await import('./demo-command.js');
    return runDemoCommand(args, CLI_FILE);
  },
  async check(args) {
    const { runCheckCommand } = await import('./check-command.js');
    // A watchdog kills the user's program when we exit. These handlers keep a signal from ending this process before
    // the watchdog has started.
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
      process.on(signal, () => process.exit(128 + constants.signals[signal]));
    return runCheckCommand(args, openOutput());
  },
  async judge(args) {
    const { runJudgeCommand } = await import('./judge-command.js');
    return runJudgeCommand(args, openOutput());
  },
  async scenario(args) {
    const { runScenarioCommand } = await import('./scenario-command.js');
    return runScenarioCommand(args, openOutput());
  },
  async logs(args) {
    const { runLogsCommand } = await import('./logs-command.js');
    return runLogsCommand(args, openOutput());
  },
  async survives(args) {
    const { runModelCheckCommand } = await import('./model-check-command.js');
    return runModelCheckCommand(args, openOutput());
  },
};

const help = `Raft, live in your browser.

  raftarium [--port ${PAGE_PORT}] [--no-open]
                         serves the page on this machine and opens it
  raftarium cluster      starts real nodes and serves the page that shows them
  raftarium cluster -- COMMAND
                         does the same with three of your own nodes
  raftarium etcd         does the same with real members of etcd
  raftarium node         starts one node
  raftarium demo         runs through an election, a crash and a restart with real nodes
  raftarium check -- COMMAND
                         tests your own Raft node against each rule of Figure 2
  raftarium judge FILE   finds the first wrong step in a run of your own Raft
  raftarium scenario FILE
                         plays a scenario without the page
  raftarium logs "1 1 2 | 1 1 | 1 3"
                         says whether logs can occur, who can be elected and what is safe
  raftarium survives LINE='EXPRESSION'
                         looks for a run that breaks Raft with an edited line of Figure 2

Each program has its own --help.`;

const options = {
  port: { type: 'string', default: String(PAGE_PORT) },
  'no-open': { type: 'boolean', default: false },
  version: { type: 'boolean', short: 'v', default: false },
  help: { type: 'boolean', short: 'h', default: false },
} as const;

/** `raftarium` without a subcommand. */
async function runDefaultCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseCommandLine({
    args: [...args],
    options,
    allowPositionals: true,
  });
  const [unknown] = positionals;
  if (values.help) printLine(help);
  else if (values.version) printLine(packageJson.version);
  else if (unknown !== undefined) {
    const names = Object.keys(SUBCOMMANDS).join(', ');
    throw new UsageError(
      `There is no program "${unknown}". Choose one of ${names}, or see --help.`,
    );
  } else {
    const { serveBuiltPage } = await import('./serve-page.js');
    const { url } = await serveBuiltPage(
      PAGE_FOLDER,
      parseIntegerFlag('--port', values.port, 1, 65_000),
    );
    printLine(`Raftarium is running at ${url.href} (press Ctrl-C to stop it)`);
    if (!values['no-open']) openInBrowser(url);
  }
  return 0;
}

/** Serves the package's page, unless the arguments name another one. Returns the arguments with `--page`. */
async function servePageFor(args: readonly string[]): Promise<readonly string[]> {
  const needsPage = !args.some((arg) => /^(?:--page\b.*|--help|-h)$/.test(arg));
  if (!needsPage || !existsSync(PAGE_FOLDER)) return args;
  const { serveBuiltPage } = await import('./serve-page.js');
  const { server, url } = await serveBuiltPage(PAGE_FOLDER, PAGE_PORT);
  // The page's server must not keep the process alive after the nodes have stopped.
  server.unref();
  return [...args, '--page', url.href];
}

function openOutput(): CliOutput {
  // Exit quietly if a reader such as `head` closes the pipe early.
  stdout.on('error', () => process.exit());
  return { out: printLine, err: printError };
}

async function main(args: readonly string[]): Promise<void> {
  // Ignore write errors, so that a server keeps running when its output pipe is closed.
  for (const stream of [stdout, stderr]) stream.on('error', () => undefined);
  const [name = '', ...subcommandArgs] = args;
  const subcommand = Object.hasOwn(SUBCOMMANDS, name) ? SUBCOMMANDS[name] : undefined;
  try {
    process.exitCode = await (subcommand ? subcommand(subcommandArgs) : runDefaultCommand(args));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    printError(error.message);
    process.exitCode = 1;
  }
}

// Do not await this call. The bundler puts shared code into this file, so a top-level `await` would deadlock with a
// subcommand that imports that code.
void main(argv.slice(2));
