import { compileExpression } from './compile-expression.js';
import { formatExpression } from './format-expression.js';
import {
  EDITABLE_LINES,
  variablesOfEditableLine,
  type EditableLineName,
} from './editable-lines.js';
import { parseExpression } from './parse-expression.js';
import { ExpressionException, type ExpressionError } from './expression-error.js';
import { MAX_EXPRESSION_LENGTH } from './tokenize.js';

/** An edited line in the paper's notation, or its error. */
export type EditedLineValidationResult =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly error: ExpressionError };

/** Checks the text that a user typed for a line, and converts it to the paper's notation. */
export function validateEditedLine(
  name: EditableLineName,
  typed: string,
): EditedLineValidationResult {
  try {
    const tree = parseExpression(typed);
    compileExpression(tree, variablesOfEditableLine(name), EDITABLE_LINES[name].type);
    const text = formatExpression(tree);
    // Formatting adds spaces. Keep the typed text if the formatted text would exceed the parser's length limit.
    return { ok: true, text: text.length > MAX_EXPRESSION_LENGTH ? typed : text };
  } catch (error) {
    if (error instanceof ExpressionException) return { ok: false, error: error.detail };
    throw error;
  }
}

export const isEditableLineName = (name: string): name is EditableLineName =>
  Object.hasOwn(EDITABLE_LINES, name);
