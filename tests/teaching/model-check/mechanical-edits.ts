/* Generates small edits from the syntax trees of the editable lines, so that nobody chooses what the search is tested on. */
import {
  EDITABLE_LINES,
  lineVariablesOf,
  type EditableLineName,
} from '../../../src/core/edits/editable-lines.js';
import { formatExpression } from '../../../src/core/edits/format-expression.js';
import { parseExpression, type ExpressionTree } from '../../../src/core/edits/parse-expression.js';
import { validateEditedLine } from '../../../src/core/edits/validate-line.js';
import { OLDEST_LINE_VARIABLES } from '../../support/oldest-line-variables.js';

export interface MechanicalEdit {
  readonly line: EditableLineName;
  readonly text: string;
}

/** Returns replacements for one node of a tree. They may have the wrong type, because the editor's check follows. */
type Mutation = (
  tree: ExpressionTree,
  parent: ExpressionTree | null,
  variables: readonly string[],
) => readonly ExpressionTree[];

type Operation = Extract<ExpressionTree, { kind: 'operation' }>;

const COMPARISONS = ['≥', '>', '=', '≠', '≤', '<', '∈', '∉'] as const;

const isOperation = (tree: ExpressionTree | null, ...operators: string[]): boolean =>
  tree?.kind === 'operation' && operators.includes(tree.operator);

const partsOf = (tree: ExpressionTree | null): Operation['parts'] =>
  tree?.kind === 'operation' ? tree.parts : [];

const dropOperand: Mutation = (tree) =>
  isOperation(tree, 'and', 'or', 'min', 'max') ? partsOf(tree) : [];

const changeComparison: Mutation = (tree) =>
  tree.kind === 'operation' && isOperation(tree, ...COMPARISONS)
    ? COMPARISONS.map((operator) => ({ ...tree, operator }))
    : [];

const shiftByOne: Mutation = (tree, parent) => {
  // Shifting the whole sum, or the other side of the comparison, has the same effect.
  const isLeftSide = isOperation(parent, ...COMPARISONS) && partsOf(parent)[0] === tree;
  if (isLeftSide || isOperation(parent, '+', '-')) return [];
  return [1, -1].map((by) => shift(tree, by));
};

/** Adds a number to an expression, and merges it with a constant that the expression ends in. */
function shift(tree: ExpressionTree, by: number): ExpressionTree {
  if (tree.kind === 'number') return { ...tree, value: tree.value + by };
  const [left, right] = partsOf(tree);
  const [base, offset] =
    isOperation(tree, '+', '-') && left !== undefined && right?.kind === 'number'
      ? [left, by + (isOperation(tree, '+') ? right.value : -right.value)]
      : [tree, by];
  if (offset === 0) return base;
  return parseExpression(
    `(${formatExpression(base)}) ${offset > 0 ? '+' : '-'} ${Math.abs(offset)}`,
  );
}

const swapVariable: Mutation = (tree, parent, variables) => {
  if (tree.kind !== 'name') return [];
  // A variable that is compared with itself is only another way to write a constant.
  const taken = isOperation(parent, ...COMPARISONS) ? partsOf(parent).map(formatExpression) : [];
  const names = [...variables, 'null'].filter((name) => !taken.includes(name));
  return names.map((name) => ({ ...tree, name }));
};

/** Replaces a whole line by a constant or a variable. A line that is a single word also gets simple uses of variables. */
const replaceLine: Mutation = (tree, parent, variables) => {
  if (parent !== null) return [];
  const values = variables.flatMap((name) => [name, `|${name}|`]);
  const forms = tree.kind === 'operation' ? [] : ['not _', '_ > 0', '_ = 0', '_ + 1', '_ - 1'];
  const uses = forms.flatMap((form) => values.map((value) => form.replace('_', value)));
  return ['true', 'false', ...values, '0', '1', ...uses].map((text) => parseExpression(text));
};

const MUTATIONS = [dropOperand, changeComparison, shiftByOne, swapVariable, replaceLine];

