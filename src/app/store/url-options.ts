import { LANGUAGES, type Language } from '../../i18n/languages.js';
import type { Preferences, Theme } from './preferences.js';
import { formatSpeed, SPEEDS } from './speeds.js';

/** The parts that `?parts=` can hide. The footer with the playback controls always stays. */
const PARTS = ['bar', 'sentence', 'stage', 'actions', 'log'] as const;

export type Part = (typeof PARTS)[number];

/** The possible values of each option in an address, such as `?lang=zh&speed=1/20&parts=stage,log`. */
const WORDS = {
  lang: Object.keys(LANGUAGES) as readonly Language[],
  theme: ['light', 'dark'] as readonly Theme[],
  speed: SPEEDS.map(formatSpeed),
  play: ['yes', 'no'],
  present: ['yes', 'no'],
  parts: PARTS,
} as const;

type Wish = keyof typeof WORDS;

/** The options from the page's address. Missing ones follow the user's settings, or the run. */
export interface Wishes {
  readonly preferences: Partial<Preferences>;
  /** Simulated ms per real ms. */
  readonly speed: number | null;
  readonly plays: boolean | null;
  /** Null if the URL does not mention presenter mode. */
  readonly presents: boolean | null;
  readonly without: readonly Part[];
}

/** Reads the options after the `?` of an address. Unknown values are ignored. */
export function wishesIn(search: string): Wishes {
  const asked = new URLSearchParams(search);
  const said = <Word extends string>(wish: Wish, words: readonly Word[]) =>
    words.filter((word) => wordsOf(asked, wish).includes(word));
  const [language] = said('lang', WORDS.lang);
  const [theme] = said('theme', WORDS.theme);
  const [speed] = said('speed', WORDS.speed);
  const [play] = said('play', WORDS.play);
  const [present] = said('present', WORDS.present);
  const parts = said('parts', WORDS.parts);
  return {
    preferences: {
      ...(language !== undefined && { language }),
      ...(theme !== undefined && { theme }),
    },
    speed: SPEEDS.find((known) => formatSpeed(known) === speed) ?? null,
    plays: play === undefined ? null : play === 'yes',
    presents: present === undefined ? null : present === 'yes',
    without: parts.length === 0 ? [] : PARTS.filter((part) => !parts.includes(part)),
  };
}

/** Unknown values in an address, each with the possible ones: `['theme=drak', ['light', 'dark']]`. */
export function strangeIn(search: string): readonly (readonly [string, readonly string[]])[] {
  const asked = new URLSearchParams(search);
  return (Object.keys(WORDS) as Wish[]).flatMap((wish) => {
    const known: readonly string[] = WORDS[wish];
    const strange = wordsOf(asked, wish).filter((word) => !known.includes(word));
    return strange.map((word) => [`${wish}=${word}`, known] as const);
  });
}

function wordsOf(asked: URLSearchParams, wish: Wish): readonly string[] {
  return asked.get(wish)?.split(',') ?? [];
}
