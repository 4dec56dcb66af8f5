import { stderr, stdout } from 'node:process';

/**
 * Escapes control and text-direction characters for printing in a terminal, since names in a file could otherwise
 * change colours or the window title. It uses JSON escapes, so JSON stays valid.
 */
export const escapeControlCharacters = (text: string): string =>
  text.replaceAll(
    CONTROL_CHARACTERS,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

const CONTROL_CHARACTERS = /(?![\t\n])[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

/** Prints a line with control characters escaped. All subcommands print with this function and `printError`. */
export const printLine = (text: string): boolean =>
  stdout.write(`${escapeControlCharacters(text)}\n`);
export const printError = (text: string): boolean =>
  stderr.write(`${escapeControlCharacters(text)}\n`);
