import { createElement } from 'react';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  withoutServer,
  withPastedText,
  withEntryTermRaised,
  withUnreadText,
} from '../../../../../src/app/features/explore/log-questions/edit-question.js';
import {
  findInputProblem,
  createLogEditorState,
  withEmptyRow,
  withRowEditingEnded,
  withoutRow,
  withPaste,
  withQuestion,
  withRowText,
  withWholeText,
} from '../../../../../src/app/features/explore/log-questions/log-input.js';
import { LogRows } from '../../../../../src/app/features/explore/log-questions/log-rows.js';
import { QuestionOptions } from '../../../../../src/app/features/explore/log-questions/question-options.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import { withNewServer } from '../../../../../src/teaching/log-questions/reader/log-limits.js';
import { formatLogSheetHash } from '../../../../../src/app/urls/log-sheet-hash.js';
import {
  LOGS_DRAFT_KEY,
  openLogSheetForRun,
  openLogSheetFromHash,
} from '../../../../../src/app/features/explore/log-questions/open-log-sheet.js';
import {
  continueFromLogs,
  playRunProducingLogs,
} from '../../../../../src/app/features/explore/log-questions/open-witness.js';
import {
  fieldTextOf,
  parseEditedLogField,
  type LogFieldState,
} from '../../../../../src/app/features/explore/log-questions/type-in-log.js';
import { overlayHashOf } from '../../../../../src/app/urls/overlay-hash.js';
import { layOutPanelColumns } from '../../../../../src/app/diagrams/log/panel-columns.js';
import { layOutRows } from '../../../../../src/app/diagrams/log/row-layout.js';
import { unreadTextsOf } from '../../../../teaching/log-questions/ask.js';
import { shortcutActionFor } from '../../../../../src/app/shell/shortcuts.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../../src/app/store/runs/default-run.js';
import { visibleLogSheet } from '../../../../../src/app/store/actions/log-sheet-actions.js';
import { parseLogSheetHash } from '../../../../../src/formats/parse-logs-link.js';
import {
  LOG_ANSWER_NAMES,
  type LogSheet,
} from '../../../../../src/teaching/log-questions/log-sheet.js';
import { currentPageMode } from '../../../../../src/app/store/modes/page-modes.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { answerLogQuestion } from '../../../../../src/teaching/log-questions/solver/answer-log-question.js';
import { EXAMPLE_LOGS } from '../../../../../src/teaching/log-questions/example-logs.js';
import type {
  LogQuestion,
  PossibleLogs,
} from '../../../../../src/teaching/log-questions/log-question.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { renderInPage } from '../../../../support/render-in-page.js';

const FIGURE_8: LogQuestion = EXAMPLE_LOGS['figure-8'];
const answerOf = (question: LogQuestion) => answerLogQuestion(question) as PossibleLogs;
const sheetOf = ({ store }: Raftarium) => visibleLogSheet(store.getState());
const modeOf = ({ store }: Raftarium) => currentPageMode(store.getState());

function openPage(sheet?: LogSheet): Raftarium {
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  if (sheet !== undefined) raftarium.showLogSheet(sheet);
  return raftarium;
}

/** `<` is Backspace. */
function type(keys: string, start: LogFieldState = { log: [], caret: 0, mode: 'digits' }) {
  return keys.split('').reduce(({ log, caret, mode }, key) => {
    const [before, after] = [fieldTextOf(log.slice(0, caret)), fieldTextOf(log.slice(caret))];
    const typed =
      key === '<'
        ? parseEditedLogField(before.slice(0, -1), after, '', mode)
        : parseEditedLogField(before + key, after, key, mode);
    if (typeof typed === 'string') throw new Error(`Not a log: ${typed}`);
    return typed;
  }, start).log;
}

const raise = (term: number) =>
  withEntryTermRaised({ logs: [[term], [1], []] }, { server: 0, index: 1 }).logs[0];

