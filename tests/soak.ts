import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { argv, env } from 'node:process';
import { parseArgs } from 'node:util';
import * as fc from 'fast-check';
import { printError, printLine } from '../src/node/terminal/terminal-output.js';
import { FIGURE_2_BUG_NAMES, type BugName } from '../src/core/edits/bugs.js';
import type { RunWithSavedView } from '../src/core/history/run-file-json.js';
import { CAPABILITY_NAMES, type CapabilityName } from '../src/core/raft/capabilities.js';
import { areValidCapabilities } from '../src/core/simulation/world.js';
import { formatRunFile } from '../src/formats/run-file.js';
import { encodeRunLink } from '../src/formats/run-link.js';
import { checkByHand, type ByHandLimit } from './support/by-hand/check-by-hand.js';
import {
  arbitraryCapabilities,
  scriptOrigin,
  playCapabilityScript,
  arbitraryScriptWith,
  type CapabilityFaultScript,
} from './support/capability-fault-scripts.js';
import { randomCluster } from './support/driven-runs.js';
import {
  WorldCollectingRun,
  playFaultScript,
  arbitraryFaultScript,
  type FaultScript,
} from './support/fault-scripts.js';
import { checkProgress, type RaftLimit } from './support/progress.js';
import { TestRun } from './support/test-run.js';
import {
  firstWorldWithFinding,
  firstDivergentWorld,
  judgeTexts,
  summarizeFindings,
  formatOwnTrace,
} from './support/traces.js';
import { runProperty } from './support/run-property.js';

/*
 * `npm run soak`: plays any number of random runs with all faults that Raft must survive, and checks every safety
 * property and every invariant of `support/invariant-checker.ts`.
 */

const HELP = `Plays random runs of 3 and 5 nodes with all faults that Raft must survive, and checks every event.
The faults then stop, and the cluster must make progress: elect a leader, commit a write on every member, and finish or
refuse a change of members and a handover. Without --with, npm run judge must find nothing wrong in every tenth run.

  npm run soak [-- --count N] [--seed S] [--by-hand] [--with random | --with pre-vote,snapshots]

--with gives the clusters capabilities, and adds reads, retries, transfers, snapshots and changes of members to the runs.

--by-hand plays runs of 2 to 5 nodes as a user does in By hand, mostly with the clock still, and also checks every reply to
a client. Timers and deliveries alone must then bring a write to every member. Unless --with names capabilities, the runs
take turns with none, with each one alone, and with random combinations. The runs have the seeds S, S + 1, and so on.

By default, N is 10,000 and S is 1; the same seed gives the same runs. If a run fails a check, the shortest run that still
fails is saved to a file that the page can open, and its link is printed.`;

const { values } = parseArgs({
  args: argv.slice(2),
  options: {
    help: { type: 'boolean', short: 'h' },
    count: { type: 'string', default: '10000' },
    'by-hand': { type: 'boolean' },
    with: { type: 'string' },
    seed: { type: 'string', default: '1' },
  },
});

/** Totals so far. */
const totals = { runs: 0, events: 0, commands: 0, leaders: 0, commits: 0, nodes: { 3: 0, 5: 0 } };

/** Number of runs that met each limit of Raft. */
const limits: Record<RaftLimit, number> = { 'removed-server': 0, 'competing-election': 0 };

/** Agreement between the judge and the engine about runs with a bug. */
const judgeAgreement = { same: 0, elsewhere: 0, never: 0 };

/**
 * Writes a run as a trace and judges it: no error may be found. Then does the same with a bug, a different one each
 * time.
 */
function checkWithJudge({ seed, nodes, blows }: FaultScript): void {
  const correctRun = new WorldCollectingRun({ seed, nodes });
  playFaultScript({ seed, nodes, blows }, correctRun);
  const [finding] = summarizeFindings(judgeTexts(formatOwnTrace(correctRun.worlds)));
  if (finding !== undefined)
    throw new Error(`the judge finds an error in a correct run: ${finding}`);
  const buggyRun = new WorldCollectingRun({ seed, nodes });
  const bug = FIGURE_2_BUG_NAMES[
    (totals.runs / JUDGE_EVERY_NTH_RUN) % FIGURE_2_BUG_NAMES.length
  ] as BugName;
  buggyRun.do({ do: 'mistake', mistake: bug, node: null });
  playFaultScript({ seed, nodes, blows }, buggyRun);
  const event = firstDivergentWorld(buggyRun.worlds);
  if (event === undefined) return;
  const found = firstWorldWithFinding(buggyRun.worlds);
  judgeAgreement[found === undefined ? 'never' : found === event ? 'same' : 'elsewhere']++;
}

const JUDGE_EVERY_NTH_RUN = 10;

/** Plays one run, and throws an error if anything breaks or stalls. */
function playAndCheck(testScript: CapabilityFaultScript, run: TestRun): readonly RaftLimit[] {
  checkSafe(playCapabilityScript(testScript, run));
  const met = checkProgress(run, testScript.seed);
  checkSafe(run);
  return met;
}

function checkSafe(run: TestRun): void {
  const [violation] = run.safety.violations;
  if (violation !== undefined) throw new Error(`${violation.property} at ${violation.at} ms`);
  const [panic] = run.factsOfKind('panicked');
  if (panic !== undefined) throw new Error(`${panic.node} at ${panic.at} ms: ${panic.message}`);
}

function addToTotals({ nodes, blows }: FaultScript, run: TestRun): void {
  totals.runs++;
  totals.events += run.world.events;
  totals.commands += blows.length;
  totals.nodes[nodes]++;
  totals.leaders += run.factsOfKind('became-leader').length;
  totals.commits += run.factsOfKind('committed').length;
}

