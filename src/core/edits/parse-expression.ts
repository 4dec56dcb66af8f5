import { ExpressionException } from './expression-error.js';
import { tokenizeExpression, type ExpressionToken } from './tokenize.js';

/** A symbol, or the name of a function. */
export type ExpressionOperator =
  | (typeof PRECEDENCE_LEVELS)[number][number]
  | (typeof EXPRESSION_FUNCTIONS)[number];

/** An expression as a tree. `from` and `to` are its place in the text. */
export type ExpressionTree = { readonly from: number; readonly to: number } & (
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'name'; readonly name: string }
  | {
      readonly kind: 'operation';
      readonly operator: ExpressionOperator | 'not' | 'negative' | 'size' | 'pair' | 'set';
      readonly parts: readonly ExpressionTree[];
    }
  /** `log[i].term` or `matchIndex[i]`. */
  | {
      readonly kind: 'item';
      readonly list: ExpressionTree;
      readonly index: ExpressionTree;
      readonly field: string | null;
    }
);

/** The binary operators, from lowest to highest precedence. */
const PRECEDENCE_LEVELS = [
  ['or'],
  ['and'],
  ['=', '≠', '<', '≤', '>', '≥', '∈', '∉'],
  ['+', '-'],
  ['*', '/'],
] as const;

const COMPARISON_LEVEL = 2;

export const EXPRESSION_FUNCTIONS = ['min', 'max', 'floor', 'ceil', 'count'] as const;

const CLOSING_BRACKETS: Readonly<Record<string, string>> = {
  '(': ')',
  '{': '}',
  '⌊': '⌋',
  '⌈': '⌉',
  '|': '|',
};

const OPERATOR_BY_BRACKET = { '{': 'set', '⌊': 'floor', '⌈': 'ceil', '|': 'size' } as const;

/** Parses an expression into a syntax tree. Throws an `ExpressionException` for a syntax error. */
export function parseExpression(text: string): ExpressionTree {
  return new Parser(tokenizeExpression(text)).parseAll();
}

class Parser {
  readonly #tokens: readonly ExpressionToken[];
  #position = 0;

  constructor(tokens: readonly ExpressionToken[]) {
    this.#tokens = tokens;
  }

  parseAll(): ExpressionTree {
    const tree = this.#parseLevel(0);
    const rest = this.#peek();
    if (rest.kind !== 'end')
      throw new ExpressionException(rest, { kind: 'unexpected', symbol: rest.text });
    return tree;
  }

  #peek(): ExpressionToken {
    return this.#tokens[this.#position] as ExpressionToken;
  }

  /** Consumes the next token if it is this symbol. */
  #accept(symbol: string): ExpressionToken | null {
    const next = this.#peek();
    if (next.kind !== 'symbol' || next.text !== symbol) return null;
    this.#position++;
    return next;
  }

  #parseLevel(level: number): ExpressionTree {
    const operators = PRECEDENCE_LEVELS[level];
    if (operators === undefined) return this.#parseAtom();
    const start = this.#peek();
    if (level === COMPARISON_LEVEL && this.#accept('not') !== null) {
      const part = this.#parseLevel(level);
      return { kind: 'operation', operator: 'not', parts: [part], from: start.from, to: part.to };
    }
    let left = this.#parseLevel(level + 1);
    for (let compared = false; ; compared = true) {
      const operator = this.#parseOperator(operators);
      if (operator === null) return left;
      if (compared && level === COMPARISON_LEVEL) {
        throw new ExpressionException(this.#tokens[this.#position - 1] as ExpressionToken, {
          kind: 'one-comparison',
        });
      }
      const right = this.#parseLevel(level + 1);
      left = { kind: 'operation', operator, parts: [left, right], from: left.from, to: right.to };
    }
  }

  #parseOperator(operators: readonly ExpressionOperator[]): ExpressionOperator | null {
    const mayBeNotIn = operators.includes('∉') && this.#tokens[this.#position + 1]?.text === '∈';
    if (mayBeNotIn && this.#accept('not')) {
      this.#position++;
      return '∉';
    }
    return operators.find((operator) => this.#accept(operator) !== null) ?? null;
  }

  /** Parses an operand: a number, a name, a negation or a bracketed expression. */
  #parseAtom(): ExpressionTree {
    const { kind, text, from, to } = this.#peek();
    this.#position++;
    if (kind === 'number') return { kind, value: Number(text), from, to };
    if (kind === 'name') return this.#parseName(text, from, to);
    if (text === '-') {
      const part = this.#parseAtom();
      return { kind: 'operation', operator: 'negative', parts: [part], from, to: part.to };
    }
    if (kind === 'end' || !Object.hasOwn(CLOSING_BRACKETS, text)) {
      throw new ExpressionException({ from, to }, { kind: 'value-missing' });
    }
    const { parts, end } = this.#parseList(text, from);
    const first = parts[0] as ExpressionTree;
    if (text === '(') {
      return parts.length === 1
        ? { ...first, from, to: end }
        : { kind: 'operation', operator: 'pair', parts, from, to: end };
    }
    const operator = OPERATOR_BY_BRACKET[text as keyof typeof OPERATOR_BY_BRACKET];
    return { kind: 'operation', operator, parts, from, to: end };
  }

  /** Parses a variable, a function call or an indexed access such as `log[i].term`. */
  #parseName(name: string, from: number, to: number): ExpressionTree {
    const operator = EXPRESSION_FUNCTIONS.find((one) => one === name);
    if (operator !== undefined && this.#accept('(') !== null) {
      const { parts, end } = this.#parseList('(', from);
      return { kind: 'operation', operator, parts, from, to: end };
    }
    const list = { kind: 'name', name, from, to } as const;
    if (this.#accept('[') === null) return list;
    const index = this.#parseLevel(0);
    const end = this.#expectClosing('[', ']', from);
    if (this.#accept('.') === null) {
      return { kind: 'item', list, index, field: null, from, to: end };
    }
    const field = this.#peek();
    if (field.kind === 'end') throw new ExpressionException(field, { kind: 'value-missing' });
    this.#position++;
    return { kind: 'item', list, index, field: field.text, from, to: field.to };
  }

  /**
   * Parses comma-separated expressions up to the closing bracket. Only parentheses and braces can contain more than
   * one.
   */
  #parseList(
    symbol: string,
    from: number,
  ): { readonly parts: readonly ExpressionTree[]; readonly end: number } {
    const parts = [this.#parseLevel(0)];
    while ('({'.includes(symbol) && this.#accept(',') !== null) parts.push(this.#parseLevel(0));
    return { parts, end: this.#expectClosing(symbol, CLOSING_BRACKETS[symbol] ?? '', from) };
  }

  #expectClosing(symbol: string, closing: string, from: number): number {
    const end = this.#accept(closing);
    if (end !== null) return end.to;
    const next = this.#peek();
    throw next.kind === 'end'
      ? new ExpressionException({ from, to: from + 1 }, { kind: 'unclosed', symbol })
      : new ExpressionException(next, { kind: 'unexpected', symbol: next.text });
  }
}