describe('Typing in a log', () => {
  it.each([
    ['11322', [1, 1, 3, 2, 2]],
    ['1 1 2', [1, 1, 2]],
    ['1, 1,2', [1, 1, 2]],
    ['9 11 12', [9, 11, 12]],
    ['910', [9, 10]],
    ['1 12<3', [1, 3]],
    ['１，２', [1, 2]],
  ])('reads the keys %s', (keys, log) => {
    expect(type(keys)).toEqual(log);
  });

  it('edits at the caret', () => {
    expect(type('<23', { log: [1, 1, 4], caret: 2, mode: 'digits' })).toEqual([1, 2, 3, 4]);
  });
});

describe('Input that is not a log', () => {
  const start = createLogEditorState(FIGURE_8);
  const gap = { kind: 'hole', name: 'S2' };

  it.each(['_', '-', '.', '?', 'x'])('keeps a typed %s', (key) => {
    expect(parseEditedLogField(`1 1 ${key}`, '2 ', key, 'after-space')).toBe(`1 1 ${key}2 `);
  });

  it('keeps the second of two commas, and does not join a lone 0 to the term before it', () => {
    expect(parseEditedLogField('1 1 ,', '', ',', 'after-comma')).toBe('1 1 ,,');
    expect(type('1 0')).toEqual([1, 0]);
  });

  it.each(['1 1 _ 2 2', '1 1 - 2 2', '1 1 ,,2'])(
    'reports the gap in %s, typed or pasted',
    (text) => {
      for (const input of [withRowText(start, 1, text), withPaste(start, text, 1)]) {
        expect(findInputProblem(input)).toMatchObject(gap);
        expect(input.drafts[1]).toBe(text);
      }
    },
  );

  it.each(['x 1', 'leader', '1 ?', '1 100'])('refuses the typed text %s', (text) => {
    expect(findInputProblem(withRowText(start, 1, text))).toMatchObject({ kind: 'not-a-term' });
  });

  it('keeps a refused text of several lines, and follows its correction', () => {
    const refused = withPaste(start, '1 1\r\n1 ?\r\n2', 0);
    expect([refused.text, findInputProblem(refused)?.line]).toEqual(['1 1\n1 ?\n2', 2]);
    const corrected = withWholeText(refused, '1 1\n1\n2');
    expect(findInputProblem(corrected)).toBeNull();
    expect(corrected.question.logs).toEqual([[1, 1], [1], [2]]);
  });

  it('keeps a difference of commands in the link, until one of the two entries changes', () => {
    const { question } = withPaste(start, '- | 1(a) 1(b) | 1(a) 1(z) | -', null);
    const hash = formatLogSheetHash({ question, hidden: [] });
    const questions = [
      parseLogSheetHash(hash).question,
      withoutServer(question, 0),
      withoutServer(question, 1),
      withEntryTermRaised(question, { server: 2, index: 2 }),
    ];
    expect(questions.map((one) => answerLogQuestion(one).possible)).toEqual([
      false,
      false,
      true,
      true,
    ]);
  });

  it('keeps a trailing dash until the row loses focus', () => {
    const input = withRowText(start, 1, '1 1 -');
    expect([input.drafts[1], input.question.logs[1]]).toEqual(['1 1 -', [1, 1]]);
    expect(withRowEditingEnded(input, 1).drafts[1]).toBeUndefined();
  });

  it('keeps a gap while other rows change, until its row is corrected or cleared', () => {
    const input = withRowEditingEnded(withRowText(start, 1, '1 1 _22'), 1);
    expect(findInputProblem(withQuestion(input, FIGURE_8))).toMatchObject(gap);
    expect(findInputProblem(withoutRow(input, 0))).toMatchObject({ ...gap, name: 'S1' });
    for (const cleared of [withRowText(input, 1, ''), withEmptyRow(input, 1)])
      expect([findInputProblem(cleared), cleared.question.logs[1]]).toEqual([null, []]);
  });
});

