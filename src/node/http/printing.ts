import { stderr, stdout } from 'node:process';

/**
 * Text that is safe to print in a terminal. Control characters and characters that change the direction of text are
 * escaped, since names in a file could otherwise change colours or the window title. They are escaped as in JSON, so
 * JSON stays valid.
 */
export const visible = (text: string): string =>
  text.replaceAll(COMMANDING, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);

const COMMANDING = /(?![\t\n])[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

/** All subcommands print with these two functions. */
export const print = (text: string): boolean => stdout.write(`${visible(text)}\n`);
export const complain = (text: string): boolean => stderr.write(`${visible(text)}\n`);
