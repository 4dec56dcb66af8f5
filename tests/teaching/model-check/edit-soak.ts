/*
 * Compares the search's verdicts on generated edits with an oracle: a much longer random search that has other seeds
 * and an independent judge. An edit is unsafe if that judge has seen it fail, in the oracle's run or in the search's.
 * For edits of capabilities, the oracle also has its own moves.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { withRequiredCapabilities } from '../../../src/core/raft/capabilities.js';
import { advanceWorldOneEvent } from '../../../src/core/simulation/advance-world.js';
import { createWorld } from '../../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { printLine } from '../../../src/node/terminal/terminal-output.js';
import type { Counterexample } from '../../../src/teaching/model-check/confirm-in-simulation.js';
import { driveRandomly } from '../../../src/teaching/model-check/driver/drive-randomly.js';
import { DrivenRun } from '../../../src/teaching/model-check/driver/driven-run.js';
import {
  DEFAULT_CLUSTER_SIZES,
  searchForCounterexample,
  verdictOf,
  type ModelCheckQuery,
} from '../../../src/teaching/model-check/find-counterexample.js';
import { mechanicalEdits, type MechanicalEdit } from './mechanical-edits.js';
import { createOracleJudge, playOracleRun, type OracleFinding } from './oracle-runs.js';
import { capabilitiesNeededByEdits } from '../../../src/core/edits/edit-requirements.js';

/** How many edits of Figure 2 may be used to improve the search. The others only measure it. */
const TUNING_EDITS = 300;

export const EDIT_SETS = {
  'figure-2': () => mechanicalEdits('figure-2').slice(0, TUNING_EDITS),
  capabilities: () => mechanicalEdits('capabilities'),
  'held-back': () => mechanicalEdits('figure-2').slice(TUNING_EDITS),
} as const;

export interface EditSoakOptions {
  readonly set: keyof typeof EDIT_SETS;
  readonly count: number;
  readonly scale: number;
  /** This process takes the edits number `part`, `part + parts`, and so on, counting from 1. */
  readonly part: number;
  readonly parts: number;
  readonly resultsFile: string | undefined;
  readonly isOracleOnly: boolean;
}

/** One line of the results file. */
interface OracleResult {
  readonly edit: MechanicalEdit;
  /** The smallest cluster that failed, or null if none did. */
  readonly size: number | null;
  /** The number of runs at that size, or at all sizes if none failed. */
  readonly runs: number;
  readonly kind: OracleFinding | null;
  /** The seed of the failing run, for both its simulation and its driver. */
  readonly seed: number | null;
}

interface SearchOutcome {
  readonly verdict: string;
  /** The size of the counterexample, if there is one and the independent judge confirms it. */
  readonly confirmedSize: number | null;
  readonly isAccused: boolean;
}

interface Comparison {
  readonly oracle: OracleResult;
  /** One outcome for each of `CONFIGURATIONS`. */
  readonly searches: readonly SearchOutcome[];
}

const ORACLE_RUNS = [
  { size: 3, runs: 5000 },
  { size: 4, runs: 1000 },
  { size: 5, runs: 1000 },
] as const;

/** Most failures of a membership change need a fourth server. */
const MEMBERSHIP_ORACLE_RUNS = [
  { size: 3, runs: 2000 },
  { size: 4, runs: 5000 },
  { size: 5, runs: 2000 },
] as const;

/** Far above the seeds that the search gives to the driver. */
const FIRST_ORACLE_SEED = 1_000_000;

const CONFIGURATIONS = [
  { nodes: [3], maxMissedShare: 0.02 },
  { nodes: DEFAULT_CLUSTER_SIZES, maxMissedShare: 0 },
] as const;

const MAX_MISSED_SHARE_OF_CAPABILITIES = 0.05;

const nameOf = ({ line, text }: MechanicalEdit): string => `${line}='${text}'`;

const describeOracleResult = ({ size, runs, kind }: OracleResult): string =>
  size === null ? `nothing in ${runs} runs` : `${kind} in run ${runs} with ${size} nodes`;

function rulesOf({ line, text }: MechanicalEdit): Omit<ModelCheckQuery, 'nodes'> {
  const edits = { [line]: text };
  return { edits, capabilities: withRequiredCapabilities(capabilitiesNeededByEdits(edits)) };
}

function askOracle(edit: MechanicalEdit, scale: number): OracleResult {
  const rules = rulesOf(edit);
  const changesVoters = rules.capabilities.some((name) =>
    ['joint-consensus', 'single-server'].includes(name),
  );
  let total = 0;
  for (const { size, runs: maxRuns } of changesVoters ? MEMBERSHIP_ORACLE_RUNS : ORACLE_RUNS) {
    for (let runs = 1; runs <= maxRuns * scale; runs++, total++) {
      const seed = FIRST_ORACLE_SEED + total;
      const cluster = { ...rules, seed, nodes: size };
      const { finding: kind } =
        rules.capabilities.length > 0
          ? playOracleRun(cluster)
          : driveRandomly(new DrivenRun(cluster, createOracleJudge), seed);
      if (kind !== null) return { edit, size, runs, kind, seed };
    }
  }
  return { edit, size: null, runs: total, kind: null, seed: null };
}

