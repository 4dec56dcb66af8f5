import { expect, it } from 'vitest';
import { BUG_DIFFS } from '../../../src/teaching/bug-lab/bug-diffs.js';
import { REAL_WORLD_BUG_REPORTS } from '../../../src/teaching/bug-lab/real-world-reports.js';

it('shows a bug as its edited lines beside the correct ones', () => {
  expect(BUG_DIFFS['votes-for-anyone'].map(({ sign, text }) => `${sign} ${text}`)).toEqual([
    '  grant the vote if',
    '- true',
    '+ votedFor = null or votedFor = candidateId',
  ]);
});

it('links each report to the thread that its title names', () => {
  const threads = Object.values(REAL_WORLD_BUG_REPORTS)
    .flat()
    .filter(({ title }) => title.includes('#'));
  expect(threads).not.toEqual([]);
  for (const { title, url } of threads) {
    expect(title).toMatch(/^[\w-]+\/[\w-]+ #[1-9]\d*$/);
    expect(url).toBe(`https://github.com/${title.replace(' #', '/issues/')}`);
  }
});
