import { describe, expect, it } from 'vitest';
import { formatRunFile, parseRunFile } from '../../../src/formats/run-file.js';
import { decodeRunLink, encodeRunLink } from '../../../src/formats/run-link.js';
import { SCENARIO_NAMES } from '../../../src/teaching/scenarios/scenario-names.js';
import { fileProblemWords, formatFileProblem } from '../../../src/i18n/catalogs/file-problems.js';
import {
  parseScenario,
  scenarioToJson,
} from '../../../src/teaching/scenarios/scenario-document.js';

const stop = { at: 168, name: 'Timeout', title: { en: 'S3 asks.', zh: 'S3 请求投票。' } };
const end = { at: 420, title: 'S3 leads.', why: 'It won.', expect: [{ leader: 'S3' }] };
const file = { raftarium: 1, seed: 1, stops: [stop], end };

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
    [{ stops: [stop, stop] }, 'stops[1].at: a number from 169 to 600,000 is needed here.'],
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

it('A file that names a scenario is saved in the earliest version that always includes it', () => {
  const versions = SCENARIO_NAMES.map((scenario) => {
    const parsed = parseScenario({ raftarium: 3, seed: 1, scenario });
    return parsed.ok ? (scenarioToJson(parsed.value) as { raftarium: number }).raftarium : 0;
  });
  const count = (version: number) => versions.filter((one) => one === version).length;
  // The count of a released version never changes: a further name needs a new version (`file-versions.ts`).
  expect([1, 2, 3, 4, 10, 11, 13, 14, 15].map(count)).toEqual([46, 35, 1, 4, 6, 3, 1, 1, 1]);
  expect(versions).toHaveLength(98);
});
