/** A text, or one for each language: `{ "en": …, "zh": … }`. */
export type LocalizedText = string | Readonly<Record<string, string>>;

export const textInFirstLanguage = (localized: LocalizedText): string =>
  typeof localized === 'string' ? localized : (Object.values(localized)[0] ?? '');
