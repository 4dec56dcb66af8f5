import { parseArgs } from 'node:util';
import { lines, needsOf } from '../../core/edits/lines.js';
import { isLine, readLine } from '../../core/edits/read-line.js';
import { toDocument } from '../../core/history/run-file.js';
import { usual } from '../../core/history/run-schema.js';
import { legible, meantBy, nearestOf } from '../../core/history/did-you-mean.js';
import { Run } from '../../core/history/run.js';
import { calledAs } from '../http/called-as.js';
import { enSlips } from '../../i18n/en/slips.js';
import { enSurvival } from '../../i18n/en/survival.js';
import {
  costRows,
  resultSentences,
  stepSentences,
  usefulness,
} from '../../i18n/catalogs/survival.js';
import { atOnce } from '../../core/util/run-to-end.js';
import {
  areCompatible,
  CAPABILITIES,
  complete,
  type CapabilityName,
} from '../../core/raft/capabilities.js';
import { costsOf, type Costs } from '../../teaching/model-check/cost.js';
import type { Played } from '../../teaching/model-check/confirm-in-simulation.js';
import {
  survivalOf,
  USUAL_NODES,
  type Question,
  type Survival,
} from '../../teaching/model-check/find-counterexample.js';
import type { CliOutput } from './output.js';

/*
 * `raftarium survives LINE='…'`: edits lines of Figure 2, and looks for a run that breaks a safety property.
 */

/** Exit codes: nothing was found, something breaks, or the arguments cannot be read. */
const SURVIVES = 0;
const BROKEN = 1;
const WRONG = 2;

/** More nodes would take minutes for two steps. */
const MOST_NODES = 7;

/** Returns the exit code. */
export function survives(args: readonly string[], { out, err }: CliOutput): number {
  let parsed;
  try {
    parsed = parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    err(`${error instanceof Error ? error.message : String(error)}\n${words.seeHelp}`);
    return WRONG;
  }
  const { values, positionals } = parsed;
  if (values.help === true) {
    out(words.help);
    return SURVIVES;
  }
  if (values.list === true) {
    for (const [name, { text }] of Object.entries(lines)) out(`${name.padEnd(24)} ${text}`);
    return SURVIVES;
  }
  const question = questionIn(positionals, values.nodes, values.capabilities);
  if ('errors' in question) {
    for (const error of question.errors) err(error);
    return WRONG;
  }
  const { broken, searched } = atOnce(survivalOf(question));
  const cost = atOnce(costsOf(question));
  if (values.json === true) out(JSON.stringify(asData({ broken, searched }, cost)));
  else for (const line of asText({ broken, searched }, cost)) out(line);
  return broken === null ? SURVIVES : BROKEN;
}

const options = {
  help: { type: 'boolean', short: 'h' },
  list: { type: 'boolean' },
  json: { type: 'boolean' },
  nodes: { type: 'string' },
  capabilities: { type: 'string' },
} as const;

function questionIn(
  written: readonly string[],
  sizes = USUAL_NODES.join(),
  added?: string,
): Question | { readonly errors: readonly string[] } {
  const edits: Record<string, string> = {};
  const errors = written.flatMap((one) => {
    const at = one.indexOf('=');
    const name = at < 0 ? one : one.slice(0, at).trim();
    if (!isLine(name)) return words.noLine(name, nearestOf(name, Object.keys(lines)));
    const typed = at < 0 ? '' : one.slice(at + 1);
    const read = readLine(name, typed);
    if (!read.ok)
      return words.slip(name, typed, read.slip.from, enSlips(read.slip.reason, meantBy(read.slip)));
    edits[name] = read.text;
    return [];
  });
  const nodes = sizes.split(',').map(Number);
  if (!nodes.every((size) => Number.isInteger(size) && size >= 1 && size <= MOST_NODES)) {
    errors.push(words.nodes);
  }
  const names = added?.split(',').filter((name) => name !== '') ?? needsOf(edits);
  const capabilities = names.filter((name): name is CapabilityName =>
    CAPABILITIES.some((one) => one === name),
  );
  if (capabilities.length < names.length) errors.push(words.capabilities);
  if (!areCompatible(capabilities)) errors.push(words.excluded);
  if (written.length === 0) errors.push(words.noEdit);
  return errors.length > 0
    ? { errors }
    : {
        edits,
        capabilities: complete(capabilities),
        nodes: [...new Set(nodes)].toSorted((a, b) => a - b),
      };
}

const fileOf = ({ origin }: Played) => toDocument(new Run(origin).data(), usual.view);

const asData = ({ broken, searched }: Survival, cost: Costs) =>
  broken === null
    ? { survives: true, searched, cost }
    : {
        survives: false,
        property: broken.harm,
        steps: broken.steps.length,
        run: fileOf(broken),
        cost,
      };

function asText({ broken, searched }: Survival, cost: Costs): readonly string[] {
  const { steps, nodes, randomRuns } = searched;
  const found =
    broken === null
      ? [enSurvival.held(steps, nodes[0] ?? 0, randomRuns.toLocaleString('en'))]
      : [
          enSurvival.broken(broken.harm, broken.steps.length),
          ...broken.steps.map(
            (step, i) =>
              `  ${i + 1}. ${[...stepSentences(step, enSurvival), ...resultSentences(step, enSurvival)].join(' ')}`,
          ),
        ];
  const { figure2, edited } = cost;
  return [
    ...found,
    `${usefulness(cost, enSurvival)} ${enSurvival.cost}:`,
    ...costRows.map(([key, shown]) =>
      words.cost(enSurvival.costs[key], shown(figure2[key]), shown(edited[key])),
    ),
  ];
}

const words = {
  help: `Changes lines of Figure 2 of the Raft paper, and looks for a run that breaks a safety property.

  ${calledAs('survives')} LINE='EXPRESSION' … [--json] [--nodes 3,4,5] [--capabilities NAME,…]
  ${calledAs('survives')} --list

For example, majority='floor(n / 2)'. --list shows the lines with their names; docs/edit-figure-2.md explains the language.
--nodes sets the sizes of the clusters, 1 to ${MOST_NODES}. --capabilities adds what real systems have: ${CAPABILITIES.join(', ')}.
Without it, the cluster has the capabilities that the edited lines belong to.
--json prints the result as JSON; its "run" is a file that the page can open.

The exit code is 0 if nothing was found, 1 if a run breaks something, and 2 if the arguments cannot be read.`,
  seeHelp: 'See --help.',
  noEdit: `Which line do you want to change? For example: majority='floor(n / 2)'. --list shows all lines.`,
  noLine: (name: string, nearest: string | null) =>
    `${legible(name)}: there is no such line. ${nearest === null ? '--list shows all lines.' : `Did you mean ${nearest}?`}`,
  /** Puts a caret below the error. */
  slip: (name: string, typed: string, at: number, slip: string) =>
    `${name}=${typed.replaceAll(/\s/g, ' ')}\n${' '.repeat(name.length + 1 + at)}^ ${slip}`,
  nodes: `--nodes must be numbers from 1 to ${MOST_NODES}, such as 3,4,5.`,
  capabilities: `--capabilities must be among ${CAPABILITIES.join(', ')}.`,
  excluded: '--capabilities can have joint-consensus or single-server, but not both.',
  cost: (what: string, figure2: string, edited: string) =>
    `  ${`${what}:`.padEnd(23)} ${figure2} → ${edited}`,
};
