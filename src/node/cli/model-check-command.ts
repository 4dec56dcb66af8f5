import { EDITABLE_LINES } from '../../core/edits/editable-lines.js';
import { isEditableLineName, validateEditedLine } from '../../core/edits/validate-line.js';
import { toRunFileJson } from '../../core/history/run-file-json.js';
import { RUN_FILE_DEFAULTS } from '../../core/history/run-validators.js';
import {
  formatUntrustedName,
  suggestNameForError,
  findSimilarName,
} from '../../core/history/did-you-mean.js';
import { Run } from '../../core/history/run.js';
import { findDoc } from '../terminal/find-doc.js';
import { formatCliInvocation } from '../terminal/format-cli-invocation.js';
import { enExpressionErrors } from '../../i18n/en/expression-errors.js';
import { enCounterexampleSearch } from '../../i18n/en/counterexample-search.js';
import {
  PERFORMANCE_METRIC_FORMATTERS,
  formatCoverage,
  formatFinding,
  formatIdleEdit,
  listCounterexampleSteps,
  formatPerformanceVerdict,
} from '../../i18n/catalogs/counterexample-search.js';
import { runGeneratorToEnd } from '../../core/util/progress-generators.js';
import {
  areCapabilitiesCompatible,
  CAPABILITY_NAMES,
  withRequiredCapabilities,
  type CapabilityName,
} from '../../core/raft/capabilities.js';
import {
  measureEditPerformance,
  type EditPerformanceComparison,
} from '../../teaching/model-check/measure-edit-performance.js';
import { SETTING_LIMITS } from '../../core/simulation/settings.js';
import type { Origin } from '../../core/simulation/world.js';
import {
  searchForCounterexample,
  defaultClusterSizesIncluding,
  verdictOf,
  type ModelCheckQuery,
  type ModelCheckResult,
} from '../../teaching/model-check/find-counterexample.js';
import { listIdleEditNotes } from '../../teaching/model-check/idle-edits.js';
import { capabilitiesToSearch } from '../../teaching/model-check/searched-capabilities.js';
import type { CliOutput } from './output.js';
import { parseArguments } from './parse-arguments.js';

/*
 * `raftarium survives LINE='…'`: edits lines of Figure 2, and looks for a run that breaks a safety property.
 */

/** Exit codes: the search found nothing, it found a violation, a crash or a stall, or an edit was not tested. */
const EXIT_SURVIVES = 0;
const EXIT_BROKEN = 1;
const EXIT_UNTESTED = 2;

const [, MAX_NODES] = SETTING_LIMITS.nodes;

/** The default cluster sizes. They include seven, which exposes a hard-coded quorum that happens to work with five. */
const DEFAULT_SIZES = defaultClusterSizesIncluding(7).join();

/** Runs `raftarium survives` and returns the exit code. */
export function runModelCheckCommand(args: readonly string[], { out, err }: CliOutput): number {
  const parsed = parseArguments(args, options, err);
  if (parsed === null) return EXIT_UNTESTED;
  const { values, positionals } = parsed;
  if (values.help === true) {
    out(words.help);
    return EXIT_SURVIVES;
  }
  if (values.list === true) {
    for (const [name, { text }] of Object.entries(EDITABLE_LINES))
      out(`${name.padEnd(24)} ${text}`);
    return EXIT_SURVIVES;
  }
  const query = parseQuery(positionals, values.nodes, values.capabilities);
  if ('errors' in query) {
    for (const error of query.errors) err(error);
    return EXIT_UNTESTED;
  }
  const result = runGeneratorToEnd(searchForCounterexample(query));
  const cost = runGeneratorToEnd(measureEditPerformance(query));
  const idleEdits = listIdleEditNotes(query);
  const code = exitCodeOf(result, idleEdits.length > 0);
  if (values.json === true) out(JSON.stringify(toJsonReport(result, cost, code === EXIT_SURVIVES)));
  else if (code !== EXIT_UNTESTED) for (const line of formatReport(result, cost)) out(line);
  for (const note of idleEdits)
    (values.json === true ? err : out)(formatIdleEdit(note, enCounterexampleSearch));
  return code;
}

function exitCodeOf(result: ModelCheckResult, hasIdleEdits: boolean): number {
  if (verdictOf(result) !== 'nothing-found') return EXIT_BROKEN;
  return hasIdleEdits ? EXIT_UNTESTED : EXIT_SURVIVES;
}

const options = {
  help: { type: 'boolean', short: 'h' },
  list: { type: 'boolean' },
  json: { type: 'boolean' },
  nodes: { type: 'string' },
  capabilities: { type: 'string' },
} as const;

