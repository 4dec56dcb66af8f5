/** A sentence without a language: the key of a template, and values for its placeholders. */
export interface Saying<Key extends string = string, Values = unknown> {
  readonly text: Key;
  readonly values: Values;
}

type SayingOf<Key, Values> = Key extends string ? Saying<Key, Values> : never;

/** A value can itself be a phrase, which becomes part of the sentence. */
export function say<const Key extends string, Values = object>(
  text: Key,
  values?: Values,
): SayingOf<Key, Values> {
  return { text, values: values ?? {} } as SayingOf<Key, Values>;
}

/** Lists become `S1, S2 and S3`. */
type Value = string | number | Saying | readonly Value[];

/** A language's rules for combining texts. */
export interface Grammar {
  /** Separates two sentences. */
  readonly gap: string;
  readonly list: (items: readonly string[]) => string;
  /** Corrects the surroundings of inserted values, such as spaces. */
  readonly tidy?: (text: string) => string;
}

/** A language's templates for a topic, by key: `{node} leads term {term}.` */
export interface Texts<Key extends string = string> {
  readonly grammar: Grammar;
  readonly texts: Readonly<Record<Key, string>>;
}

/**
 * A placeholder: `{term}`, `{Message}` with a capital letter, or `{copies|copy|copies}` with the words for one and for
 * any other number.
 */
const PLACE = /\{(\w+)(?:\|([^|}]*)\|([^}]*))?\}/g;

export function inWords(language: Texts, { text: key, values: untyped }: Saying): string {
  const values = untyped as Readonly<Record<string, Value>>;
  const wording = language.texts[key];
  const text = (wording ?? key).replace(PLACE, (_, name: string, one?: string, many?: string) => {
    const value = values[name];
    if (one !== undefined) return (value === 1 ? one : many) ?? '';
    if (value !== undefined) return written(language, value);
    const small = written(language, values[name.charAt(0).toLowerCase() + name.slice(1)] ?? '');
    return small.charAt(0).toUpperCase() + small.slice(1);
  });
  return language.grammar.tidy?.(text) ?? text;
}

function written(language: Texts, value: Value): string {
  if (typeof value === 'string' || typeof value === 'number') return `${value}`;
  if ('text' in value) return inWords(language, value);
  return language.grammar.list(value.map((one) => written(language, one)));
}

/** A sentence that stands alone, and optionally its reasons. */
export interface Told {
  readonly title: string;
  readonly why?: string;
}

export const inWordsAll = (language: Texts, all: readonly Saying[]): string =>
  all.map((one) => inWords(language, one)).join(language.grammar.gap);

/** The first phrase is the title; the others are its reasons. */
export function told(language: Texts, [title, ...reasons]: readonly Saying[]): Told {
  return {
    title: title === undefined ? '' : inWords(language, title),
    ...(reasons.length > 0 && { why: inWordsAll(language, reasons) }),
  };
}

/* The type check reports each missing text, and each placeholder without a value. */

/** All phrases that some functions can return, including nested ones. */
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

type Named<Text> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? (Name extends `${infer Before}|${string}` ? Before : Name) | Named<Rest>
  : never;

type ValuesFor<Said extends Saying, Key> = Extract<Said, { readonly text: Key }>['values'];

type NoValue<Text, Given> = Exclude<Named<Text>, keyof Given | Capitalize<keyof Given & string>>;

type Checked<Said extends Saying, All> = {
  readonly [Key in keyof All]: Key extends Said['text']
    ? [NoValue<All[Key], ValuesFor<Said, Key>>] extends [never]
      ? All[Key]
      : `no phrase provides a value for {${NoValue<All[Key], ValuesFor<Said, Key>> & string}}`
    : 'no phrase uses this text';
};

/** Defines a language's templates: exactly one for each key in `Phrases`. */
export type TakeTexts = <Said extends Saying>() => <
  const All extends Readonly<Record<Said['text'], string>>,
>(
  texts: All & Checked<Said, All>,
) => Texts<Said['text']>;

export const textsIn =
  (grammar: Grammar): TakeTexts =>
  () =>
  (texts) => ({ grammar, texts });