describe('Editing a question', () => {
  it('replaces only one row when one log is pasted into it', () => {
    expect(withPastedText(FIGURE_8, '112', 3)).toEqual({
      question: { logs: FIGURE_8.logs.with(3, [1, 1, 2]) },
      notes: [{ kind: 'read-as-digits', text: '112' }],
    });
  });

  it('replaces all rows when several logs are pasted into one', () => {
    expect(withPastedText(FIGURE_8, '1 2\n1\n1 3', 3)).toMatchObject({
      question: { logs: [[1, 2], [1], [1, 3]] },
    });
  });

  it('names the row into which a bad log was pasted', () => {
    expect(withPastedText(FIGURE_8, '1 100', 3)).toMatchObject({
      problem: { name: 'S4', text: '100' },
    });
  });

  it('keeps terms and roles with their servers when one is removed', () => {
    const question = { ...FIGURE_8, currentTerms: [4, 5, 6, 7, 8], leader: 4, crashed: [0, 1, 2] };
    expect(withoutServer(question, 1)).toMatchObject({
      currentTerms: [4, 6, 7, 8],
      leader: 3,
      crashed: [0, 1],
    });
    expect(withoutServer(question, 4)).not.toHaveProperty('leader');
  });

  it('has no current terms once the only server with a known one is removed', () => {
    const question = { logs: [[1], [1], [1]], currentTerms: [3, null, null] };
    expect(withoutServer(question, 1).currentTerms).toEqual([3, null]);
    expect(withoutServer(question, 0)).not.toHaveProperty('currentTerms');
  });

  it.each([
    [[2, 5, 3], 5],
    [[2, 5, null], null],
  ])('gives a new server after the terms %j the term %j', (currentTerms, added) => {
    const question = withNewServer({ logs: [[1], [1], [1]], currentTerms });
    expect(question.currentTerms).toEqual([...currentTerms, added]);
  });

  it('shows an unknown term as a dash in the field and not beside its log, unlike term 0', async () => {
    await loadAllLanguages();
    const question = { logs: [[1], [1], []], currentTerms: [2, null, 0] };
    const options = createElement(QuestionOptions, { question, onChange: () => true });
    expect(renderInPage(openPage(), options)).toContain('value="2 - 0"');
    const rows = renderInPage(openPage(), createElement(LogRows, { question }));
    expect(rows.match(/(?<=>)term\s\w+/g)).toEqual(['term 2', 'term 0']);
  });

  it('raises a clicked term, and starts again at 1 after the highest', () => {
    expect([1, 8, 9].map(raise)).toEqual([[2], [9], [1]]);
  });
});

describe('The URL of the log questions screen', () => {
  it('restores the question that it encodes', () => {
    const hash = '#logs=1,12/-/1&first=0&terms=12,0,3&leader=1&crashed=2,3&hide=elect,safe';
    const question = {
      logs: [[1, 12], [], [1]],
      firstIndex: 0,
      currentTerms: [12, 0, 3],
      leader: 0,
      crashed: [1, 2],
    };
    const sheet: LogSheet = { question, hidden: ['elect', 'safe'] };
    const raftarium = openPage();
    openLogSheetFromHash(raftarium, hash);
    expect(sheetOf(raftarium)).toEqual(sheet);
    expect(formatLogSheetHash(sheet)).toBe(hash);
  });

  it('names the limit if it has too many logs', () => {
    const raftarium = openPage();
    openLogSheetFromHash(raftarium, '#logs=1/1/1/1/1/1/1/1');
    expect(raftarium.store.getState().problems).toMatchObject([{ count: 8, most: 7 }]);
  });

  it('keeps the names of the servers', () => {
    const sheet = {
      question: { logs: [[1], [1], []], names: ['(a)', 'b&c=%', '甲 <i>'] },
      hidden: [],
    };
    const raftarium = openPage();
    openLogSheetFromHash(raftarium, formatLogSheetHash(sheet));
    expect(sheetOf(raftarium)).toEqual(sheet);
    expect(withoutServer(sheet.question, 0).names).toEqual(['b&c=%', '甲 <i>']);
  });

  it.each([
    '',
    '1/1',
    '1/1/1&names=a,b',
    '1/1/1&names=a,a,b',
    '1,/1/1',
    '1/x/1',
    '1/1/1&leader=4',
    '1/1/1&first=901',
    '1/1/1&first=x',
    '1/1/1&terms=1,2',
  ])('reports #logs=%s as damaged', (logs) => {
    const raftarium = openPage();
    expect(openLogSheetFromHash(raftarium, `#logs=${logs}`)).toBe(false);
    expect(raftarium.store.getState()).toMatchObject({
      sheet: null,
      problems: [{ kind: 'damaged' }],
    });
  });
});

