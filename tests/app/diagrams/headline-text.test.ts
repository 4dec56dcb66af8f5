import { expect, it } from 'vitest';
import { splitSentences } from '../../../src/app/diagrams/headline/headline-text.js';

it.each([
  ['A majority, i.e. two of three servers, elected S2. ', 'It leads.'],
  ['One server, e.g. S1, waits. ', 'x = 1 is lost.'],
  ['It is S1 vs. S2 (cf. Figure 8). ', 'Who wins?'],
  ['Terms, votes etc. are on disk. ', 'See §5.4.2.'],
  ['It keeps terms, votes etc. ', 'The rest is lost.'],
  ['S1 当选。', '谁来接任？'],
])('A text is split only between %j and %j', (...sentences) => {
  expect(splitSentences(sentences.join(''))).toEqual(sentences);
});
