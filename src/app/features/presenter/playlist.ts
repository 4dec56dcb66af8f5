import { CAPABILITY_NAMES, type CapabilityName } from '../../../core/raft/capabilities.js';
import { LESSON_NAMES, type LessonName } from '../../../teaching/scenarios/lesson-loaders.js';
import {
  isBuiltInChallenge,
  SCENARIO_NAMES,
  type ScenarioName,
} from '../../../teaching/scenarios/scenario-names.js';
import { decodeIfEncoded } from '../../urls/decode-if-encoded.js';
import { PLAYLIST_HASH_PREFIX } from '../../urls/page-urls.js';

export type PlaylistItem =
  | { readonly lesson: LessonName }
  | { readonly scenario: ScenarioName }
  | { readonly comparison: CapabilityName };

/** The items of a lecture, the index of the current one, and any unknown names in its link. */
export interface LecturePlaylist {
  readonly items: readonly PlaylistItem[];
  readonly at: number;
  readonly unknown: readonly string[];
}

export function formatPlaylistHash({ items, at }: Pick<LecturePlaylist, 'items' | 'at'>): string {
  return `${PLAYLIST_HASH_PREFIX}${items.map(playlistItemName).join(',')}${at === 0 ? '' : `&at=${at + 1}`}`;
}

/** Returns an item's name as used in URLs, such as `scenario/figure-8`. */
export function playlistItemName(item: PlaylistItem): string {
  if ('comparison' in item) return `comparison/${item.comparison}`;
  return 'lesson' in item ? `lesson/${item.lesson}` : `scenario/${item.scenario}`;
}

export const ALL_PLAYLIST_ITEMS: readonly PlaylistItem[] = [
  ...LESSON_NAMES.map((lesson) => ({ lesson })),
  ...SCENARIO_NAMES.filter((name) => !isBuiltInChallenge(name)).map((scenario) => ({ scenario })),
  ...CAPABILITY_NAMES.map((comparison) => ({ comparison })),
];

export const findPlaylistItem = (name: string): PlaylistItem | undefined =>
  ALL_PLAYLIST_ITEMS.find((item) => playlistItemName(item) === name);

export function parsePlaylistHash(hash: string): LecturePlaylist {
  const [names = '', ...options] = decodeIfEncoded(hash.slice(PLAYLIST_HASH_PREFIX.length)).split(
    '&',
  );
  const requested = names.split(',').filter((name) => name !== '');
  const found = requested.map(findPlaylistItem);
  const items = found.filter((item) => item !== undefined);
  const position = Number(new URLSearchParams(options.join('&')).get('at') ?? 1);
  return {
    items,
    at: Number.isInteger(position) ? Math.max(0, Math.min(position, items.length) - 1) : 0,
    unknown: requested.filter((_, i) => found[i] === undefined),
  };
}