const formatCount = (value: number) => value.toLocaleString('en');

function summary(seed: number, startedAt: number): string {
  const { runs, events, commands, leaders, commits, nodes } = totals;
  return [
    `${formatCount(runs)} runs (${formatCount(nodes[3])} of 3 nodes, ${formatCount(nodes[5])} of 5)`,
    `${formatCount(events)} events, ${formatCount(commands)} faults and requests`,
    `${formatCount(leaders)} leaders elected, ${formatCount(commits)} commits`,
    `seed ${seed}, ${Math.round((Date.now() - startedAt) / 1000)} s`,
  ].join('; ');
}

/** Saves the run of a failing script, up to its failure. */
async function saveFailingRun(testScript: CapabilityFaultScript, seed: number): Promise<string> {
  const run = new TestRun(scriptOrigin(testScript));
  try {
    playAndCheck(testScript, run);
  } catch {
    // The run stops at its failure.
  }
  return saveRun(run.document, seed);
}

/** Saves a run as a file, and returns a sentence that says how to open it. */
async function saveRun(document: RunWithSavedView, seed: number): Promise<string> {
  const file = `raftarium-soak-${seed}.json`;
  writeFileSync(resolve(env['INIT_CWD'] ?? '', file), formatRunFile(document));
  const link = await encodeRunLink(document);
  return `Open ${file} in the page${link === null ? '' : `, or add #run=${link} to the page's address`}`;
}

const requestedCapabilities = (
  values.with === 'random' ? [] : (values.with?.split(',') ?? [])
) as CapabilityName[];

function scripts(): fc.Arbitrary<CapabilityFaultScript> {
  if (values.with === undefined)
    return arbitraryFaultScript.map((testScript) => ({
      ...testScript,
      capabilities: [],
      uses: [],
    }));
  return arbitraryScriptWith(
    requestedCapabilities.length === 0 ? arbitraryCapabilities : fc.constant(requestedCapabilities),
  );
}

async function soak(numRuns: number, seed: number): Promise<void> {
  const startedAt = Date.now();
  let isBroken = false;
  const property = fc.property(scripts(), (testScript) => {
    const run = new TestRun(scriptOrigin(testScript));
    try {
      for (const limit of playAndCheck(testScript, run)) limits[limit]++;
      if (!isBroken && values.with === undefined && totals.runs % JUDGE_EVERY_NTH_RUN === 0)
        checkWithJudge(testScript);
    } catch (error) {
      isBroken = true;
      throw error;
    } finally {
      // After a failure, fast-check only looks for a shorter script.
      if (!isBroken) addToTotals(testScript, run);
    }
    if (!isBroken && totals.runs % 1000 === 0) printError(summary(seed, startedAt));
  });
  const { failed, counterexample, errorInstance } = await runProperty(property, { numRuns, seed });
  printLine(summary(seed, startedAt));
  if (!failed || counterexample === null) {
    printLine('Every check passed.');
    if (values.with !== undefined) {
      printLine(
        `Limits of Raft (tests/README.md): ${limits['removed-server']} runs stalled until a removed server was shut down, and in ${limits['competing-election']} another election interrupted a change or a handover.`,
      );
      return;
    }
    const { same, elsewhere, never } = judgeAgreement;
    printLine(
      `The judge found nothing wrong in the traces of ${formatCount(Math.ceil(totals.runs / JUDGE_EVERY_NTH_RUN))} runs. Of ${same + elsewhere + never} runs that went wrong because of an added bug, it found ${same} at the right event and ${elsewhere} at another, and missed ${never}.`,
    );
    return;
  }
  const [shortest] = counterexample;
  printError(`${String(errorInstance)}\n${JSON.stringify(shortest)}`);
  printError(await saveFailingRun(shortest, seed));
  process.exitCode = 1;
}

async function soakByHand(numRuns: number, firstSeed: number): Promise<void> {
  const startedAt = Date.now();
  const capabilities = requestedCapabilities.length === 0 ? undefined : requestedCapabilities;
  const met: Record<ByHandLimit, number> = {
    'broken-lease': 0,
  };
  let [events, replies] = [0, 0];
  for (let count = 1; count <= numRuns; count++) {
    const seed = firstSeed + count - 1;
    const result = checkByHand(randomCluster(seed, capabilities));
    if (result.problem !== null) {
      printError(`The run with seed ${seed} failed: ${result.problem}`);
      printError(await saveRun(result.shrink(), seed));
      process.exitCode = 1;
      return;
    }
    events += result.events;
    replies += result.replies;
    for (const limit of result.limits) met[limit]++;
    const seconds = Math.round((Date.now() - startedAt) / 1000);
    const line = `${formatCount(count)} runs by hand; ${formatCount(events)} events, ${formatCount(replies)} successful replies to clients; seed ${firstSeed}, ${seconds} s`;
    if (count === numRuns) printLine(line);
    else if (count % 1000 === 0) printError(line);
  }
  printLine('Every check passed.');
  printLine(
    `Known limit (tests/README.md): in ${met['broken-lease']} runs a forced election timer made a lease read stale.`,
  );
}

const [runs, seed] = [Number(values.count), Number(values.seed)];
if (values.help === true) printLine(HELP);
else if (!areValidCapabilities(requestedCapabilities)) {
  printError(
    `--with must be "random", or capabilities that go together: ${CAPABILITY_NAMES.join(', ')}.`,
  );
  process.exitCode = 2;
} else if (Number.isSafeInteger(runs) && runs > 0 && Number.isSafeInteger(seed)) {
  await (values['by-hand'] === true ? soakByHand : soak)(runs, seed);
} else {
  printError('--count must be a whole number, 1 or more, and --seed a whole number.');
  process.exitCode = 2;
}
