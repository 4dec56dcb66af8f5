import { expect, it } from 'vitest';
import { logNotePhrase } from '../../src/i18n/describe/log-answers.js';
import { enLogAnswers } from '../../src/i18n/en/log-answers.js';
import { formatPhrases } from '../../src/i18n/phrases.js';
import { parseLogs } from '../../src/teaching/log-questions/parse-logs.js';
import { formatLogs, questionOf } from '../teaching/log-questions/ask.js';

it.each([
  ['1 2 3\n1 2\n1', '“1 2 3” was read as a log', '1 2 3 | 1 2 | 1'],
  ['server,1,2\n1,1,2\n2,1,\n3,1,', 'read as the server’s number', '1 2 | 1 | 1'],
  ['index 1 2\n1 3\n2 3\n3', 'read as a term', '1 3 | 2 3 | 3'],
  ['(a) 1\n(b) 2\n(c) 1\nleader: S2', 'S2 the second', '1 | 2 | 1 | leader: S2'],
  ['[[1,1],[1,2],[1,2]]', 'a log with two entries', '1 1 | 1 2 | 1 2'],
  ['|1|1|2', 'adding an empty log', '- | 1 | 1 | 2'],
  ['S1,,1\nS2,,1\nS3,,2', 'each log starts at entry 1', '1 | 1 | 2'],
])('the note on %j names the reading that was taken', (text, claim, logs) => {
  const parsed = parseLogs(text);
  const notes = 'notes' in parsed ? parsed.notes : [];
  expect(formatPhrases(enLogAnswers, notes.map(logNotePhrase))).toContain(claim);
  expect(formatLogs(questionOf(text))).toBe(logs);
});

it.each([
  ['index: 1 2 3\n1 2\n1', '1 2 | 1 | -'],
  ['index 1 2\n1: 3\n2: 3\n3:', '3 | 3 | -'],
])('following a note, as in %j, gives the other reading', (text, logs) => {
  expect(formatLogs(questionOf(text))).toBe(logs);
});
