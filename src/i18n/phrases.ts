/*
 * Text is produced in two steps. The functions in `describe` choose phrases, each a template key with values, without
 * knowing the language. `formatPhrase` then looks up the key in one language's templates and fills in the placeholders.
 * The keys and values are inferred from those functions' return types, so the type check finds missing templates and
 * unknown placeholders.
 */
import { formatMs } from './format-ms.js';

/** A sentence without a language: the key of a template, and values for its placeholders. */
export interface Phrase<Key extends string = string, Values = unknown> {
  readonly text: Key;
  readonly values: Values;
}

type PhraseForEachKey<Key, Values> = Key extends string ? Phrase<Key, Values> : never;

/** Creates a phrase. A value can itself be a phrase, which becomes part of the sentence. */
export function phrase<const Key extends string, Values = object>(
  text: Key,
  values?: Values,
): PhraseForEachKey<Key, Values> {
  return { text, values: values ?? {} } as PhraseForEachKey<Key, Values>;
}

/** A value for a placeholder. A list is formatted as `S1, S2 and S3`. */
type PlaceholderValue = string | number | Phrase | readonly PlaceholderValue[];

/** A language's rules for combining texts. */
export interface Grammar {
  /** Separates two sentences. */
  readonly gap: string;
  readonly list: (items: readonly string[]) => string;
  /** Post-processes a formatted text, for example to fix the spaces around inserted values. */
  readonly tidy?: (text: string) => string;
  /** Adds a full stop to a title, in a language whose titles have none. */
  readonly endSentence?: (text: string) => string;
}

/** A language's templates for a topic, by key: `{node} leads term {term}.` */
export interface PhraseTemplates<Key extends string = string> {
  readonly grammar: Grammar;
  readonly texts: Readonly<Record<Key, string>>;
}

/**
 * Matches a placeholder: `{term}` inserts a value, `{Message}` capitalizes it, and `{copies|copy|copies}` chooses the
 * singular or plural. The last group looks ahead for a time unit.
 */
const PLACEHOLDER = /\{(\w+)(?:\|([^|}]*)\|([^}]*))?\}(?=( ms\b| 毫秒)|)/g;

export function formatPhrase(
  table: PhraseTemplates,
  { text: key, values: untyped }: Phrase,
): string {
  const values = untyped as Readonly<Record<string, PlaceholderValue>>;
  const template = table.texts[key];
  const text = (template ?? key).replace(
    PLACEHOLDER,
    (_, name: string, singular?: string, plural?: string, timeUnit?: string) => {
      const value = values[name];
      if (singular !== undefined) return (value === 1 ? singular : plural) ?? '';
      if (timeUnit !== undefined && typeof value === 'number') return formatMs(value);
      if (value !== undefined) return formatValue(table, value);
      const lowerCase = formatValue(
        table,
        values[name.charAt(0).toLowerCase() + name.slice(1)] ?? '',
      );
      return lowerCase.charAt(0).toUpperCase() + lowerCase.slice(1);
    },
  );
  return table.grammar.tidy?.(text) ?? text;
}

function formatValue(table: PhraseTemplates, value: PlaceholderValue): string {
  if (typeof value === 'string' || typeof value === 'number') return `${value}`;
  if ('text' in value) return formatPhrase(table, value);
  return table.grammar.list(value.map((item) => formatValue(table, item)));
}

/** A sentence that stands alone, and optionally its reason. */
export interface Headline {
  readonly title: string;
  readonly why?: string;
}

export const formatPhrases = (table: PhraseTemplates, phrases: readonly Phrase[]): string =>
  phrases.map((item) => formatPhrase(table, item)).join(table.grammar.gap);

/** Joins titles and reasons as sentences. */
export const joinSentences = ({ grammar }: PhraseTemplates, texts: readonly string[]): string =>
  texts
    .filter((text) => text !== '')
    .map((text) => grammar.endSentence?.(text) ?? text)
    .join(grammar.gap);

/** Formats the first phrase as the headline's title, and the others as its reasons. */
export function formatHeadline(
  table: PhraseTemplates,
  [title, ...reasons]: readonly Phrase[],
): Headline {
  return {
    title: title === undefined ? '' : formatPhrase(table, title),
    ...(reasons.length > 0 && { why: formatPhrases(table, reasons) }),
  };
}

/* The type check reports each missing text, and each placeholder without a value. */

/** All phrases that some functions can return, including nested ones. */
export type PhrasesReturnedBy<Functions> = NestedPhrases<
  { [Name in keyof Functions]: ResultOf<Functions[Name]> }[keyof Functions]
>;

type ResultOf<F> = F extends (...args: never[]) => infer Result ? Result : never;

type NestedPhrases<T> =
  T extends Phrase<infer Key, infer Values>
    ? PhraseForEachKey<Key, Values> | PhrasesInValues<Values>
    : T extends readonly (infer Item)[]
      ? NestedPhrases<Item>
      : never;

type PhrasesInValues<Values> = Values extends unknown
  ? { [Name in keyof Values]-?: NestedPhrases<Values[Name]> }[keyof Values]
  : never;

type PlaceholdersIn<Text> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? (Name extends `${infer Before}|${string}` ? Before : Name) | PlaceholdersIn<Rest>
  : never;

type ValuesFor<Phrases extends Phrase, Key> = Extract<Phrases, { readonly text: Key }>['values'];

type PlaceholdersWithoutValue<Text, Provided> = Exclude<
  PlaceholdersIn<Text>,
  keyof Provided | Capitalize<keyof Provided & string>
>;

type CheckedTexts<Phrases extends Phrase, Table> = {
  readonly [Key in keyof Table]: Key extends Phrases['text']
    ? [PlaceholdersWithoutValue<Table[Key], ValuesFor<Phrases, Key>>] extends [never]
      ? Table[Key]
      : `no phrase provides a value for {${PlaceholdersWithoutValue<Table[Key], ValuesFor<Phrases, Key>> & string}}`
    : 'no phrase uses this text';
};

/** Defines a language's templates: exactly one for each key in `Phrases`. */
export type DefinePhraseTemplates = <Phrases extends Phrase>() => <
  const Table extends Readonly<Record<Phrases['text'], string>>,
>(
  texts: Table & CheckedTexts<Phrases, Table>,
) => PhraseTemplates<Phrases['text']>;

export const createTemplateDefiner =
  (grammar: Grammar): DefinePhraseTemplates =>
  () =>
  (texts) => ({ grammar, texts });