function findOrAskOracle(
  edit: MechanicalEdit,
  { scale, resultsFile }: EditSoakOptions,
): OracleResult {
  if (resultsFile === undefined) return askOracle(edit, scale);
  // The file is read for every edit, because another process may be appending to it.
  const lines = existsSync(resultsFile) ? readFileSync(resultsFile, 'utf8').split('\n') : [];
  const saved = lines
    .slice(0, -1)
    .map((line) => JSON.parse(line) as OracleResult)
    .find((result) => nameOf(result.edit) === nameOf(edit));
  if (saved !== undefined) return saved;
  const result = askOracle(edit, scale);
  appendFileSync(resultsFile, `${JSON.stringify(result)}\n`);
  return result;
}

/** Replays a counterexample up to the event at which it claims to fail. Returns the size of its cluster if the judge finds a failure. */
function confirm({ origin, steps }: Counterexample): number | null {
  const judge = createOracleJudge();
  let world = createWorld(origin);
  while (world.events < (steps.at(-1)?.event ?? 0)) {
    const before = world;
    world = advanceWorldOneEvent(before);
    if (judge(before, world) !== null) return world.servers.length;
  }
  return null;
}

function askSearch(edit: MechanicalEdit, nodes: readonly number[]): SearchOutcome {
  const query = { ...rulesOf(edit), nodes };
  const result = runGeneratorToEnd(searchForCounterexample(query));
  const { broken } = result;
  const confirmedSize = broken === null ? null : confirm(broken);
  return { verdict: verdictOf(result), confirmedSize, isAccused: broken !== null };
}

/**
 * Returns the outcome for each configuration. If all sizes together find no counterexample, three servers alone are not
 * searched again. That saves a third of the time, and can only overstate their misses.
 */
function askSearches(edit: MechanicalEdit): readonly SearchOutcome[] {
  const [threeServers, allSizes] = CONFIGURATIONS;
  const outcome = askSearch(edit, allSizes.nodes);
  return [outcome.isAccused ? askSearch(edit, threeServers.nodes) : outcome, outcome];
}

/** Prints the misses and false accusations of each configuration. Returns true if all of them meet their targets. */
function printSummary(comparisons: readonly Comparison[], set: EditSoakOptions['set']): boolean {
  const passes = CONFIGURATIONS.map(({ nodes, maxMissedShare }, i) => {
    const unsafe = comparisons.filter(({ oracle, searches }) =>
      [oracle.size, ...searches.map(({ confirmedSize }) => confirmedSize)].some(
        (size) => size !== null && size <= Math.max(...nodes),
      ),
    );
    const missed = unsafe.filter(({ searches }) => !searches[i]!.isAccused);
    const accused = comparisons.filter(
      ({ searches }) => searches[i]!.isAccused && searches[i]!.confirmedSize === null,
    );
    printLine(
      `\nWith ${nodes.join(', ')} nodes, ${unsafe.length} of ${comparisons.length} edits are unsafe. ` +
        `Missed: ${missed.length}. Falsely accused: ${accused.length}.`,
    );
    for (const [label, listed] of Object.entries({ missed, accused }))
      for (const { oracle, searches } of listed)
        printLine(
          `  ${label}: ${nameOf(oracle.edit)} (search: ${searches[i]!.verdict}; oracle: ${describeOracleResult(oracle)})`,
        );
    const share = set === 'capabilities' ? MAX_MISSED_SHARE_OF_CAPABILITIES : maxMissedShare;
    return accused.length === 0 && missed.length <= share * unsafe.length;
  });
  return passes.every(Boolean);
}

/** Prints a line for each edit, and then a summary. Returns false after a false accusation or too many misses. */
export function soakEdits(options: EditSoakOptions): boolean {
  const { set, count, part, parts, isOracleOnly } = options;
  const edits = EDIT_SETS[set]().filter((_, i) => i < count && i % parts === part - 1);
  const comparisons = edits.map((edit): Comparison => {
    const oracle = findOrAskOracle(edit, options);
    const searches = isOracleOnly ? [] : askSearches(edit);
    const verdicts = searches.map(({ verdict }) => verdict);
    printLine([nameOf(edit), describeOracleResult(oracle), ...verdicts].join('\t'));
    return { oracle, searches };
  });
  return isOracleOnly || printSummary(comparisons, set);
}
