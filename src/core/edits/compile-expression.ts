import type { NodeId } from '../raft/node.js';
import { EXPRESSION_FUNCTIONS, type ExpressionTree } from './parse-expression.js';
import { ExpressionException } from './expression-error.js';
import type { ExpressionType, ExpressionValueByType } from './expression-types.js';

/** The variables that an expression can use. The compiled expression receives their values in this order. */
export type ExpressionScope = readonly (readonly [name: string, type: ExpressionType])[];

/** Computes a value from the values of the names in scope. */
type Compute<T extends ExpressionType> = (values: unknown[]) => ExpressionValueByType[T];

/** A value's type, and how to compute it. */
type TypedValue = {
  readonly [T in ExpressionType]: { readonly type: T; readonly compute: Compute<T> };
}[ExpressionType];

const typedValue = <T extends ExpressionType>(type: T, compute: Compute<T>) =>
  ({ type, compute }) as TypedValue;

const CONSTANTS: ReadonlyMap<string, TypedValue> = new Map([
  ['true', typedValue('boolean', () => true)],
  ['false', typedValue('boolean', () => false)],
  ['null', typedValue('node', () => null)],
]);

/** The variable that ranges over the servers inside `count(...)`. */
const COUNT_VARIABLE = 'i';

/**
 * Compiles a syntax tree into a function. Throws an `ExpressionException` for a wrong type or an unknown name. The
 * compiled function can therefore fail only by reading a log entry that does not exist.
 */
export function compileExpression<T extends ExpressionType>(
  tree: ExpressionTree,
  scope: ExpressionScope,
  type: T,
): Compute<T> {
  return new Compiler(scope).compileAs(tree, type);
}

class Compiler {
  readonly #scope: ExpressionScope;
  /** True within `count`, whose `i` stands for each server. */
  #isInCount = false;

  constructor(scope: ExpressionScope) {
    this.#scope = scope;
  }

  compileAs<T extends ExpressionType>(tree: ExpressionTree, type: T): Compute<T> {
    const actual = this.#compileNode(tree);
    if (actual.type !== type) {
      throw new ExpressionException(tree, { kind: 'type', expected: type, found: actual.type });
    }
    return actual.compute as Compute<T>;
  }

