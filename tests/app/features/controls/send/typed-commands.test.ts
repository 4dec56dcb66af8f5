import { expect, it } from 'vitest';
import {
  withoutServer,
  withPastedText,
  withServerLog,
} from '../../../../../src/app/features/explore/log-questions/edit-question.js';
import { formatLogSheetHash } from '../../../../../src/app/urls/log-sheet-hash.js';
import {
  shownEntryOf,
  shownValuesOf,
} from '../../../../../src/core/history/placeholder-command.js';
import { EMPTY_KV_STATE } from '../../../../../src/core/kv/machine.js';
import { parseLogSheetHash } from '../../../../../src/formats/parse-logs-link.js';
import {
  freePlayFromTenures,
  scenarioFromTenures,
} from '../../../../../src/teaching/log-questions/witness/witness-scenario.js';
import { possibleAnswer, questionOf } from '../../../../teaching/log-questions/ask.js';
import { decodeRunLink, encodeRunLink } from '../../../../../src/formats/run-link.js';
import { logDemoScenarioWords } from '../../../../../src/i18n/catalogs/witness.js';

const WORDS = 'S2: 1(add)\nS1: 1(add) 2(jmp)\nS3: 1(add)';

it.each([
  [WORDS, ['add', 'jmp']],
  ['S1: 1 x←3, 2 y=1\nS2: 1 x=3\nS3: 1 x=3', ['SET x = 3', 'SET y = 1']],
  ['1 2 | 1 | 1', ['#1', '#2']],
])('simulates %j with only the typed commands', (text, commands) => {
  const { run } = freePlayFromTenures(questionOf(text), possibleAnswer(text).tenures);
  expect(run.origin.disks?.[0]?.log.map(({ command }) => command)).toEqual(commands);
});

it('keeps commands such as jmp in the links of both simulations', async () => {
  const [question, { tenures }] = [questionOf(WORDS), possibleAnswer(WORDS)];
  const documents = [
    freePlayFromTenures(question, tenures),
    scenarioFromTenures(logDemoScenarioWords, question, tenures),
  ];
  const opened = await Promise.all(
    documents.map(async (one) => decodeRunLink((await encodeRunLink(one)) ?? '')),
  );
  for (const result of opened) expect(result).not.toHaveProperty('ignored');
  expect(JSON.stringify(opened[0])).toContain('{"term":2,"command":"jmp"}');
  expect(JSON.stringify(opened[1])).toContain('"command":"jmp","foreign":true');
});

it('keeps commands in a link, even if they contain its separators', () => {
  const question = { logs: [[1, 1, 2], [], [1]], commands: [['a,b/c', '', '%2C&+加'], [], ['']] };
  expect(parseLogSheetHash(formatLogSheetHash({ question, hidden: [] })).question).toEqual(
    question,
  );
});

it('keeps commands on their entries when the logs are edited', () => {
  const question = questionOf(WORDS);
  expect(withServerLog(question, 0, [2]).commands?.[0]).toEqual(['jmp']);
  expect(withServerLog(question, 0, [1, 1, 2]).commands?.[0]).toEqual(['add', '', 'jmp']);
  expect(withoutServer(question, 0).commands).toEqual([['add'], ['add']]);
});

it('compares the commands of a pasted row with those of the other rows', () => {
  expect(withPastedText(questionOf(WORDS), '1(add) 2(cmp)', 2)).toHaveProperty(
    'question.differentCommands',
    { index: 2, servers: [0, 2] },
  );
  expect(withPastedText(questionOf('1(add) / 1(cmp) / 1(add)'), '1(add)', 1)).not.toHaveProperty(
    'question.differentCommands',
  );
});

it('hides the placeholders on a disk, but not similar values that a user wrote', () => {
  const entry = { term: 1, command: 'SET k1 = 1' };
  const disks = [{ currentTerm: 1, votedFor: null, log: [entry] }];
  const machine = EMPTY_KV_STATE.set('k1', '1').set('k2', '1');
  expect(shownValuesOf(machine, disks)).toEqual([['k2', '1']]);
  expect([1, 2].map((index) => shownEntryOf(entry, index, disks).command)).toEqual([
    '#1',
    'SET k1 = 1',
  ]);
  expect(shownEntryOf(entry, 1, []).command).toBe('SET k1 = 1');
});
