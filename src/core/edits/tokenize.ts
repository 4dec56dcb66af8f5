import { ExpressionException } from './expression-error.js';

export interface ExpressionToken {
  readonly kind: 'number' | 'name' | 'symbol' | 'end';
  /** The token's text, normalized to the paper's notation, such as `≥` for `>=`. */
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

/** The maximum length of an expression, in characters. */
export const MAX_EXPRESSION_LENGTH = 200;

/** Alternative spellings of the paper's symbols, from ordinary keyboards and programming languages. */
const SPELLINGS: Readonly<Record<string, string>> = {
  '>=': '≥',
  '<=': '≤',
  '!=': '≠',
  '<>': '≠',
  '==': '=',
  '===': '=',
  '!==': '≠',
  '&&': 'and',
  '∧': 'and',
  '||': 'or',
  '∨': 'or',
  '!': 'not',
  '¬': 'not',
  in: '∈',
  '−': '-',
  '–': '-',
  '·': '*',
  '×': '*',
  '÷': '/',
  '（': '(',
  '）': ')',
  '，': ',',
};

const TOKEN_PATTERN =
  /(?<space>\s+)|(?<number>\d+(?:\.\d+)?)|(?<name>[A-Za-z_]\w*)|(?<symbol>[!=]==?|[<>]=|<>|&&|\|\||[-+*/()[\]{}<>=!,.|≥≤≠∈∉⌊⌋⌈⌉∧∨¬−–·×÷（），])/u;

export function tokenizeExpression(text: string): readonly ExpressionToken[] {
  const fullSpan = { from: 0, to: text.length };
  if (text.trim() === '') throw new ExpressionException(fullSpan, { kind: 'empty' });
  if (text.length > MAX_EXPRESSION_LENGTH)
    throw new ExpressionException(fullSpan, { kind: 'too-long', most: MAX_EXPRESSION_LENGTH });
  const tokens: ExpressionToken[] = [];
  // A sticky regular expression keeps its position in `lastIndex`, so each call creates its own.
  const pattern = new RegExp(TOKEN_PATTERN, 'uy');
  let from = 0;
  while (from < text.length) {
    const groups = pattern.exec(text)?.groups;
    if (groups === undefined) {
      const symbol = String.fromCodePoint(text.codePointAt(from) ?? 0);
      throw new ExpressionException(
        { from, to: from + symbol.length },
        { kind: 'unknown-symbol', symbol },
      );
    }
    const to = pattern.lastIndex;
    const written = text.slice(from, to);
    const spelling = Object.hasOwn(SPELLINGS, written) ? SPELLINGS[written]! : written;
    if (groups['space'] === undefined)
      tokens.push({ kind: tokenKindOf(groups, spelling), text: spelling, from, to });
    from = to;
  }
  return [...tokens, { kind: 'end', text: '', from: text.length, to: text.length }];
}

function tokenKindOf(groups: Record<string, string>, text: string): ExpressionToken['kind'] {
  if (groups['number'] !== undefined) return 'number';
  return groups['name'] === undefined || KEYWORDS.has(text) ? 'symbol' : 'name';
}

/** Operators that look like names. */
const KEYWORDS: ReadonlySet<string> = new Set(['and', 'or', 'not', '∈']);
