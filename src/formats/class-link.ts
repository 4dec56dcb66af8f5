/*
 * The text after `#class=` (docs/reference/lessons.md). If the class has a name, the text starts with a comma, which
 * announces that `&name=` follows the items. A link that lacks the announced name has been cut.
 */
import { findSimilarName, formatUntrustedName } from '../core/history/did-you-mean.js';
import type { ValidationResult } from '../core/history/validation.js';
import type { ValidationProblem } from '../core/history/validation-problem.js';
import {
  BUILT_IN_ITEMS,
  MAX_TITLE_LENGTH,
  builtInItemName,
  findBuiltInItem,
  findItemCountProblems,
  type ClassDocument,
  type ClassItem,
  type LogsItem,
} from './class-document.js';
import { parseClassItem, withCurrentRun } from './class-file.js';
import { decodeIfEncoded } from './decode-if-encoded.js';
import { withoutMailDamage } from './mailed-link.js';
import { packRunJson, unpackRunJson } from './run-link.js';

const MAX_CLASS_LINK_LENGTH = 64_000;

/** The items of a link that could be read, the index of the one to open, and what is wrong with the others. */
export interface LinkedClass {
  readonly document: ClassDocument;
  readonly at: number;
  readonly problems: readonly ValidationProblem[];
}

/** Returns null if the class is too long for a link. */
export async function encodeClassLink({ name, items }: ClassDocument): Promise<string | null> {
  const parts = await Promise.all(items.map(withCurrentRun).map(encodeItem));
  const text = name === '' ? parts.join(',') : `,${parts.join(',')}&name=${escapePart(name)}`;
  return parts.includes(null) || text.length > MAX_CLASS_LINK_LENGTH ? null : text;
}

async function encodeItem(item: ClassItem): Promise<string | null> {
  const title = item.title === undefined ? '' : `/${escapePart(item.title)}`;
  if ('logs' in item) {
    const texts = [item.logs, item.headline ?? '', item.why ?? ''].map(escapePart);
    return `logs${title}/${texts.join('/').replace(/\/+$/, '')}`;
  }
  if (!('run' in item)) return builtInItemName(item) + title;
  const text = await packRunJson(item.run, MAX_CLASS_LINK_LENGTH);
  return text && `run${title}/${text}`;
}

/** Reads the text from `encodeClassLink`, which may be followed by `&at=`. Never rejects. */
export async function decodeClassLink(text: string): Promise<LinkedClass> {
  const cleaned = withoutMailDamage(text);
  const announcesName = cleaned.startsWith(',');
  // In a link that was written by hand, spaces and punctuation can belong to a title.
  const [list = '', ...rest] = (announcesName ? cleaned : decodeIfEncoded(text)).split('&');
  const options = new URLSearchParams(withoutMailDamage(rest.join('&')));
  const parts = list.split(',').filter((part) => part.trim() !== '');
  const tooMany = findItemCountProblems(parts.length);
  if (tooMany.length > 0) return { document: { name: '', items: [] }, at: 0, problems: tooMany };
  const results = await Promise.all(parts.map(decodeClassItem));
  const isCut = announcesName
    ? !options.has('name')
    : rest.length === 0 && isCutItem(parts.at(-1), results.at(-1));
  if (isCut && !/&|,$/.test(text) && !isWholeRun(results.at(-1))) results.pop();
  const items = results.flatMap((result) => (result.ok ? [result.value] : []));
  const problems = results.flatMap((result) => (result.ok ? [] : result.problems));
  const position = Number(options.get('at') ?? 1);
  return {
    document: { name: unescapePart(options.get('name') ?? '').slice(0, MAX_TITLE_LENGTH), items },
    at: Number.isInteger(position) ? Math.max(0, position - 1) : 0,
    problems: isCut ? [{ kind: 'cut-class', items: items.length }, ...problems] : problems,
  };
}

/** Only a run proves that it is complete. The start of any other item can look like a whole one. */
const isWholeRun = (result: ValidationResult<ClassItem> | undefined): boolean =>
  result?.ok === true && 'run' in result.value;

/** Returns whether a part of a link is only the start of an item. */
function isCutItem(
  part: string | undefined,
  result: ValidationResult<ClassItem> | undefined,
): boolean {
  if (part === undefined || result?.ok !== false) return false;
  const names = ['run', 'logs', ...BUILT_IN_ITEMS.map(builtInItemName)];
  return result.problems[0]?.kind === 'damaged' || names.some((name) => name.startsWith(part));
}

/** Reads one item of a link, such as `scenario/figure-8` or `run/TITLE/TEXT`. */
export async function decodeClassItem(part: string): Promise<ValidationResult<ClassItem>> {
  const [first = '', second = '', third = '', headline, why] = part.split('/');
  const kind = withoutMailDamage(first);
  if (kind === 'run' || kind === 'logs')
    return decodeOwnItem(kind, titleIn(second), unescapePart(third), {
      ...(headline && { headline: unescapePart(headline) }),
      ...(why && { why: unescapePart(why) }),
    });
  const item = findBuiltInItem(`${kind}/${unescapePart(withoutMailDamage(second))}`);
  if (item !== undefined)
    return { ok: true, value: { ...(third !== '' && { title: titleIn(third) }), ...item } };
  const nearest = findSimilarName(part, BUILT_IN_ITEMS.map(builtInItemName));
  return { ok: false, problems: [{ kind: 'unknown', path: formatUntrustedName(part), nearest }] };
}

/** Makes an item from the text after `#run=` or `#logs=` in a link. */
export async function decodeOwnItem(
  kind: 'run' | 'logs',
  title: string,
  text: string,
  textsOfLogs: Pick<LogsItem, 'headline' | 'why'> = {},
): Promise<ValidationResult<ClassItem>> {
  if (kind === 'logs') {
    const result = parseClassItem({ title, logs: text, ...textsOfLogs });
    return result.ok ? result : { ok: false, problems: [{ kind: 'damaged' }] };
  }
  const unpacked = await unpackRunJson(text, MAX_CLASS_LINK_LENGTH);
  return 'kind' in unpacked
    ? { ok: false, problems: [unpacked] }
    : parseClassItem({ title, run: unpacked.json });
}

/** Percent-encodes with `~` in place of `%`, because a class's link is decoded as a whole before it is split. */
const escapePart = (text: string): string =>
  text.replaceAll(/[^\w-]+/g, (characters) =>
    Array.from(
      new TextEncoder().encode(characters),
      (byte) => `~${byte.toString(16).padStart(2, '0')}`,
    ).join(''),
  );

/** A part that is fully escaped has no spaces or punctuation of its own, so any are removed. */
function unescapePart(text: string): string {
  const cleaned = withoutMailDamage(text);
  const isEscaped = /^[\w-]*~[\w~-]*$/.test(cleaned);
  return decodeIfEncoded((isEscaped ? cleaned : text).replaceAll('~', '%'));
}

const titleIn = (text: string): string => unescapePart(text).slice(0, MAX_TITLE_LENGTH);