describe('The log questions screen', () => {
  it('opens with an example when the run’s logs agree', () => {
    const raftarium = openPage();
    openLogSheetForRun(raftarium);
    expect(sheetOf(raftarium)).toEqual({ question: FIGURE_8, hidden: [] });
  });

  it('continues in free play, and opens again with that run’s logs', async () => {
    const question = { logs: [[1, 1], [1], [1, 2]], crashed: [1] };
    const raftarium = openPage({ question: FIGURE_8, hidden: [] });
    await continueFromLogs(raftarium, question, answerOf(question));
    expect(modeOf(raftarium)).toBeNull();
    openLogSheetForRun(raftarium);
    expect(sheetOf(raftarium)?.question).toEqual(question);
  });

  it.each([false, true])('is restored after Show how (presenting: %s)', async (presenting) => {
    const sheet: LogSheet = { question: FIGURE_8, hidden: ['safe'] };
    const raftarium = openPage(sheet);
    const freePlay = raftarium.run();
    raftarium.setPresenting(presenting);
    await playRunProducingLogs(raftarium, FIGURE_8, answerOf(FIGURE_8), {
      kind: 'elect',
      server: 4,
    });
    expect(modeOf(raftarium)).toBe('demonstration');
    raftarium.exit();
    expect(sheetOf(raftarium)).toBe(sheet);
    expect(raftarium.run()).toBe(freePlay);
  });

  it('reveals one answer per clicker press, and stays open in presenter mode', () => {
    const raftarium = openPage({ question: FIGURE_8, hidden: LOG_ANSWER_NAMES });
    raftarium.setPresenting(true);
    vi.stubGlobal('document', { querySelector: () => null });
    onTestFinished(() => void vi.unstubAllGlobals());
    const hiddenAfter = ['PageDown', 'ArrowRight', 'ArrowDown', 'PageDown', 'PageUp'].map((key) => {
      shortcutActionFor(raftarium, { key, shiftKey: false })?.();
      return sheetOf(raftarium)?.hidden;
    });
    expect(hiddenAfter).toEqual([['elect', 'safe'], ['safe'], [], [], ['safe']]);
  });
});

const pasteAll = (text: string) => withPaste(createLogEditorState(FIGURE_8), text, null);

describe('A log that the reader has added', () => {
  it('stays unconfirmed until its own row is edited', () => {
    const input = pasteAll('1 1 2');
    expect(withRowText(input, 0, '1 ').question.added).toEqual([1, 2]);
    expect(withRowText(input, 1, '1 ').question.added).toEqual([2]);
    expect(withEmptyRow(withRowText(input, 1, '1 '), 2).question).not.toHaveProperty('added');
  });

  it('keeps the logs out of the address', () => {
    const { question } = pasteAll('1 1 2\n1 1');
    expect(overlayHashOf(openPage({ question, hidden: [] }).store.getState())).toBeNull();
  });

  it('is still unconfirmed when the sheet opens again', () => {
    const page = openPage();
    page.drafts.write(LOGS_DRAFT_KEY, { hash: '#logs=1/1/-', rows: [], added: [2] });
    openLogSheetForRun(page);
    expect(sheetOf(page)?.question.added).toEqual([2]);
  });
});

it('quotes a refused row as it was typed', () => {
  const input = withRowText(createLogEditorState(FIGURE_8), 0, 'A=[1,2] B=[1]');
  expect(findInputProblem(input)?.text).toBe('A=[1,2] B=[1]');
});

