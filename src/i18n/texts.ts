/** A text in any language, by its key and its values. */
export interface Saying<Key extends string = string, Values = unknown> {
  readonly text: Key;
  readonly values: Values;
}

type SayingOf<Key, Values> = Key extends string ? Saying<Key, Values> : never;

/** A text with its possible values. Another text among them becomes a part of the sentence. */
export function say<const Key extends string, Values = object>(
  text: Key,
  values?: Values,
): SayingOf<Key, Values> {
  return { text, values: values ?? {} } as SayingOf<Key, Values>;
}

/** Values in a text. Lists become `S1, S2 and S3`. */
type Value = string | number | Saying | readonly Value[];

/** A language's rules for combining texts. */
export interface Grammar {
  /** Separates two sentences. */
  readonly gap: string;
  readonly list: (items: readonly string[]) => string;
  /** Corrects the surroundings of inserted values, such as spaces. */
  readonly tidy?: (text: string) => string;
}

/** A language's texts for a topic, with placeholders for values: `{node} leads term {term}.` */
export interface Texts<Key extends string = string> {
  readonly grammar: Grammar;
  readonly texts: Readonly<Record<Key, string>>;
}

/**
 * A placeholder: `{term}`, `{Message}` with a capital letter, or `{copies|copy|copies}` with the words for one and for
 * any other number.
 */
const PLACE = /\{(\w+)(?:\|([^|}]*)\|([^}]*))?\}/g;

/** Puts a text into a language. */
export function inWords(language: Texts, saying: Saying): string {
  const values = saying.values as Readonly<Record<string, Value>>;
  const wording = language.texts[saying.text];
  const text = (wording ?? saying.text).replace(
    PLACE,
    (_, name: string, one?: string, many?: string) => {
      const value = values[name];
      if (one !== undefined) return (value === 1 ? one : many) ?? '';
      if (value !== undefined) return written(language, value);
      const small = written(language, values[name.charAt(0).toLowerCase() + name.slice(1)] ?? '');
      return small.charAt(0).toUpperCase() + small.slice(1);
    },
  );
  return language.grammar.tidy?.(text) ?? text;
}

function written(language: Texts, value: Value): string {
  if (typeof value === 'string' || typeof value === 'number') return `${value}`;
  if ('text' in value) return inWords(language, value);
  return language.grammar.list(value.map((one) => written(language, one)));
}

/** A sentence that stands alone, with optional reasons for a headline. */
export interface Told {
  readonly title: string;
  readonly why?: string;
}

/** Puts several sentences into the words of a language. */
export const inWordsAll = (language: Texts, all: readonly Saying[]): string =>
  all.map((one) => inWords(language, one)).join(language.grammar.gap);

/** Puts a title and its reasons into a language. */
export function told(language: Texts, [title, ...reasons]: readonly Saying[]): Told {
  return {
    title: title === undefined ? '' : inWords(language, title),
    ...(reasons.length > 0 && { why: inWordsAll(language, reasons) }),
  };
}

/* The type check reports each missing text, and each placeholder without a value. */

/** All texts that some functions can return, including nested ones. */
export type SayingsOf<Functions> = Within<
  { [Name in keyof Functions]: ResultOf<Functions[Name]> }[keyof Functions]
>;

type ResultOf<F> = F extends (...given: never[]) => infer Result ? Result : never;

type Within<T> =
  T extends Saying<infer Key, infer Values>
    ? SayingOf<Key, Values> | WithinValues<Values>
    : T extends readonly (infer Item)[]
      ? Within<Item>
      : never;

type WithinValues<Values> = Values extends unknown
  ? { [Name in keyof Values]-?: Within<Values[Name]> }[keyof Values]
  : never;

/** The placeholders in a text. */
type Named<Text> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? (Name extends `${infer Before}|${string}` ? Before : Name) | Named<Rest>
  : never;

type ValuesFor<Said extends Saying, Key> = Extract<Said, { readonly text: Key }>['values'];

type NoValue<Text, Given> = Exclude<Named<Text>, keyof Given | Capitalize<keyof Given & string>>;

type Checked<Said extends Saying, All> = {
  readonly [Key in keyof All]: Key extends Said['text']
    ? [NoValue<All[Key], ValuesFor<Said, Key>>] extends [never]
      ? All[Key]
      : `nobody gives a value for {${NoValue<All[Key], ValuesFor<Said, Key>> & string}}`
    : 'nobody says this text';
};

/** Takes a language's texts for everything in `Said`. */
export type TakeTexts = <Said extends Saying>() => <
  const All extends Readonly<Record<Said['text'], string>>,
>(
  texts: All & Checked<Said, All>,
) => Texts<Said['text']>;

export const textsIn =
  (grammar: Grammar): TakeTexts =>
  () =>
  (texts) => ({ grammar, texts });
