import { LANGUAGE_NAMES, type Language } from '../../../i18n/languages.js';
import type { Preferences, Theme } from './preferences.js';
import { formatSpeed, PLAYBACK_SPEEDS } from './playback-speeds.js';

/** The parts that `?parts=` can hide. The footer with the playback controls always stays. */
const HIDEABLE_PARTS = ['bar', 'sentence', 'stage', 'actions', 'log'] as const;

export type HideablePagePart = (typeof HIDEABLE_PARTS)[number];

/** The possible values of each option in an address, such as `?lang=zh&speed=1/20&parts=stage,log`. */
const OPTION_VALUES = {
  lang: Object.keys(LANGUAGE_NAMES) as readonly Language[],
  theme: ['light', 'dark'] as readonly Theme[],
  speed: PLAYBACK_SPEEDS.map(formatSpeed),
  play: ['yes', 'no'],
  present: ['yes', 'no'],
  parts: HIDEABLE_PARTS,
} as const;

type OptionName = keyof typeof OPTION_VALUES;

/** The options from the page's URL. If an option is missing, the user's preference or the run's own setting applies. */
export interface UrlOptions {
  readonly preferences: Partial<Preferences>;
  /** Simulated ms per real ms. */
  readonly speed: number | null;
  readonly autoplay: boolean | null;
  /** Whether to open in presenter mode, or null if the URL does not say. */
  readonly presenting: boolean | null;
  readonly hiddenParts: readonly HideablePagePart[];
}

/** Reads the options after the `?` of an address. Unknown values are ignored. */
export function parseUrlOptions(search: string): UrlOptions {
  const params = new URLSearchParams(search);
  const pick = <Value extends string>(option: OptionName, allowed: readonly Value[]) =>
    allowed.filter((value) => valuesOf(params, option).includes(value));
  const [language] = pick('lang', OPTION_VALUES.lang);
  const [theme] = pick('theme', OPTION_VALUES.theme);
  const [speed] = pick('speed', OPTION_VALUES.speed);
  const [play] = pick('play', OPTION_VALUES.play);
  const [present] = pick('present', OPTION_VALUES.present);
  const parts = pick('parts', OPTION_VALUES.parts);
  return {
    preferences: {
      ...(language !== undefined && { language }),
      ...(theme !== undefined && { theme }),
    },
    speed: PLAYBACK_SPEEDS.find((candidate) => formatSpeed(candidate) === speed) ?? null,
    autoplay: play === undefined ? null : play === 'yes',
    presenting: present === undefined ? null : present === 'yes',
    hiddenParts: parts.length === 0 ? [] : HIDEABLE_PARTS.filter((part) => !parts.includes(part)),
  };
}

/** Unknown values in an address, each with the possible ones: `['theme=drak', ['light', 'dark']]`. */
export function findInvalidUrlOptions(
  search: string,
): readonly (readonly [string, readonly string[]])[] {
  const params = new URLSearchParams(search);
  return (Object.keys(OPTION_VALUES) as OptionName[]).flatMap((option) => {
    const allowed: readonly string[] = OPTION_VALUES[option];
    const invalid = valuesOf(params, option).filter((value) => !allowed.includes(value));
    return invalid.map((value) => [`${option}=${value}`, allowed] as const);
  });
}

function valuesOf(params: URLSearchParams, option: OptionName): readonly string[] {
  return params.get(option)?.split(',') ?? [];
}
