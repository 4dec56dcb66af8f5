import type { ValidationProblem } from '../core/history/validation-problem.js';
import { CAPABILITY_NAMES, type CapabilityName } from '../core/raft/capabilities.js';
import {
  LOG_ANSWER_NAMES,
  type LogSheet,
  type LogAnswerName,
} from '../teaching/log-questions/log-sheet.js';
import { LESSON_NAMES, type LessonName } from '../teaching/scenarios/lesson-names.js';
import { scenarioToJson, type ScenarioDocument } from '../teaching/scenarios/scenario-document.js';
import { isBuiltInChallenge } from '../teaching/scenarios/challenge-names.js';
import { SCENARIO_NAMES, type ScenarioName } from '../teaching/scenarios/scenario-names.js';
import { parseLogSheetHash } from './parse-logs-link.js';
import { parseScenario } from './run-file.js';

/** A lecturer's class, as plain JSON. Its file, link, stored copy, presentation and hand-out are derived from this value. */
export interface ClassDocument {
  /** It is empty for a link from before classes had names. */
  readonly name: string;
  readonly items: readonly ClassItem[];
}

/** A built-in item has a title only if the lecturer has renamed it. */
export type ClassItem = RunItem | LogsItem | (BuiltInItem & { readonly title?: string });

export interface RunItem {
  readonly title: string;
  /** The JSON of a run, scenario or lesson file. */
  readonly run: unknown;
}

export interface LogsItem {
  readonly title: string;
  /** The text after `#logs=` in a link. */
  readonly logs: string;
  /** Default: the title. */
  readonly headline?: string;
  readonly why?: string;
}

export type BuiltInItem =
  | { readonly lesson: LessonName }
  | { readonly scenario: ScenarioName }
  | { readonly comparison: CapabilityName };

export const CLASS_ITEM_KINDS = ['run', 'logs', 'lesson', 'scenario', 'comparison'] as const;

/** The maximum length of a class's name and of an item's title. */
export const MAX_TITLE_LENGTH = 80;
export const MAX_CLASS_ITEMS = 1000;

/** Returns the problem with a class of this many items, if it has one. It is the one that a file gets. */
export const findItemCountProblems = (count: number): readonly ValidationProblem[] =>
  count > MAX_CLASS_ITEMS
    ? [{ kind: 'too-many', path: 'items', of: 'items', count, most: MAX_CLASS_ITEMS }]
    : [];

export const CLASS_SCENARIO_NAMES: readonly ScenarioName[] = SCENARIO_NAMES.filter(
  (name) => !isBuiltInChallenge(name),
);

export const BUILT_IN_ITEMS: readonly BuiltInItem[] = [
  ...LESSON_NAMES.map((lesson) => ({ lesson })),
  ...CLASS_SCENARIO_NAMES.map((scenario) => ({ scenario })),
  ...CAPABILITY_NAMES.map((comparison) => ({ comparison })),
];

export const kindOfItem = (item: ClassItem): (typeof CLASS_ITEM_KINDS)[number] =>
  CLASS_ITEM_KINDS.find((kind) => kind in item)!;

/** Returns a name such as `scenario/figure-8`. */
export function builtInItemName(item: BuiltInItem): string {
  if ('comparison' in item) return `comparison/${item.comparison}`;
  return 'lesson' in item ? `lesson/${item.lesson}` : `scenario/${item.scenario}`;
}

export const findBuiltInItem = (name: string): BuiltInItem | undefined =>
  BUILT_IN_ITEMS.find((item) => builtInItemName(item) === name);

/** Returns a run as an item. The copy through JSON leaves out undefined fields, as a file does. */
export const runItemOf = (title: string, document: ScenarioDocument): RunItem => ({
  title,
  run: JSON.parse(JSON.stringify(scenarioToJson(document))),
});

export const logSheetOfItem = ({ logs }: Pick<LogsItem, 'logs'>): LogSheet =>
  parseLogSheetHash(`#logs=${logs}`);

/** Returns the first page of typed logs, or the page of one of their answers. */
export const logSlideOfItem = (item: LogsItem, answer: LogAnswerName | null = null): LogSheet => ({
  question: logSheetOfItem(item).question,
  hidden: LOG_ANSWER_NAMES.filter((name) => name !== answer),
  slide: { title: item.headline ?? item.title, why: item.why ?? '' },
});

/** What the lecturer's own item contains. At most one field is set, and none for a built-in item. */
export interface ItemContent {
  readonly document?: ScenarioDocument;
  readonly logSheet?: LogSheet;
  readonly problems?: readonly ValidationProblem[];
}

export function contentOfItem(item: ClassItem): ItemContent {
  if ('logs' in item) return { logSheet: logSlideOfItem(item) };
  if (!('run' in item)) return {};
  const parsed = parseScenario(item.run);
  return parsed.ok ? { document: parsed.value } : { problems: parsed.problems };
}
