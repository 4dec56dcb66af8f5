import { createTemplateDefiner, type DefinePhraseTemplates } from '../phrases.js';

/** Formats a list as `S1, S2 and S3`. */
export const formatList = (items: readonly string[]): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;

export const defineEnglishTemplates: DefinePhraseTemplates = createTemplateDefiner({
  gap: ' ',
  list: formatList,
});
