import type { ExpressionTree } from './parse-expression.js';

/** Higher numbers bind more tightly. */
const PRECEDENCE: Readonly<Record<string, number>> = {
  or: 0,
  and: 1,
  not: 2,
  '=': 3,
  '≠': 3,
  '<': 3,
  '≤': 3,
  '>': 3,
  '≥': 3,
  '∈': 3,
  '∉': 3,
  '+': 4,
  '-': 4,
  '*': 5,
  '/': 5,
  negative: 6,
};

const ATOM_PRECEDENCE = 7;

/** Formats an expression in the paper's notation, with only the necessary parentheses. */
export function formatExpression(tree: ExpressionTree): string {
  switch (tree.kind) {
    case 'number':
      // Avoid exponent notation such as 1e21, which the parser does not accept.
      return tree.value.toLocaleString('en', { useGrouping: false, maximumFractionDigits: 20 });
    case 'name':
      return tree.name;
    case 'item':
      return `${formatExpression(tree.list)}[${formatExpression(tree.index)}]${tree.field === null ? '' : `.${tree.field}`}`;
    case 'operation':
      return formatOperation(tree);
  }
}

function formatOperation({
  operator,
  parts,
}: Extract<ExpressionTree, { kind: 'operation' }>): string {
  // Format each operand only once, or the running time would double with every operator.
  const texts = parts.map((part) => formatExpression(part));
  const list = texts.join(', ');
  switch (operator) {
    case 'floor':
      return `⌊${list}⌋`;
    case 'ceil':
      return `⌈${list}⌉`;
    case 'size':
      return `|${list}|`;
    case 'set':
      return `{${list}}`;
    case 'pair':
      return `(${list})`;
    case 'min':
    case 'max':
    case 'count':
      return `${operator}(${list})`;
    default: {
      const precedence = PRECEDENCE[operator] ?? ATOM_PRECEDENCE;
      // `a - (b - c)` needs its parentheses, `(a - b) - c` does not, and comparisons always need them.
      const [first = '', second] = parts.map((part, i) => {
        const partPrecedence = precedenceOf(part);
        const isSameLevel = partPrecedence === precedence && parts.length > 1;
        const groupsByItself = i === 0 && precedence !== PRECEDENCE['='];
        const needsParentheses = isSameLevel ? !groupsByItself : partPrecedence < precedence;
        return needsParentheses ? `(${texts[i]})` : texts[i];
      });
      if (operator === 'not') return `not ${first}`;
      return operator === 'negative' ? `-${first}` : `${first} ${operator} ${second}`;
    }
  }
}

const precedenceOf = (tree: ExpressionTree) =>
  tree.kind === 'operation' ? (PRECEDENCE[tree.operator] ?? ATOM_PRECEDENCE) : ATOM_PRECEDENCE;
