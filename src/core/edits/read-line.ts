import { compile } from './compile.js';
import { format } from './format.js';
import { lines, type LineName } from './lines.js';
import { parse } from './parse.js';
import { Wrong, type Slip } from './expression-error.js';
import { MAX_LENGTH } from './tokens.js';

/** An edited line in the paper's notation, or its error. */
export type ReadLine =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly slip: Slip };

/** Checks the text that a user typed for a line, and converts it to the paper's notation. */
export function readLine(name: LineName, typed: string): ReadLine {
  try {
    const tree = parse(typed);
    const { type, scope } = lines[name];
    compile(tree, scope, type);
    const text = format(tree);
    // Formatting adds spaces, which must not make the line too long to be read again.
    return { ok: true, text: text.length > MAX_LENGTH ? typed : text };
  } catch (error) {
    if (error instanceof Wrong) return { ok: false, slip: error.slip };
    throw error;
  }
}

export const isLine = (name: string): name is LineName => Object.hasOwn(lines, name);
