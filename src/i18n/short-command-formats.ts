import { formatMsRange } from './format-ms.js';

/** The short form of a command in a log cell or a drawn message: `SET x = 5` becomes `x=5`. A new leader's empty entry is a no-op (§8). */
export function shortCommand(command: string): string {
  if (command === '') return 'no-op';
  if (command.startsWith('MEMBERS ')) return command.includes(' + ') ? 'joint' : 'config';
  return command
    // A key that ends with a plus sign keeps the long form, because `x+=1` means ADD.
    .replace(/^SET (\S*[^\s+]) = (\S+)$/, '$1=$2')
    .replace(/^ADD (\S+) (\S+)$/, '$1+=$2')
    .replace(/^GET (\S+)$/, 'get $1')
    .replace(/^DEL (\S+)$/, 'del $1');
}

/**
 * Formats a command so that it stands out from the words of a plain sentence: `x = 5`, `x += 1`, `GET x` or `DEL x`.
 * A command in plain words, such as etcd's “S2 leaves”, gets quotation marks. So do Chinese keys and values, which
 * would otherwise run into the words around them.
 */
export function commandInSentence(command: string): string {
  if (isNaturalLanguageCommand(command)) return `“${command}”`;
  const [, verb, key] = /^(GET|DEL) (\S+)$/.exec(command) ?? [];
  if (key !== undefined) return `${verb} ${quotedIfChinese(key)}`;
  const spaced = command
    .replace(/^SET (\S+ = \S+)$/, '$1')
    .replace(/^ADD (\S+) (\S+)$/, '$1 += $2');
  return quotedIfChinese(spaced === command ? shortCommand(command) : spaced);
}

export const quotedIfChinese = (text: string): string =>
  /\p{sc=Han}/u.test(text) ? `“${text}”` : text;

export const isNaturalLanguageCommand = (command: string): boolean =>
  shortCommand(command) === command && /^[^=]+ /.test(command);

/** A compact range of ms for the top bar. Long times are in seconds with one decimal. */
export function formatDurationRange(min: number, max: number): string {
  if (min < 1000 || max < 10_000) return `${formatMsRange([min, max])} ms`;
  const [from, to] = [min, max].map((ms) => Math.round(ms / 100) / 10);
  return `${from === to ? from : `${from}–${to}`} s`;
}
