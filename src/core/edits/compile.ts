import type { NodeId } from '../raft/node.js';
import { FUNCTIONS, type Tree } from './parse.js';
import { Wrong } from './expression-error.js';
import type { Type, Values } from './types.js';

/** The names that an expression can use, in the order of their values. */
export type Scope = readonly (readonly [name: string, type: Type])[];

/** Computes a value from the values of the names in scope. */
type Compute<T extends Type> = (values: unknown[]) => Values[T];

/** A value's type, and how to compute it. */
type Meaning = { readonly [T in Type]: { readonly type: T; readonly compute: Compute<T> } }[Type];

const meaning = <T extends Type>(type: T, compute: Compute<T>) => ({ type, compute }) as Meaning;

const CONSTANTS: ReadonlyMap<string, Meaning> = new Map([
  ['true', meaning('truth', () => true)],
  ['false', meaning('truth', () => false)],
  ['null', meaning('node', () => null)],
]);

/** The index of a server in `count`, which no line can name otherwise. */
const EACH = 'i';

/**
 * Turns a tree into a function. Types are checked here, so that the function cannot fail, except for an entry that does
 * not exist. Throws an `ExpressionException` for a wrong type or an unknown name.
 */
export function compile<T extends Type>(tree: Tree, scope: Scope, type: T): Compute<T> {
  return new Compiler(scope).as(tree, type);
}

class Compiler {
  readonly #scope: Scope;
  /** True within `count`, whose `i` stands for each server. */
  #counts = false;

  constructor(scope: Scope) {
    this.#scope = scope;
  }

  as<T extends Type>(tree: Tree, type: T): Compute<T> {
    const found = this.#read(tree);
    if (found.type !== type) {
      throw new Wrong(tree, { kind: 'type', expected: type, found: found.type });
    }
    return found.compute as Compute<T>;
  }

