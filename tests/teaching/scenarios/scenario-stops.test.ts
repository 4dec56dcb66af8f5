import { describe, expect, it } from 'vitest';
import { RUN_FILE_VERSION } from '../../../src/core/history/run-file-json.js';
import { formatRunFile, parseRunFile, parseScenario } from '../../../src/formats/run-file.js';
import { decodeRunLink, encodeRunLink } from '../../../src/formats/run-link.js';
import { fileProblemWords, formatFileProblem } from '../../../src/i18n/catalogs/file-problems.js';

const stop = { at: 168, name: 'Timeout', title: { en: 'S3 asks.', zh: 'S3 请求投票。' } };
const end = { at: 420, title: 'S3 leads.', why: 'It won.', expect: [{ leader: 'S3' }] };
const file = { raftarium: RUN_FILE_VERSION, seed: 1, stops: [stop], end };

describe('The stops of a scenario file', () => {
  it('are kept in a saved file and in a link', async () => {
    const parsed = parseScenario(file);
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
    expect(parsed.value.runDescription).toMatchObject({ stops: [stop], end });
    const text = formatRunFile(parsed.value);
    expect(JSON.parse(text)).toEqual(file);
    expect(parseRunFile(text, text.length)).toEqual(parsed);
    expect(await decodeRunLink((await encodeRunLink(parsed.value)) ?? '')).toEqual(parsed);
  });

  it.each([
    [
      { stops: [stop, { ...stop, at: 167 }] },
      'stops[1].at: a number from 169 to 600,000 is needed here.',
    ],
    [{ from: 200 }, 'stops[0].at: a number from 200 to 600,000 is needed here.'],
    [{ end: { ...end, at: 100 } }, 'end.at: a number from 169 to 600,000 is needed here.'],
    [{ end: { at: 420 } }, 'end.title: text in quotation marks is needed here.'],
    [{ stops: Array(101).fill(stop) }, 'stops: too many items (101); the limit is 100.'],
  ])('are rejected with an error message when invalid: %#', (change, sentence) => {
    const parsed = parseScenario({ ...file, ...change });
    const problems = parsed.ok ? [] : parsed.problems;
    expect(problems.map((one) => formatFileProblem(one, fileProblemWords.en))).toEqual([sentence]);
  });
});
