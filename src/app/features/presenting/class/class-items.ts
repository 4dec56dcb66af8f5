import { CAPABILITY_NAMES, type CapabilityName } from '../../../../core/raft/capabilities.js';
import { LESSON_NAMES, type LessonName } from '../../../../teaching/scenarios/lesson-loaders.js';
import {
  isBuiltInChallenge,
  SCENARIO_NAMES,
  type ScenarioName,
} from '../../../../teaching/scenarios/scenario-names.js';
import { decodeIfEncoded } from '../../../../formats/decode-if-encoded.js';
import { CLASS_HASH_PREFIX } from '../../../urls/page-urls.js';

/** The length of a class's link up to which the editor accepts pasted links. */
export const MAX_CLASS_LINK_LENGTH = 64_000;

export const MAX_TITLE_LENGTH = 80;

/** The lecturer's own example. A teacher's lesson is linked as a run. */
export interface LinkedItem {
  readonly kind: 'run' | 'logs';
  readonly title: string;
  /** The text after `#run=` or `#logs=` in the example's link. */
  readonly text: string;
}

type BuiltInItem =
  | { readonly lesson: LessonName }
  | { readonly scenario: ScenarioName }
  | { readonly comparison: CapabilityName };

/** A built-in item has a title only if the lecturer has renamed it. */
export type ClassItem = LinkedItem | (BuiltInItem & { readonly title?: string });

/** The items of a class, the index of the current one, and any unknown names in its link. */
export interface ClassLink {
  readonly items: readonly ClassItem[];
  readonly at: number;
  readonly unknown: readonly string[];
}

export function formatClassHash({ items, at }: Pick<ClassLink, 'items' | 'at'>): string {
  return `${CLASS_HASH_PREFIX}${items.map(classItemName).join(',')}${at === 0 ? '' : `&at=${at + 1}`}`;
}

/** Percent-encodes with `~` in place of `%`, because a class's link is decoded as a whole before it is split. */
const escapePart = (text: string): string =>
  text.replaceAll(/[^\w-]+/g, (characters) =>
    Array.from(
      new TextEncoder().encode(characters),
      (byte) => `~${byte.toString(16).padStart(2, '0')}`,
    ).join(''),
  );

const unescapePart = (text: string): string => decodeIfEncoded(text.replaceAll('~', '%'));

/** Returns an item's name as used in URLs, such as `scenario/figure-8`. */
export function classItemName(item: ClassItem): string {
  if ('kind' in item) return [item.kind, item.title, item.text].map(escapePart).join('/');
  const name = builtInItemName(item);
  return item.title === undefined ? name : `${name}/${escapePart(item.title)}`;
}

function builtInItemName(item: BuiltInItem): string {
  if ('comparison' in item) return `comparison/${item.comparison}`;
  return 'lesson' in item ? `lesson/${item.lesson}` : `scenario/${item.scenario}`;
}

export const ALL_CLASS_ITEMS: readonly ClassItem[] = [
  ...LESSON_NAMES.map((lesson) => ({ lesson })),
  ...SCENARIO_NAMES.filter((name) => !isBuiltInChallenge(name)).map((scenario) => ({ scenario })),
  ...CAPABILITY_NAMES.map((comparison) => ({ comparison })),
];

export function findClassItem(name: string): ClassItem | undefined {
  const [kind, ...parts] = name.split('/').map(unescapePart);
  if (kind === 'run' || kind === 'logs') {
    const [title, text] = parts;
    return title && text ? { kind, title: title.slice(0, MAX_TITLE_LENGTH), text } : undefined;
  }
  const [id, title] = parts;
  const item = ALL_CLASS_ITEMS.find((one) => classItemName(one) === `${kind}/${id}`);
  return item && title ? { ...item, title: title.slice(0, MAX_TITLE_LENGTH) } : item;
}

export function parseClassHash(hash: string): ClassLink {
  const [names = '', ...options] = decodeIfEncoded(hash.slice(CLASS_HASH_PREFIX.length)).split('&');
  const requested = names.split(',').filter((name) => name !== '');
  const found = requested.map(findClassItem);
  const items = found.filter((item) => item !== undefined);
  const position = Number(new URLSearchParams(options.join('&')).get('at') ?? 1);
  return {
    items,
    at: Number.isInteger(position) ? Math.max(0, Math.min(position, items.length) - 1) : 0,
    unknown: requested.filter((_, i) => found[i] === undefined),
  };
}