function parseQuery(
  editArgs: readonly string[],
  sizes = DEFAULT_SIZES,
  capabilityList?: string,
): ModelCheckQuery | { readonly errors: readonly string[] } {
  const edits: Record<string, string> = {};
  const errors: string[] = [];
  for (const item of editArgs) {
    const edit = parseEdit(item);
    if ('error' in edit) errors.push(edit.error);
    else if (edit.name in edits) errors.push(words.twice(edit.name));
    else edits[edit.name] = edit.text;
  }
  const nodes = sizes.split(',').map(Number);
  if (!nodes.every((size) => Number.isInteger(size) && size >= 1 && size <= MAX_NODES)) {
    errors.push(words.nodes);
  }
  const names =
    capabilityList?.split(',').filter((name) => name !== '') ?? capabilitiesToSearch(edits);
  const capabilities = names.filter((name): name is CapabilityName =>
    CAPABILITY_NAMES.some((item) => item === name),
  );
  if (capabilities.length < names.length) errors.push(words.capabilities);
  if (!areCapabilitiesCompatible(capabilities)) errors.push(words.excluded);
  if (editArgs.length === 0) errors.push(words.noEdit);
  if (errors.length > 0) return { errors };
  return {
    edits,
    capabilities: withRequiredCapabilities(capabilities),
    nodes: [...new Set(nodes)].toSorted((a, b) => a - b),
  };
}

/** Reads `NAME=EXPRESSION`. */
function parseEdit(item: string): { name: string; text: string } | { error: string } {
  const equalsAt = item.indexOf('=');
  const name = equalsAt < 0 ? item : item.slice(0, equalsAt).trim();
  if (!isEditableLineName(name))
    return { error: words.noLine(name, findSimilarName(name, Object.keys(EDITABLE_LINES))) };
  const expression = equalsAt < 0 ? '' : item.slice(equalsAt + 1);
  const parsed = validateEditedLine(name, expression);
  if (parsed.ok) return { name, text: parsed.text };
  const message = enExpressionErrors(parsed.error.reason, suggestNameForError(parsed.error));
  return { error: words.expressionError(name, expression, parsed.error.from, message) };
}

const toRunFile = (origin: Origin) =>
  toRunFileJson(new Run(origin).toData(), RUN_FILE_DEFAULTS.view);

function toJsonReport(
  result: ModelCheckResult,
  cost: EditPerformanceComparison,
  survives: boolean,
): object {
  const { broken, stall, searched } = result;
  const verdict = verdictOf(result);
  if (broken !== null) {
    const { violation: property, steps, origin } = broken;
    return {
      survives,
      verdict,
      property,
      steps: steps.length,
      run: toRunFile(origin),
      cost,
    };
  }
  return {
    survives,
    verdict,
    ...(stall !== null && {
      stall: {
        kind: stall.kind,
        majority: stall.majority,
        ...('server' in stall && { server: stall.server }),
        run: toRunFile(stall.origin),
      },
    }),
    searched,
    cost,
  };
}

function formatReport(
  result: ModelCheckResult,
  cost: EditPerformanceComparison,
): readonly string[] {
  const finding = formatFinding(result, enCounterexampleSearch);
  const coverage =
    verdictOf(result) === 'unsafe' ? [] : [formatCoverage(result, enCounterexampleSearch)];
  if (finding !== null) {
    const steps = listCounterexampleSteps(result, enCounterexampleSearch);
    return [...finding, ...steps.map(({ text }, i) => `  ${i + 1}. ${text}`), ...coverage];
  }
  const { figure2, edited } = cost;
  return [
    enCounterexampleSearch.survived,
    ...coverage,
    `${formatPerformanceVerdict(cost, enCounterexampleSearch)} ${enCounterexampleSearch.cost}:`,
    ...PERFORMANCE_METRIC_FORMATTERS.map(([key, format]) =>
      words.cost(enCounterexampleSearch.costs[key], format(figure2[key]), format(edited[key])),
    ),
  ];
}

const words = {
  help: `Changes lines of Figure 2 of the Raft paper, and looks for a run that breaks a safety property, crashes a server or gets stuck.

  ${formatCliInvocation('survives')} LINE='EXPRESSION' … [--json] [--nodes ${DEFAULT_SIZES}] [--capabilities NAME,…]
  ${formatCliInvocation('survives')} --list

For example, majority='floor(n / 2)'. --list shows the lines with their names.
For the language, see ${findDoc('docs/reference/editable-lines.md')}
--nodes sets the sizes of the clusters, 1 to ${MAX_NODES}. --capabilities adds what real systems have: ${CAPABILITY_NAMES.join(', ')}.
Without it, the cluster has the capabilities in which the edited lines matter.
--json prints the result as JSON; its "run" is a file that the page can open.

The exit code is 0 if the search finds nothing, 1 if it finds such a run, and 2 if an edit cannot be read or was not tested.`,
  noEdit: `Which line do you want to change? For example: majority='floor(n / 2)'. --list shows all lines.`,
  noLine: (name: string, nearest: string | null) =>
    `${formatUntrustedName(name)}: there is no such line. ${nearest === null ? '--list shows all lines.' : `Did you mean ${nearest}?`}`,
  twice: (name: string) => `${name}: this line is edited twice. Keep one of the edits.`,
  /** Puts a caret below the error. */
  expressionError: (name: string, expression: string, column: number, message: string) =>
    `${name}=${expression.replaceAll(/\s/g, ' ')}\n${' '.repeat(name.length + 1 + column)}^ ${message}`,
  nodes: `--nodes must be numbers from 1 to ${MAX_NODES}, such as 3,4,5.`,
  capabilities: `--capabilities must be among ${CAPABILITY_NAMES.join(', ')}.`,
  excluded: '--capabilities can have joint-consensus or single-server, but not both.',
  cost: (what: string, figure2: string, edited: string) =>
    `  ${`${what}:`.padEnd(23)} ${figure2} → ${edited}`,
};
