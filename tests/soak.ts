import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { argv, env } from 'node:process';
import { parseArgs } from 'node:util';
import * as fc from 'fast-check';
import { complain, print } from '../src/node/http/printing.js';
import { FIGURE_2_MISTAKES, type MistakeName } from '../src/core/edits/bugs.js';
import { CAPABILITIES, type CapabilityName } from '../src/core/raft/capabilities.js';
import { areCapabilities } from '../src/core/simulation/world.js';
import { toFile } from '../src/formats/run-file.js';
import { toLink } from '../src/formats/link.js';
import {
  anyCapabilities,
  originOf,
  playBeyond,
  scriptWith,
  type ScriptBeyond,
} from './support/faults-beyond.js';
import { getsOver, Noted, play, script, type Script } from './support/faults.js';
import { Run } from './support/run.js';
import { firstJudged, firstWrong, judged, told, traceOf } from './support/traces.js';

/*
 * `npm run soak`: plays any number of random runs with all faults that Raft must survive, and checks every safety
 * property and every invariant of `support/invariants.ts`.
 */

const HELP = `Plays random runs of 3 and 5 nodes with all faults that Raft must survive, and checks every event.
In every tenth run, the faults then stop: the cluster must answer a request and agree on one log, and npm run judge must
find nothing wrong in the run's trace.

  npm run soak [-- --count N] [--seed S] [--with random | --with pre-vote,snapshots]

--with gives the clusters capabilities, and adds reads, retries, transfers, snapshots and changes of members to the runs.

By default, N is 10,000 and S is 1; the same seed gives the same runs. If a run fails a check, the shortest run that still
fails is saved to a file that the page can open, and its link is printed.`;

const { values } = parseArgs({
  args: argv.slice(2),
  options: {
    help: { type: 'boolean', short: 'h' },
    count: { type: 'string', default: '10000' },
    with: { type: 'string' },
    seed: { type: 'string', default: '1' },
  },
});

/** Totals so far. */
const played = { runs: 0, events: 0, commands: 0, leaders: 0, commits: 0, nodes: { 3: 0, 5: 0 } };

/** Agreement between the judge and the engine about runs with a bug. */
const judgedAs = { same: 0, elsewhere: 0, never: 0 };

/**
 * Writes a run as a trace and judges it: no error may be found. Then does the same with a bug, a different one each
 * time.
 */
function holdsOnPaper({ seed, nodes, blows }: Script): void {
  const right = new Noted({ seed, nodes });
  play({ seed, nodes, blows }, right);
  const [finding] = told(judged(traceOf(right.worlds)));
  if (finding !== undefined)
    throw new Error(`the judge finds an error in a correct run: ${finding}`);
  const wrong = new Noted({ seed, nodes });
  const mistake = FIGURE_2_MISTAKES[
    (played.runs / EVERY) % FIGURE_2_MISTAKES.length
  ] as MistakeName;
  wrong.do({ do: 'mistake', mistake, node: null });
  play({ seed, nodes, blows }, wrong);
  const event = firstWrong(wrong.worlds);
  if (event === undefined) return;
  const found = firstJudged(wrong.worlds);
  judgedAs[found === undefined ? 'never' : found === event ? 'same' : 'elsewhere']++;
}

const EVERY = 10;

/** Plays one run, and throws an error if anything breaks. */
function holds(one: ScriptBeyond, run: Run): void {
  playBeyond(one, run);
  const [violation] = run.safety.violations;
  if (violation !== undefined) throw new Error(`${violation.property} at ${violation.at} ms`);
  const [panic] = run.told('panicked');
  if (panic !== undefined) throw new Error(`${panic.node} at ${panic.at} ms: ${panic.message}`);
}

function count({ nodes, blows }: Script, run: Run): void {
  played.runs++;
  played.events += run.world.events;
  played.commands += blows.length;
  played.nodes[nodes]++;
  played.leaders += run.told('became-leader').length;
  played.commits += run.told('committed').length;
}

const grouped = (value: number) => value.toLocaleString('en');

function summary(seed: number, from: number): string {
  const { runs, events, commands, leaders, commits, nodes } = played;
  return [
    `${grouped(runs)} runs (${grouped(nodes[3])} of 3 nodes, ${grouped(nodes[5])} of 5)`,
    `${grouped(events)} events, ${grouped(commands)} faults and requests`,
    `${grouped(leaders)} leaders elected, ${grouped(commits)} commits`,
    `seed ${seed}, ${Math.round((Date.now() - from) / 1000)} s`,
  ].join('; ');
}

/** Saves the run of a failing script, up to its failure. */
async function keep(one: ScriptBeyond, seed: number): Promise<string> {
  const run = new Run(originOf(one));
  try {
    holds(one, run);
  } catch {
    // The run stops at its failure.
  }
  const file = `raftarium-soak-${seed}.json`;
  writeFileSync(resolve(env['INIT_CWD'] ?? '', file), toFile(run.document));
  const link = await toLink(run.document);
  return `Open ${file} in the page${link === null ? '' : `, or add #run=${link} to the page's address`}`;
}

const wanted = (
  values.with === 'random' ? [] : (values.with?.split(',') ?? [])
) as CapabilityName[];

function scripts(): fc.Arbitrary<ScriptBeyond> {
  if (values.with === undefined)
    return script.map((one) => ({ ...one, capabilities: [], uses: [] }));
  return scriptWith(wanted.length === 0 ? anyCapabilities : fc.constant(wanted));
}

async function soak(numRuns: number, seed: number): Promise<void> {
  const from = Date.now();
  let isBroken = false;
  const property = fc.property(scripts(), (one) => {
    const run = new Run(originOf(one));
    try {
      holds(one, run);
      if (!isBroken && played.runs % EVERY === 0) {
        if (values.with === undefined) holdsOnPaper(one);
        if (!getsOver(playBeyond(one))) throw new Error('the cluster does not recover');
      }
    } catch (error) {
      isBroken = true;
      throw error;
    } finally {
      // After a failure, fast-check only looks for a shorter script.
      if (!isBroken) count(one, run);
    }
    if (!isBroken && played.runs % 1000 === 0) complain(summary(seed, from));
  });
  const { failed, counterexample, errorInstance } = fc.check(property, { numRuns, seed });
  print(summary(seed, from));
  if (!failed || counterexample === null) {
    print('Every check passed.');
    if (values.with !== undefined) return;
    const { same, elsewhere, never } = judgedAs;
    print(
      `${grouped(Math.ceil(played.runs / EVERY))} runs recovered from their faults, and the judge found nothing wrong in their traces. Of ${same + elsewhere + never} runs that went wrong because of an added bug, it found ${same} at the right event and ${elsewhere} at another, and missed ${never}.`,
    );
    return;
  }
  const [shortest] = counterexample;
  complain(`${String(errorInstance)}\n${JSON.stringify(shortest)}`);
  complain(await keep(shortest, seed));
  process.exitCode = 1;
}

const [runs, seed] = [Number(values.count), Number(values.seed)];
if (values.help === true) print(HELP);
else if (!areCapabilities(wanted)) {
  complain(
    `--with must be "random", or capabilities that go together: ${CAPABILITIES.join(', ')}.`,
  );
  process.exitCode = 2;
} else if (Number.isSafeInteger(runs) && runs > 0 && Number.isSafeInteger(seed)) {
  await soak(runs, seed);
} else {
  complain('--count must be a whole number, 1 or more, and --seed a whole number.');
  process.exitCode = 2;
}
