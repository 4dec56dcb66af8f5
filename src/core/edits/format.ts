import type { Tree } from './parse.js';

/** Higher numbers bind more tightly. */
const TIGHTNESS: Readonly<Record<string, number>> = {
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

const SINGLE = 7;

/** An expression in the paper's notation, with only the parentheses that it needs. */
export function format(tree: Tree): string {
  switch (tree.kind) {
    case 'number':
      // The language has no exponents.
      return tree.value.toLocaleString('en', { useGrouping: false, maximumFractionDigits: 20 });
    case 'name':
      return tree.name;
    case 'item':
      return `${format(tree.list)}[${format(tree.index)}]${tree.field === null ? '' : `.${tree.field}`}`;
    case 'of':
      return operation(tree);
  }
}

function operation({ operator, parts }: Extract<Tree, { kind: 'of' }>): string {
  // Each part only once, or the time would double with every operator.
  const texts = parts.map((part) => format(part));
  const listed = texts.join(', ');
  switch (operator) {
    case 'floor':
      return `⌊${listed}⌋`;
    case 'ceil':
      return `⌈${listed}⌉`;
    case 'size':
      return `|${listed}|`;
    case 'set':
      return `{${listed}}`;
    case 'pair':
      return `(${listed})`;
    case 'min':
    case 'max':
    case 'count':
      return `${operator}(${listed})`;
    default: {
      const own = TIGHTNESS[operator] ?? SINGLE;
      // `a - (b - c)` needs its parentheses, `(a - b) - c` does not, and comparisons always need them.
      const [first = '', second] = parts.map((part, i) => {
        const tightness = tightnessOf(part);
        const isEqual = tightness === own && parts.length > 1;
        const isEnclosed = tightness < own || (isEqual && (i > 0 || own === TIGHTNESS['=']));
        return isEnclosed ? `(${texts[i]})` : texts[i];
      });
      if (operator === 'not') return `not ${first}`;
      return operator === 'negative' ? `-${first}` : `${first} ${operator} ${second}`;
    }
  }
}

const tightnessOf = (tree: Tree) =>
  tree.kind === 'of' ? (TIGHTNESS[tree.operator] ?? SINGLE) : SINGLE;
