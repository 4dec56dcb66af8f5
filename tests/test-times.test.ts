import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { findSlowestFiles, formatTimings } from '../scripts/test-times.mjs';

const spec = (...durations: number[]) => ({
  tests: durations.map((duration) => ({ results: [{ duration }] })),
});

it('The slowest file comes first, with the time of all its groups and browsers', () => {
  const unit = { testResults: [{ name: resolve('a.test.ts'), startTime: 9000, endTime: 15_200 }] };
  const group = { file: 'b.spec.ts', specs: [spec(2000, 4000)] };
  const browser = { suites: [{ file: 'b.spec.ts', specs: [spec(1000)], suites: [group] }] };
  expect(formatTimings('Files', findSlowestFiles(unit, browser))).toBe(
    'Files\n     7 s  tests/browser/b.spec.ts\n     6 s  a.test.ts\n',
  );
});

it('No file is listed if the test runners wrote no reports', () => {
  expect(findSlowestFiles({}, {})).toEqual([]);
});
