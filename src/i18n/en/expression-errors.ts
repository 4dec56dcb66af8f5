import type { ExpressionErrorReason } from '../../core/edits/expression-error.js';
import type { ExpressionType } from '../../core/edits/expression-types.js';
import { formatList } from './grammar.js';

/** The names of the expression types, written to fit inside a sentence. */
const types: Readonly<Record<ExpressionType, string>> = {
  number: 'a number',
  boolean: 'true or false',
  node: 'a server',
  nodes: 'a set of servers',
  entries: 'a list of entries',
  log: 'a log',
  indexes: 'an index for each server',
  pair: 'a pair',
};

/** Explains the error in an edited line of Figure 2. */
export const enExpressionErrors = (
  reason: ExpressionErrorReason,
  nearest: string | null,
): string => {
  switch (reason.kind) {
    case 'empty':
      return 'This line is empty.';
    case 'too-long':
      return `A line can have at most ${reason.most} characters.`;
    case 'unknown-symbol':
      return `“${reason.symbol}” has no meaning here.`;
    case 'value-missing':
      return 'A value is missing here.';
    case 'unexpected':
      return `“${reason.symbol}” doesn’t fit here.`;
    case 'unclosed':
      return `“${reason.symbol}” is never closed.`;
    case 'unknown':
      return [
        `There is no “${reason.name}” here.`,
        `This line can use ${formatList(reason.variables)}.`,
        ...(nearest === null ? [] : [`Did you mean “${nearest}”?`]),
      ].join(' ');
    case 'type':
      return `This must be ${types[reason.expected]}, but it’s ${types[reason.found]}.`;
    case 'type-mismatch':
      return `You can’t compare ${types[reason.left]} with ${types[reason.right]}.`;
    case 'no-order':
      return '“Greater than” and “less than” need numbers.';
    case 'one-comparison':
      return 'Compare two values at a time, and join comparisons with “and”.';
  }
};