  #read(tree: Tree): Meaning {
    switch (tree.kind) {
      case 'number':
        return meaning('number', () => tree.value);
      case 'name':
        return this.#name(tree, tree.name);
      case 'item':
        return this.#item(tree);
      case 'of':
        return this.#operation(tree);
    }
  }

  #name(tree: Tree, name: string): Meaning {
    const constant = CONSTANTS.get(name);
    if (constant !== undefined) return constant;
    const at = this.#scope.findIndex(([one]) => one === name);
    if (at >= 0) {
      return { type: this.#scope[at]?.[1], compute: (values: unknown[]) => values[at] } as Meaning;
    }
    const functions: readonly string[] = FUNCTIONS;
    const known = [...this.#scope.map(([one]) => one), ...functions, ...CONSTANTS.keys()];
    throw new Wrong(tree, { kind: 'unknown', name, known });
  }

  #item({ list, index, field, ...place }: Extract<Tree, { kind: 'item' }>): Meaning {
    const found = this.#read(list);
    if (found.type === 'indexes' && field === null) {
      if (this.#counts && index.kind === 'name' && index.name === EACH) {
        const each = this.#scope.length;
        return meaning('number', (values) => values[each] as number);
      }
      throw new Wrong(place, { kind: 'type', expected: 'number', found: 'indexes' });
    }
    if (found.type !== 'log') {
      throw new Wrong(list, { kind: 'type', expected: 'log', found: found.type });
    }
    if (field !== 'term') {
      throw new Wrong(place, { kind: 'unknown', name: field ?? '', known: ['term'] });
    }
    const log = found.compute;
    const at = this.as(index, 'number');
    return meaning('number', (values) => log(values)(at(values)));
  }

  #operation({ operator, parts, ...place }: Extract<Tree, { kind: 'of' }>): Meaning {
    const number = (i: number) => this.as(parts[i] ?? missing(place), 'number');
    const truth = (i: number) => this.as(parts[i] ?? missing(place), 'truth');
    switch (operator) {
      case 'or':
      case 'and': {
        const [a, b] = [truth(0), truth(1)];
        return meaning('truth', operator === 'or' ? (v) => a(v) || b(v) : (v) => a(v) && b(v));
      }
      case 'not': {
        const part = truth(0);
        return meaning('truth', (values) => !part(values));
      }
      case '+':
      case '-':
      case '*':
      case '/':
        return meaning('number', ARITHMETIC[operator](number(0), number(1)));
      case 'negative': {
        const part = number(0);
        return meaning('number', (values) => -part(values));
      }
      case 'floor':
      case 'ceil': {
        only(parts, 1);
        const round = Math[operator];
        const part = number(0);
        return meaning('number', (values) => round(part(values)));
      }
      case 'min':
      case 'max':
        return meaning(
          'number',
          parts.slice(1).reduce((all, _, i) => ARITHMETIC[operator](all, number(i + 1)), number(0)),
        );
      case 'size': {
        const listed = this.#read(parts[0] ?? missing(place));
        if (listed.type !== 'entries' && listed.type !== 'nodes') {
          throw new Wrong(place, { kind: 'type', expected: 'entries', found: listed.type });
        }
        const list: (values: unknown[]) => readonly unknown[] = listed.compute;
        return meaning('number', (values) => list(values).length);
      }
      case 'pair': {
        const all = parts.map((_, i) => number(i));
        return meaning('pair', (values) => all.map((one) => one(values)));
      }
      case 'set': {
        const all = parts.map((part) => this.as(part, 'node'));
        return meaning('nodes', (values) => all.map((one) => one(values)) as readonly NodeId[]);
      }
      case 'count':
        only(parts, 1);
        return this.#count(parts[0] ?? missing(place));
      case '∈':
      case '∉': {
        const one = this.as(parts[0] ?? missing(place), 'node');
        const all = this.as(parts[1] ?? missing(place), 'nodes');
        const isIn = operator === '∈';
        return meaning('truth', (v) => all(v).includes(one(v) as NodeId) === isIn);
      }
      default:
        return this.#comparison(operator, parts[0] ?? missing(place), parts[1] ?? missing(place));
    }
  }

  /** The number of servers for which a condition holds. */
  #count(tree: Tree): Meaning {
    const list = this.#scope.findIndex(([, type]) => type === 'indexes');
    if (list < 0) throw new Wrong(tree, { kind: 'unknown', name: 'count', known: this.#names() });
    // Each level would multiply the time by the number of servers.
    if (this.#counts) throw new Wrong(tree, { kind: 'left-over', sign: 'count' });
    this.#counts = true;
    const holds = this.as(tree, 'truth');
    this.#counts = false;
    const each = this.#scope.length;
    return meaning('number', (values) => {
      let count = 0;
      for (const index of values[list] as readonly number[]) {
        values[each] = index;
        if (holds(values)) count++;
      }
      return count;
    });
  }

  #names(): readonly string[] {
    return this.#scope.map(([name]) => name);
  }

  #comparison(operator: Comparison, left: Tree, right: Tree): Meaning {
    const [a, b] = [this.#read(left), this.#read(right)];
    if (a.type === 'pair' && b.type === 'pair') {
      const sizes = [left, right].map((tree) => (tree.kind === 'of' ? tree.parts.length : 0));
      if (sizes[0] !== sizes[1]) throw new Wrong(right, unlike(a.type, b.type));
      const [one, other] = [a.compute, b.compute];
      return meaning(
        'truth',
        ORDER[operator](
          (values) => inOrder(one(values), other(values)),
          () => 0,
        ),
      );
    }
    if (a.type !== b.type) throw new Wrong(right, unlike(a.type, b.type));
    if (a.type === 'number' && b.type === 'number') {
      return meaning('truth', ORDER[operator](a.compute, b.compute));
    }
    const from = Math.min(left.from, right.from);
    if (operator !== '=' && operator !== '≠') {
      throw new Wrong({ from, to: right.to }, { kind: 'no-order', found: a.type });
    }
    const isSame = operator === '=';
    const [one, other]: ((values: unknown[]) => unknown)[] = [a.compute, b.compute];
    return meaning('truth', (values) => (one?.(values) === other?.(values)) === isSame);
  }
}

type Comparison = keyof typeof ORDER;

type Operators<T extends Type> = Record<
  string,
  (a: Compute<'number'>, b: Compute<'number'>) => Compute<T>
>;

const ORDER = {
  '=': (a, b) => (v) => a(v) === b(v),
  '≠': (a, b) => (v) => a(v) !== b(v),
  '<': (a, b) => (v) => a(v) < b(v),
  '≤': (a, b) => (v) => a(v) <= b(v),
  '>': (a, b) => (v) => a(v) > b(v),
  '≥': (a, b) => (v) => a(v) >= b(v),
} satisfies Operators<'truth'>;

const ARITHMETIC = {
  '+': (a, b) => (v) => a(v) + b(v),
  '-': (a, b) => (v) => a(v) - b(v),
  '*': (a, b) => (v) => a(v) * b(v),
  '/': (a, b) => (v) => a(v) / b(v),
  min: (a, b) => (v) => Math.min(a(v), b(v)),
  max: (a, b) => (v) => Math.max(a(v), b(v)),
} satisfies Operators<'number'>;

const unlike = (left: Type, right: Type) => ({ kind: 'unlike', left, right }) as const;

/** Compares from the left: negative, 0 or positive. */
function inOrder(a: readonly number[], b: readonly number[]): number {
  for (let i = 0; i < a.length; i++) {
    const difference = (a[i] as number) - (b[i] as number);
    if (difference !== 0) return difference;
  }
  return 0;
}

function only(parts: readonly Tree[], most: number): void {
  const extra = parts[most];
  if (extra !== undefined) throw new Wrong(extra, { kind: 'left-over', sign: ',' });
}

function missing(place: { readonly from: number; readonly to: number }): never {
  throw new Wrong(place, { kind: 'value-missing' });
}
