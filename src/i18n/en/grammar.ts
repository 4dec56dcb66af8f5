import { createTemplateDefiner, type DefinePhraseTemplates } from '../phrases.js';

export const defineEnglishTemplates: DefinePhraseTemplates = createTemplateDefiner({
  gap: ' ',
  list: (items) =>
    items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`,
});
