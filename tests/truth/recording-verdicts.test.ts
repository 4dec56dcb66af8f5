/*
 * Checks the page's verdict on a recording against the run that was recorded. Each test knows whether that run was safe,
 * and spoils the recording so that it hides the answer.
 */
import { describe, expect, it } from 'vitest';
import { judgeTraceAgain, openTraceFiles } from '../../src/app/store/runs/open-traces.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { formatConclusion, formatUncheckedLines } from '../../src/i18n/catalogs/trace-findings.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { recordedRunOf } from '../support/recorded-run.js';
import {
  electAndCommit,
  FIRST_TEST,
  idle,
  SECOND_TEST,
  stop,
  toRecording,
} from '../support/recording-lines.js';

async function open(text: string): Promise<Raftarium> {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  expect(await openTraceFiles(page, [{ name: 'run', text }])).toEqual([]);
  return page;
}

/** The report's sentences, and whether the page shows a status such as "Safety holds". */
function read(page: Raftarium): { readonly text: string; readonly hasStatus: boolean } {
  const run = recordedRunOf(page);
  const { trace, verdict } = run.report;
  const notes = formatUncheckedLines(trace, verdict, 'en', ({ line }) => `line ${line}`);
  return {
    text: [formatConclusion(trace, verdict, 'en'), ...notes].join(' '),
    hasStatus: !run.unknownFieldsOn(0).has('promises'),
  };
}

/** In the run of these lines, S3 also leads term 1, with a second vote from S2. */
const usurpation = electAndCommit(3, 2, 'x=2').slice(0, 3);
const tear = (line: object) => JSON.stringify(line).slice(0, -5);
const ID = '3c9e07d1b5aa4f82';
const etcdLeader = (term: number) => `raft: ${ID} became leader at term ${term}`;

describe('the report on an unsafe run whose recording hides the error', () => {
  it.each([
    [
      'all servers lose their state',
      [...FIRST_TEST, ...SECOND_TEST],
      /start again in one place \(line 10\)/,
    ],
    [
      'the lines of the second leader are damaged',
      [...FIRST_TEST, ...usurpation.map(tear), ...idle(1)],
      /3 damaged lines, starting with line 10/,
    ],
    [
      'the second leader had recorded a stop',
      [...FIRST_TEST, ...stop(3), usurpation[0]!, usurpation[2]!],
      /after it has stopped, in one step \(line 12\)/,
    ],
    [
      'the first leader recorded nothing',
      FIRST_TEST.filter((line) => !JSON.stringify(line).includes('"node":1')),
      /one server \(line 3\)/,
    ],
    [
      'commitIndex is left out',
      FIRST_TEST.map((line) => JSON.stringify(line).replace('commitIndex', 'x')),
      /first entry appears on line 7/,
    ],
    [
      'a server’s role is never given',
      [...FIRST_TEST, { node: 3, boot: 2, ev: 'other' }],
      /state after one step \(line 10\)/,
    ],
    [
      'a log omits the second leader',
      [etcdLeader(1), '...', etcdLeader(3)],
      /before one step \(line 3\)/,
    ],
    [
      'a log loses the second leader’s term',
      [etcdLeader(1), etcdLeader(1).slice(0, -9)],
      /one line \(line 2\).*announce a leader/,
    ],
  ])('gives no verdict, and names the line, if %s', async (_, lines, place) => {
    const { text, hasStatus } = read(await open(toRecording(...lines)));
    expect([hasStatus, text]).toEqual([false, expect.stringMatching(/^No verdict/)]);
    expect(text).toMatch(place);
  });
});

describe('the report on a safe run', () => {
  it('gives its verdict at once if only the last line is unfinished', async () => {
    const { text, hasStatus } = read(await open(toRecording(...FIRST_TEST, tear(FIRST_TEST[8]!))));
    expect([hasStatus, text]).toEqual([
      true,
      expect.stringMatching(/^Nothing contradicts.* 9 steps.*unfinished last line \(line 10\)/),
    ]);
  });

  it('gives its verdict once the user says that a new cluster begins', async () => {
    const page = await open(toRecording(...FIRST_TEST, ...SECOND_TEST));
    await judgeTraceAgain(page, recordedRunOf(page), { split: true });
    expect(read(page)).toEqual({
      hasStatus: true,
      text: expect.stringMatching(/^Nothing contradicts.* 18 steps/),
    });
  });

  it('claims only what a log of roles can show', async () => {
    expect(read(await open(toRecording(etcdLeader(1), etcdLeader(2))))).toEqual({
      hasStatus: false,
      text: expect.stringMatching(/^No term has two leaders/),
    });
  });
});
