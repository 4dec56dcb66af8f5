import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { scenarioToJson } from '../../teaching/scenarios/scenario-document.js';
import type { CaseDescription, CaseResult } from '../check/case-result.js';
import { CASES, selectCases } from '../check/cases.js';
import { STARTS_ELECTION_CASE } from '../check/cases/first-case.js';
import { checkNode } from '../check/check-node.js';
import { checkTexts } from '../check/check-texts.js';
import { buildFailedCaseScenario } from '../check/failure-story.js';
import { whyCheckIsInconclusive } from '../check/missing-evidence.js';
import { ProgramError } from '../check/node-under-test.js';
import { ProgramUnderTest, type WireProtocolHints } from '../check/program-under-test.js';
import { CheckProgress } from '../check/progress.js';
import {
  failedCasesOf,
  formatReport,
  toJsonReport,
  verdictOf,
  type CheckReport,
} from '../check/report.js';
import { parseBody, type JsonObject } from '../dialect/dialect.js';
import { parseCommandLine } from '../http/cli-options.js';
import { requireUnix } from '../processes/user-program.js';
import { UsageError } from '../terminal/usage-error.js';
import type { CliOutput } from './output.js';
import { parseRouteOptions, ROUTE_OPTIONS } from './route-options.js';

/* `raftarium check -- COMMAND`: which rules of Figure 2 does the user's node break? */

const EXIT_CODES = { passed: 0, partial: 0, broken: 1, unchecked: 2 };

/**
 * The number of nodes that run at once. The cases mostly wait for timers, so it does not depend on the number of cores.
 */
const CONCURRENT_NODES = 6;

const SLOW_START_MS = 5000;

const options = {
  ...ROUTE_OPTIONS,
  entry: { type: 'string' },
  durable: { type: 'boolean', default: false },
  strict: { type: 'boolean', default: false },
  'no-strict': { type: 'boolean', default: false },
  only: { type: 'string' },
  'fail-fast': { type: 'boolean', default: false },
  json: { type: 'boolean', default: false },
  help: { type: 'boolean', short: 'h', default: false },
} as const;

interface CheckArguments {
  readonly command: readonly string[];
  readonly hints: WireProtocolHints;
  readonly isDurable: boolean;
  readonly isStrict: boolean;
  readonly chosen: readonly CaseDescription[];
  readonly failsFast: boolean;
  readonly isJson: boolean;
}

/**
 * Runs `raftarium check` and returns the exit code. Progress goes to standard error, and the report to standard output.
 */
export async function runCheckCommand(
  args: readonly string[],
  { out, err }: CliOutput,
): Promise<number> {
  let parsed: CheckArguments | null;
  try {
    parsed = parseCheckArguments(args);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    err(error.message);
    return EXIT_CODES.unchecked;
  }
  if (parsed === null) {
    out(checkTexts.help);
    return 0;
  }
  const report = await checkProgram(parsed, err);
  const stories = await storiesOf(report);
  if (parsed.isJson) out(JSON.stringify(toJsonReport(report, stories)));
  else out(formatReport(report, saveStories(stories)));
  return EXIT_CODES[verdictOf(report)];
}

/** Parses the command line. Returns null for `--help`. */
function parseCheckArguments(args: readonly string[]): CheckArguments | null {
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  const command = args.slice(end + 1);
  const own = args.slice(0, end);
  if (own.includes('--help') || own.includes('-h')) return null;
  if (!command[0]) throw new UsageError(checkTexts.noCommand);
  const { values } = parseCommandLine({ args: own, options });
  if (values.strict && values['no-strict']) throw new UsageError(checkTexts.bothStrictnesses);
  requireUnix();
  return {
    command,
    hints: { routes: parseRouteOptions(values), sampleEntry: parseEntryOption(values.entry) },
    isDurable: values.durable,
    isStrict: !values['no-strict'],
    chosen: parseOnlyOption(values.only),
    failsFast: values['fail-fast'],
    isJson: values.json,
  };
}

function parseOnlyOption(text: string | undefined): readonly CaseDescription[] {
  if (text === undefined) return CASES;
  const cases = selectCases(text);
  if (cases.length === 0) throw new UsageError(checkTexts.noSuchCase(text));
  return cases;
}

function parseEntryOption(text: string | undefined): JsonObject | undefined {
  try {
    return text === undefined ? undefined : parseBody(text);
  } catch {
    throw new UsageError(checkTexts.badEntry);
  }
}

async function checkProgram(
  { command, hints, isDurable, isStrict, chosen, failsFast }: CheckArguments,
  showProgress: (line: string) => void,
): Promise<CheckReport> {
  const program = new ProgramUnderTest(command, hints);
  // The first case always runs, because it measures the node's timeouts.
  const cases = [...new Set([STARTS_ELECTION_CASE, ...chosen])];
  const results: CaseResult[] = [];
  let problem: string | null = null;
  let notRun: readonly string[] = [];
  showProgress(checkTexts.starting);
  const progress = new CheckProgress(showProgress, cases);
  const slowStart = setTimeout(() => {
    if (!program.hasStarted) showProgress(checkTexts.slowStart);
  }, SLOW_START_MS);
  try {
    await checkNode(program.startNode, {
      canSubmit: program.routes.submit !== undefined,
      isDurable,
      agreeOnLanguage: program.agreeOnLanguage,
      only: cases.map(({ name }) => name),
      failsFast,
      concurrency: CONCURRENT_NODES,
      onResult(result) {
        progress.show(result);
        results.push(result);
      },
    });
    notRun = CASES.map(({ name }) => name).filter((name) =>
      results.every((one) => one.name !== name),
    );
    problem = whyCheckIsInconclusive(results, { isStrict, chosen });
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    problem = error.message;
  } finally {
    clearTimeout(slowStart);
    progress.stop();
    await program.close();
  }
  showProgress('');
  const notes = [...program.notes.values()];
  return { results, problem, notes, notRun, translator: program.translator };
}

/** Builds the scenario JSON for each failed case that has one, keyed by the case's name. */
async function storiesOf(report: CheckReport): Promise<ReadonlyMap<string, unknown>> {
  const stories = new Map<string, unknown>();
  for (const failure of failedCasesOf(report)) {
    const scenario = await buildFailedCaseScenario(failure);
    if (scenario !== null) stories.set(failure.name, scenarioToJson(scenario));
  }
  return stories;
}

/** Writes the scenarios to a temporary folder, which is kept after exit, and returns their paths. */
function saveStories(stories: ReadonlyMap<string, unknown>): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  if (stories.size === 0) return files;
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-stories-'));
  for (const [name, story] of stories) {
    const file = join(folder, `${name}.json`);
    writeFileSync(file, JSON.stringify(story));
    files.set(name, file);
  }
  return files;
}
