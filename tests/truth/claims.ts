import type { Saying } from '../../src/i18n/texts.js';
import type { Scene } from './scene.js';

const list = (text: string): readonly string[] => text.split(', ');

/** Placeholders in a sentence, with their pattern and their value. */
const PLACES = {
  node: { written: String.raw`S\d`, read: (text: string): string => text },
  /** `S1, S2` */
  nodes: { written: String.raw`S\d(?:, S\d)*`, read: list },
  number: { written: String.raw`-?\d+(?:\.\d+)?`, read: Number },
  /** `2 ≥ 2`, or `old 2 ≥ 2, new 1 < 2` */
  counts: {
    written: String.raw`(?:old \d [<≥] \d, new )?\d [<≥] \d`,
    read: (text: string): string => text,
  },
} as const;

type Place = keyof typeof PLACES;

/** The values in a sentence: `{node} leads term {number}.` contains a string and a number. */
type Said<Sentence extends string> = Sentence extends `${string}{${infer P}}${infer Rest}`
  ? P extends Place
    ? [ReturnType<(typeof PLACES)[P]['read']>, ...Said<Rest>]
    : Said<`${P}}${Rest}`>
  : [];

/** A phrase, or plain text if it does not come from the templates. */
export type Heard = string | Saying;

/** A possible sentence about a run, with a check of its truth. */
export interface Claim {
  readonly sentence: string;
  /** The values in a text; null if it is another sentence. */
  readonly read: (heard: Heard) => readonly unknown[] | null;
  /** Null for statements about the future, which cannot be checked. */
  readonly holds: ((scene: Scene, said: readonly unknown[]) => boolean) | null;
}

/** A sentence with placeholders in braces, and the condition for the worlds around its event. */
export function claim<const Sentence extends string>(
  sentence: Sentence,
  holds: ((scene: Scene, ...said: Said<Sentence>) => boolean) | null,
): Claim {
  const places = Array.from(sentence.matchAll(/\{(\w+)\}/g), ([, place]) => PLACES[place as Place]);
  const written = sentence
    .split(/\{\w+\}/)
    .map((part) => part.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`))
    .reduce((all, part, i) => `${all}(${places[i - 1]?.written})${part}`);
  const pattern = new RegExp(`^${written}$`);
  return {
    sentence,
    read(heard) {
      const match = typeof heard === 'string' ? pattern.exec(heard) : null;
      return match === null ? null : places.map((place, i) => place.read(match[i + 1] as string));
    },
    holds: holds && ((scene, said) => holds(scene, ...(said as Said<Sentence>))),
  };
}

/** The sentences of a text. */
export function sentencesOf(text: string): readonly string[] {
  return text.split(/(?<=[.?!]) (?=[A-Z\d]|client’s|client will)/);
}