  #compileNode(tree: ExpressionTree): TypedValue {
    switch (tree.kind) {
      case 'number':
        return typedValue('number', () => tree.value);
      case 'name':
        return this.#compileName(tree, tree.name);
      case 'item':
        return this.#compileItem(tree);
      case 'operation':
        return this.#compileOperation(tree);
    }
  }

  #compileName(tree: ExpressionTree, name: string): TypedValue {
    const constant = CONSTANTS.get(name);
    if (constant !== undefined) return constant;
    const at = this.#scope.findIndex(([candidate]) => candidate === name);
    if (at >= 0) {
      return {
        type: this.#scope[at]?.[1],
        compute: (values: unknown[]) => values[at],
      } as TypedValue;
    }
    const known = [...this.#names(), ...EXPRESSION_FUNCTIONS, ...CONSTANTS.keys()];
    throw this.#unknownName(tree, name, known);
  }

  #compileItem(tree: Extract<ExpressionTree, { kind: 'item' }>): TypedValue {
    const { list, index, field } = tree;
    const actual = this.#compileNode(list);
    if (actual.type === 'indexes' && field === null) {
      const isCountVariable = index.kind === 'name' && index.name === COUNT_VARIABLE;
      if (this.#isInCount && isCountVariable) {
        const counterSlot = this.#scope.length;
        return typedValue('number', (values) => values[counterSlot] as number);
      }
      throw new ExpressionException(tree, { kind: 'type', expected: 'number', found: 'indexes' });
    }
    if (actual.type !== 'log') {
      throw new ExpressionException(list, { kind: 'type', expected: 'log', found: actual.type });
    }
    if (field !== 'term') {
      throw this.#unknownName(tree, field ?? '', ['term']);
    }
    const log = actual.compute;
    const at = this.compileAs(index, 'number');
    return typedValue('number', (values) => log(values)(at(values)));
  }

  #compileOperation(tree: Extract<ExpressionTree, { kind: 'operation' }>): TypedValue {
    const { operator, parts } = tree;
    const part = (i: number) => parts[i] ?? throwValueMissing(tree);
    const number = (i: number) => this.compileAs(part(i), 'number');
    const boolean = (i: number) => this.compileAs(part(i), 'boolean');
    switch (operator) {
      case 'or':
      case 'and': {
        const [a, b] = [boolean(0), boolean(1)];
        return typedValue('boolean', operator === 'or' ? (v) => a(v) || b(v) : (v) => a(v) && b(v));
      }
      case 'not': {
        const operand = boolean(0);
        return typedValue('boolean', (values) => !operand(values));
      }
      case '+':
      case '-':
      case '*':
      case '/':
        return typedValue('number', ARITHMETIC[operator](number(0), number(1)));
      case 'negative': {
        const operand = number(0);
        return typedValue('number', (values) => -operand(values));
      }
      case 'floor':
      case 'ceil': {
        rejectSecondArgument(parts);
        const round = Math[operator];
        const operand = number(0);
        return typedValue('number', (values) => round(operand(values)));
      }
      case 'min':
      case 'max':
        return typedValue(
          'number',
          parts.slice(1).reduce((all, _, i) => ARITHMETIC[operator](all, number(i + 1)), number(0)),
        );
      case 'size': {
        const operand = this.#compileNode(part(0));
        const { type: found } = operand;
        if (operand.type !== 'entries' && operand.type !== 'nodes')
          throw new ExpressionException(tree, { kind: 'type', expected: 'entries', found });
        const list: (values: unknown[]) => readonly unknown[] = operand.compute;
        return typedValue('number', (values) => list(values).length);
      }
      case 'pair': {
        const all = parts.map((_, i) => number(i));
        return typedValue('pair', (values) => all.map((one) => one(values)));
      }
      case 'set': {
        const all = parts.map((_, i) => this.compileAs(part(i), 'node'));
        return typedValue('nodes', (values) => all.map((one) => one(values)) as readonly NodeId[]);
      }
      case 'count':
        rejectSecondArgument(parts);
        return this.#compileCount(part(0));
      case '∈':
      case '∉': {
        const one = this.compileAs(part(0), 'node');
        const all = this.compileAs(part(1), 'nodes');
        const isIn = operator === '∈';
        return typedValue('boolean', (v) => all(v).includes(one(v) as NodeId) === isIn);
      }
      default:
        return this.#compileComparison(operator, part(0), part(1));
    }
  }

  /** The number of servers for which a condition holds. */
  #compileCount(tree: ExpressionTree): TypedValue {
    const list = this.#scope.findIndex(([, type]) => type === 'indexes');
    if (list < 0) throw this.#unknownName(tree, 'count', this.#names());
    // Nested `count` calls are rejected, because each level multiplies the running time by the number of servers.
    if (this.#isInCount)
      throw new ExpressionException(tree, { kind: 'unexpected', symbol: 'count' });
    this.#isInCount = true;
    const condition = this.compileAs(tree, 'boolean');
    this.#isInCount = false;
    const counterSlot = this.#scope.length;
    return typedValue('number', (values) => {
      let count = 0;
      for (const index of values[list] as readonly number[]) {
        values[counterSlot] = index;
        if (condition(values)) count++;
      }
      return count;
    });
  }

  #unknownName(tree: ExpressionTree, name: string, known: readonly string[]): ExpressionException {
    return new ExpressionException(tree, {
      kind: 'unknown',
      name,
      known,
      variables: this.#names(),
    });
  }

  #names(): readonly string[] {
    return this.#scope.map(([name]) => name);
  }

  #compileComparison(
    operator: Comparison,
    left: ExpressionTree,
    right: ExpressionTree,
  ): TypedValue {
    const [a, b] = [this.#compileNode(left), this.#compileNode(right)];
    if (a.type === 'pair' && b.type === 'pair') {
      const sizes = [left, right].map((tree) =>
        tree.kind === 'operation' ? tree.parts.length : 0,
      );
      if (sizes[0] !== sizes[1])
        throw new ExpressionException(right, mismatchReason(a.type, b.type));
      const order: Compute<'number'> = (values) =>
        compareTuples(a.compute(values), b.compute(values));
      return typedValue('boolean', COMPARISONS[operator](order, ZERO));
    }
    if (a.type !== b.type) throw new ExpressionException(right, mismatchReason(a.type, b.type));
    if (a.type === 'number' && b.type === 'number') {
      return typedValue('boolean', COMPARISONS[operator](a.compute, b.compute));
    }
    const from = Math.min(left.from, right.from);
    if (operator !== '=' && operator !== '≠') {
      throw new ExpressionException({ from, to: right.to }, { kind: 'no-order', found: a.type });
    }
    const isSame = operator === '=';
    return typedValue('boolean', (values) => (a.compute(values) === b.compute(values)) === isSame);
  }
}

const ZERO: Compute<'number'> = () => 0;

type Comparison = keyof typeof COMPARISONS;

type Operators<T extends ExpressionType> = Record<
  string,
  (a: Compute<'number'>, b: Compute<'number'>) => Compute<T>
>;

const COMPARISONS = {
  '=': (a, b) => (v) => a(v) === b(v),
  '≠': (a, b) => (v) => a(v) !== b(v),
  '<': (a, b) => (v) => a(v) < b(v),
  '≤': (a, b) => (v) => a(v) <= b(v),
  '>': (a, b) => (v) => a(v) > b(v),
  '≥': (a, b) => (v) => a(v) >= b(v),
} satisfies Operators<'boolean'>;

const ARITHMETIC = {
  '+': (a, b) => (v) => a(v) + b(v),
  '-': (a, b) => (v) => a(v) - b(v),
  '*': (a, b) => (v) => a(v) * b(v),
  '/': (a, b) => (v) => a(v) / b(v),
  min: (a, b) => (v) => Math.min(a(v), b(v)),
  max: (a, b) => (v) => Math.max(a(v), b(v)),
} satisfies Operators<'number'>;

const mismatchReason = (left: ExpressionType, right: ExpressionType) =>
  ({ kind: 'type-mismatch', left, right }) as const;

/** Compares two tuples lexicographically. Returns a negative number, 0 or a positive number. */
function compareTuples(a: readonly number[], b: readonly number[]): number {
  for (let i = 0; i < a.length; i++) {
    const difference = (a[i] as number) - (b[i] as number);
    if (difference !== 0) return difference;
  }
  return 0;
}

function rejectSecondArgument([, extra]: readonly ExpressionTree[]): void {
  if (extra !== undefined)
    throw new ExpressionException(extra, { kind: 'unexpected', symbol: ',' });
}

function throwValueMissing(span: { readonly from: number; readonly to: number }): never {
  throw new ExpressionException(span, { kind: 'value-missing' });
}
