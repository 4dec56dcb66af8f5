import { createTemplateDefiner, type DefinePhraseTemplates } from '../phrases.js';

const CHINESE = '\\u3001-\\u303f\\u4e00-\\u9fff\\uff01-\\uff5e“”';

const tidySpaces = (text: string): string =>
  text.trim().replaceAll(new RegExp(`(?<=[${CHINESE}]) (?=[${CHINESE}])`, 'g'), '');

/**
 * Defines Chinese templates. A space beside an inserted value is kept only between a Chinese character and a Latin
 * letter or digit.
 */
export const defineChineseTemplates: DefinePhraseTemplates = createTemplateDefiner({
  gap: '',
  list: (items) =>
    items.length < 2 ? items.join('') : `${items.slice(0, -1).join('、')} 和 ${items.at(-1)}`,
  tidy: tidySpaces,
  endSentence: (text) => (/\p{sc=Han}[^。？]*$/u.test(text) ? `${text}。` : text),
});
