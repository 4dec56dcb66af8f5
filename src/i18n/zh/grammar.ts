import { createTemplateDefiner, type DefinePhraseTemplates } from '../phrases.js';

const CHINESE = '\\u3001-\\u303f\\u4e00-\\u9fff\\uff01-\\uff5e“”';

/** A space beside an inserted value only stays between Chinese characters and Latin letters or digits. */
export const defineChineseTemplates: DefinePhraseTemplates = createTemplateDefiner({
  gap: '',
  list: (items) =>
    items.length < 2 ? items.join('') : `${items.slice(0, -1).join('、')} 和 ${items.at(-1)}`,
  tidy: (text) => text.trim().replaceAll(new RegExp(`(?<=[${CHINESE}]) (?=[${CHINESE}])`, 'g'), ''),
});
