import { lessonNames, type LessonName } from '../../../teaching/scenarios/lessons.js';
import {
  isChallenge,
  scenarioNames,
  type ScenarioName,
} from '../../../teaching/scenarios/names.js';
import { CLASS } from '../share/address.js';

export type Item = { readonly lesson: LessonName } | { readonly scenario: ScenarioName };

/** The items of a lecture, the index of the current one, and any unknown names in its link. */
export interface Order {
  readonly items: readonly Item[];
  readonly at: number;
  readonly unknown: readonly string[];
}

export function hashOf({ items, at }: Pick<Order, 'items' | 'at'>): string {
  return `${CLASS}${items.map(nameOf).join(',')}${at === 0 ? '' : `&at=${at + 1}`}`;
}

/** The name of an item, as in its own URL. */
export const nameOf = (item: Item): string =>
  'lesson' in item ? `lesson/${item.lesson}` : `scenario/${item.scenario}`;

export const ITEMS: readonly Item[] = [
  ...lessonNames.map((lesson) => ({ lesson })),
  ...scenarioNames.filter((name) => !isChallenge(name)).map((scenario) => ({ scenario })),
];

export function orderIn(hash: string): Order {
  const [names = '', ...options] = decodeURIComponent(hash.slice(CLASS.length)).split('&');
  const asked = names.split(',').filter((name) => name !== '');
  const found = asked.map((name) => ITEMS.find((item) => nameOf(item) === name));
  const items = found.filter((item) => item !== undefined);
  const place = Number(new URLSearchParams(options.join('&')).get('at') ?? 1);
  return {
    items,
    at: Number.isInteger(place) ? Math.max(0, Math.min(place, items.length) - 1) : 0,
    unknown: asked.filter((_, i) => found[i] === undefined),
  };
}