/** Multiplies a duration. A shift by one millisecond would hardly change it. */
const scaleDuration: Mutation = (tree, parent) => {
  const isDuration = /^(?:[\d.]+ \* )?electionTimeout$/.test(formatExpression(tree));
  if (!isDuration || isOperation(parent, '*')) return [];
  return [1.2, 0.5, 1.05, 2].map((factor) => parseExpression(`${factor} * electionTimeout`));
};

/** Replaces a comparison by one of its left side with a small number. */
const compareWithConstant: Mutation = (tree) => {
  const [left] = isOperation(tree, ...COMPARISONS) ? partsOf(tree) : [];
  if (left === undefined) return [];
  return ['> 0', '> 1'].map((rest) => parseExpression(`${formatExpression(left)} ${rest}`));
};

const CAPABILITY_MUTATIONS = [...MUTATIONS, scaleDuration, compareWithConstant];

/** Takes the first item of every list, then the second item of every list, and so on. */
function interleave<T>(lists: readonly (readonly T[])[]): T[] {
  const length = Math.max(0, ...lists.map((list) => list.length));
  return Array.from({ length }, (_, i) => lists.flatMap((list) => list.slice(i, i + 1))).flat();
}

/** Returns the mutants of a tree, in one list for each node that the mutation is applied to. */
function mutantsByNode(
  tree: ExpressionTree,
  parent: ExpressionTree | null,
  mutate: (tree: ExpressionTree, parent: ExpressionTree | null) => readonly ExpressionTree[],
): (readonly ExpressionTree[])[] {
  const below = (child: ExpressionTree, rebuild: (mutant: ExpressionTree) => ExpressionTree) =>
    mutantsByNode(child, tree, mutate).map((mutants) => mutants.map(rebuild));
  const own = mutate(tree, parent);
  if (tree.kind === 'item')
    return [
      own,
      ...below(tree.list, (list) => ({ ...tree, list })),
      ...below(tree.index, (index) => ({ ...tree, index })),
    ];
  if (tree.kind !== 'operation') return [own];
  return [
    own,
    ...tree.parts.flatMap((part, i) =>
      below(part, (mutant) => ({ ...tree, parts: tree.parts.with(i, mutant) })),
    ),
  ];
}

/** Returns the valid edits of a line. Any prefix of the list mixes the kinds of mutation and the places in the line. */
export function mechanicalEditsOfLine(line: EditableLineName): readonly string[] {
  const { text: original, own = {}, needs } = EDITABLE_LINES[line];
  // Leave out the newer variables, so that the edits stay those that the guide has measured.
  const oldest = OLDEST_LINE_VARIABLES[line]?.split(' ') ?? [];
  const variables = lineVariablesOf(line)
    .map(({ name }) => name)
    .filter((name) => (name === 'n' ? 'n' in own : oldest.includes(name)));
  const isValid = (text: string): boolean => text !== original && validateEditedLine(line, text).ok;
  const byMutation = (needs.length === 0 ? MUTATIONS : CAPABILITY_MUTATIONS).map((mutation) =>
    mutantsByNode(parseExpression(original), null, (tree, parent) =>
      mutation(tree, parent, variables),
    ).map((mutants) => mutants.map((mutant) => formatExpression(mutant)).filter(isValid)),
  );
  return [...new Set(interleave(byMutation.map((byNode) => interleave(byNode))))];
}

/** Returns all edits of Figure 2, or of the capabilities. The lines take turns, so any prefix of the list is spread evenly over them. */
export function mechanicalEdits(
  of: 'figure-2' | 'capabilities' = 'figure-2',
): readonly MechanicalEdit[] {
  const lines = (Object.keys(EDITABLE_LINES) as EditableLineName[]).filter(
    (line) => (EDITABLE_LINES[line].needs.length === 0) === (of === 'figure-2'),
  );
  return interleave(
    lines.map((line) => mechanicalEditsOfLine(line).map((text) => ({ line, text }))),
  );
}

/** Edits that users have reported. The search was written to find them. */
export const REPORTED_EDITS: readonly MechanicalEdit[] = [
  { line: 'keeps-entries', text: 'false' },
  { line: 'ready-to-change', text: 'committedTerm > 0' },
  { line: 'lease', text: '1.2 * electionTimeout' },
];
