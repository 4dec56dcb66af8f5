import type { Phrase, PhraseTemplates } from '../../src/i18n/phrases.js';
import type { Scene } from './scene.js';

const list = (text: string): readonly string[] => text.split(', ');

/** Placeholders in a sentence, with their pattern and their value. */
const PLACEHOLDERS = {
  node: { pattern: String.raw`S\d`, read: (text: string): string => text },
  /** `S1, S2` */
  nodes: { pattern: String.raw`S\d(?:, S\d)*`, read: list },
  number: {
    pattern: String.raw`-?\d+(?:,\d{3})*(?:\.\d+)?`,
    read: (text: string): number => Number(text.replaceAll(',', '')),
  },
  /** `2 ≥ 2`, or `old 2 ≥ 2, new 1 < 2` */
  counts: {
    pattern: String.raw`(?:old \d [<≥] \d, new )?\d [<≥] \d`,
    read: (text: string): string => text,
  },
} as const;

type Placeholder = keyof typeof PLACEHOLDERS;

/** The values in a sentence: `{node} leads term {number}.` contains a string and a number. */
type PlaceholderValues<Sentence extends string> =
  Sentence extends `${string}{${infer P}}${infer Rest}`
    ? P extends Placeholder
      ? [ReturnType<(typeof PLACEHOLDERS)[P]['read']>, ...PlaceholderValues<Rest>]
      : PlaceholderValues<`${P}}${Rest}`>
    : [];

/** A phrase, or plain text if it does not come from the templates. */
export type Statement = string | Phrase;

/** A possible sentence about a run, with a check of its truth. */
export interface Claim {
  readonly sentence: string;
  /** The values in a text; null if it is another sentence. */
  readonly read: (statement: Statement) => readonly unknown[] | null;
  /** Null for statements about the future, which cannot be checked. */
  readonly holds: ((scene: Scene, values: readonly unknown[]) => boolean) | null;
}

/** A sentence with placeholders in braces, and the condition for the worlds around its event. */
export function claimSentence<const Sentence extends string>(
  sentence: Sentence,
  holds: ((scene: Scene, ...values: PlaceholderValues<Sentence>) => boolean) | null,
): Claim {
  const placeholders = Array.from(
    sentence.matchAll(/\{(\w+)\}/g),
    ([, placeholder]) => PLACEHOLDERS[placeholder as Placeholder],
  );
  const source = sentence
    .split(/\{\w+\}/)
    .map((part) => part.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`))
    .reduce((all, part, i) => `${all}(${placeholders[i - 1]?.pattern})${part}`);
  const pattern = new RegExp(`^${source}$`);
  return {
    sentence,
    read(statement) {
      const match = typeof statement === 'string' ? pattern.exec(statement) : null;
      return match === null
        ? null
        : placeholders.map((placeholder, i) => placeholder.read(match[i + 1] as string));
    },
    holds: holds && ((scene, values) => holds(scene, ...(values as PlaceholderValues<Sentence>))),
  };
}

/** The sentences of a text. */
export function splitSentences(text: string): readonly string[] {
  return text.split(/(?<=[.?!]) (?=[A-Z\d]|client’s|client will)/);
}

/** A part of the page with text about events, and its claims. */
export interface TextSource {
  readonly name: string;
  readonly claims: readonly Claim[];
  /** Claims of other sources, for sentences that this one can use too. They need not occur here. */
  readonly sharedClaims?: readonly Claim[];
  /** The wording for texts that are identified by keys. */
  readonly texts?: PhraseTemplates;
  readonly textsOf: (scene: Scene) => readonly (string | readonly Phrase[])[];
}
