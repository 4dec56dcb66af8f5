import { createTextDefiner, type DefineTexts } from '../phrases.js';

export const defineEnglishTexts: DefineTexts = createTextDefiner({
  gap: ' ',
  list: (items) =>
    items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`,
});
