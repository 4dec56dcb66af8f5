import { Wrong } from './expression-error.js';
import { tokensOf, type Token } from './tokens.js';

/** A symbol, or the name of a function. */
export type Operator = (typeof LEVELS)[number][number] | (typeof FUNCTIONS)[number];

/** An expression as a tree. `from` and `to` are its place in the text. */
export type Tree = { readonly from: number; readonly to: number } & (
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'name'; readonly name: string }
  | {
      readonly kind: 'of';
      readonly operator: Operator | 'not' | 'negative' | 'size' | 'pair' | 'set';
      readonly parts: readonly Tree[];
    }
  /** `log[i].term` or `matchIndex[i]`. */
  | {
      readonly kind: 'item';
      readonly list: Tree;
      readonly index: Tree;
      readonly field: string | null;
    }
);

/** Operators between two values. Those further down bind more tightly. */
const LEVELS = [
  ['or'],
  ['and'],
  ['=', '≠', '<', '≤', '>', '≥', '∈', '∉'],
  ['+', '-'],
  ['*', '/'],
] as const;

const COMPARISON = 2;

export const FUNCTIONS = ['min', 'max', 'floor', 'ceil', 'count'] as const;

const CLOSING: Readonly<Record<string, string>> = {
  '(': ')',
  '{': '}',
  '⌊': '⌋',
  '⌈': '⌉',
  '|': '|',
};

const ENCLOSES = { '{': 'set', '⌊': 'floor', '⌈': 'ceil', '|': 'size' } as const;

/** Throws an `ExpressionException` for a syntax error. */
export function parse(text: string): Tree {
  return new Parser(tokensOf(text)).whole();
}

class Parser {
  readonly #tokens: readonly Token[];
  #at = 0;

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  whole(): Tree {
    const tree = this.#level(0);
    const rest = this.#next();
    if (rest.kind !== 'end') throw new Wrong(rest, { kind: 'left-over', sign: rest.text });
    return tree;
  }

  #next(): Token {
    return this.#tokens[this.#at] as Token;
  }

  /** Consumes the next token if it is this symbol. */
  #takes(sign: string): Token | null {
    const next = this.#next();
    if (next.kind !== 'sign' || next.text !== sign) return null;
    this.#at++;
    return next;
  }

  #level(level: number): Tree {
    const operators = LEVELS[level];
    if (operators === undefined) return this.#single();
    const start = this.#next();
    if (level === COMPARISON && this.#takes('not') !== null) {
      const part = this.#level(level);
      return { kind: 'of', operator: 'not', parts: [part], from: start.from, to: part.to };
    }
    let left = this.#level(level + 1);
    for (let compared = false; ; compared = true) {
      const operator = this.#operator(operators);
      if (operator === null) return left;
      if (compared && level === COMPARISON) {
        throw new Wrong(this.#tokens[this.#at - 1] as Token, { kind: 'one-comparison' });
      }
      const right = this.#level(level + 1);
      left = { kind: 'of', operator, parts: [left, right], from: left.from, to: right.to };
    }
  }

  #operator(operators: readonly Operator[]): Operator | null {
    if (operators.includes('∉') && this.#tokens[this.#at + 1]?.text === '∈' && this.#takes('not')) {
      this.#at++;
      return '∉';
    }
    return operators.find((operator) => this.#takes(operator) !== null) ?? null;
  }

  /** A value without operators around it. */
  #single(): Tree {
    const { kind, text, from, to } = this.#next();
    this.#at++;
    if (kind === 'number') return { kind, value: Number(text), from, to };
    if (kind === 'name') return this.#named(text, from, to);
    if (text === '-') {
      const part = this.#single();
      return { kind: 'of', operator: 'negative', parts: [part], from, to: part.to };
    }
    if (kind === 'end' || !Object.hasOwn(CLOSING, text)) {
      throw new Wrong({ from, to }, { kind: 'value-missing' });
    }
    const { parts, end } = this.#listed(text, from);
    const only = parts[0] as Tree;
    if (text === '(') {
      return parts.length === 1
        ? { ...only, from, to: end }
        : { kind: 'of', operator: 'pair', parts, from, to: end };
    }
    return { kind: 'of', operator: ENCLOSES[text as keyof typeof ENCLOSES], parts, from, to: end };
  }

  /** A name, a function with its values, or an item of a list. */
  #named(name: string, from: number, to: number): Tree {
    const operator = FUNCTIONS.find((one) => one === name);
    if (operator !== undefined && this.#takes('(') !== null) {
      const { parts, end } = this.#listed('(', from);
      return { kind: 'of', operator, parts, from, to: end };
    }
    const list = { kind: 'name', name, from, to } as const;
    if (this.#takes('[') === null) return list;
    const index = this.#level(0);
    const end = this.#closed('[', ']', from);
    if (this.#takes('.') === null) {
      return { kind: 'item', list, index, field: null, from, to: end };
    }
    const field = this.#next();
    if (field.kind === 'end') throw new Wrong(field, { kind: 'value-missing' });
    this.#at++;
    return { kind: 'item', list, index, field: field.text, from, to: field.to };
  }

  /** Values with commas between them. Only parentheses and braces can have several. */
  #listed(sign: string, from: number): { readonly parts: readonly Tree[]; readonly end: number } {
    const parts = [this.#level(0)];
    while ('({'.includes(sign) && this.#takes(',') !== null) parts.push(this.#level(0));
    return { parts, end: this.#closed(sign, CLOSING[sign] ?? '', from) };
  }

  #closed(sign: string, closing: string, from: number): number {
    const end = this.#takes(closing);
    if (end !== null) return end.to;
    const next = this.#next();
    throw next.kind === 'end'
      ? new Wrong({ from, to: from + 1 }, { kind: 'unclosed', sign })
      : new Wrong(next, { kind: 'left-over', sign: next.text });
  }
}