describe('Unread text in the editor', () => {
  const empty = createLogEditorState({ logs: [[], [], []] });
  const paste = () =>
    withPaste(empty, 'S1: 1 (slow)\nS2: 1\nS3: 1 (gone)\nS4: 1\nS2 is fine', null);
  const ALL = ['S1 slow', 'S3 gone', 'S2 is fine'];

  it('outlasts every edit of the logs', () => {
    const input = paste();
    const edited = [
      withRowText(input, 0, '1 2'),
      withRowText(input, 0, '1 2 -'),
      withPaste(input, '1 1', 2),
      withEmptyRow(input, 2),
      withQuestion(input, withNewServer(input.question)),
      withQuestion(input, withEntryTermRaised(input.question, { server: 0, index: 1 })),
    ];
    for (const { question } of edited) expect(unreadTextsOf(question)).toEqual(ALL);
  });

  it('goes with its row, and otherwise stays with its server', () => {
    expect(unreadTextsOf(withoutRow(paste(), 0).question)).toEqual(['S2 gone', 'S2 is fine']);
  });

  it.each([
    ['1 2 (lost power)', 'S2 lost power'],
    ['1 2 (crashed)', 'S2 1 2 (crashed)'],
    ['S2 (term 4): 1 2', 'S2 S2 (term 4): 1 2'],
  ])('includes what a row cannot take from the pasted log %j', (text, unread) => {
    const { question } = withPaste(empty, text, 1);
    expect([question.logs[1], unreadTextsOf(question)]).toEqual([[1, 2], [unread]]);
  });

  it('follows a remark while it is typed and deleted', () => {
    const typed = withRowText(withRowText(empty, 1, '1 slo'), 1, '1 slow');
    expect(unreadTextsOf(typed.question)).toEqual(['S2 slow']);
    expect(withRowText(typed, 1, '1 ').question).not.toHaveProperty('unread');
  });

  it('keeps the logs out of the address until the user has answered', () => {
    const { question } = paste();
    const hashes = [question, withUnreadText(question, [])].map((one) =>
      overlayHashOf(openPage({ question: one, hidden: [] }).store.getState()),
    );
    expect(hashes).toEqual([null, '#logs=1/1/1/1']);
  });

  it('is restored with the draft', () => {
    const { question } = paste();
    const raftarium = openPage();
    raftarium.drafts.write(LOGS_DRAFT_KEY, {
      hash: '#logs=1/1/1/1',
      rows: [],
      unread: question.unread,
    });
    openLogSheetForRun(raftarium);
    expect(sheetOf(raftarium)?.question).toEqual(question);
  });
});

it('refuses a text of more than 4,000 characters without keeping it', () => {
  const start = createLogEditorState(FIGURE_8);
  const longest = '1\n1\n1'.padEnd(4000);
  expect(withPaste(start, longest, null).question.logs).toEqual([[1], [1], [1]]);
  const refused = { ...start, refusal: { kind: 'text-too-long' } };
  expect(withPaste(start, `${longest} `, 0)).toEqual(refused);
  expect(withWholeText(start, `${longest} `)).toEqual(refused);
});

describe('Logs that start at index 10', () => {
  const question = { logs: [[3, 3, 4], [3, 3, 4, 4], [3]], firstIndex: 10 };

  it('are drawn under their numbers, after one fold', async () => {
    await loadAllLanguages();
    const rows = renderInPage(
      openPage(),
      createElement(LogRows, { question, hasRoomToGrow: false }),
    );
    expect(rows.match(/(?<=>)\d\d?(?:–9)?(?=<)/g)?.slice(0, 5)).toEqual([
      '1–9',
      '10',
      '11',
      '12',
      '13',
    ]);
  });

  it('keep their numbers when a row is removed', () => {
    expect(withoutServer(question, 0).firstIndex).toBe(10);
  });

  it('continue at their indexes, after one fold', async () => {
    const raftarium = openPage();
    await continueFromLogs(raftarium, question, answerOf(question));
    const { servers } = raftarium.playhead().moment.world;
    expect(servers.map(({ node }) => node.log.slice(10).map(({ term }) => term))).toEqual(
      question.logs,
    );
    const { ranges } = layOutPanelColumns(
      { servers },
      { width: 1800, em: 16, ...layOutRows(300, 16, 3) },
    );
    expect(ranges.slice(0, 2)).toEqual([
      { from: 1, to: 9 },
      { from: 10, to: 10 },
    ]);
  });

  it('lose the entry that Show how names', async () => {
    const raftarium = openPage();
    await playRunProducingLogs(raftarium, question, answerOf(question), {
      kind: 'lose',
      entry: { index: 4, term: 4 },
    });
    expect(raftarium.store.getState().runDescription?.title).toMatchObject({
      en: 'How the entry at index 13 from term 4 can be lost',
    });
  });
});
