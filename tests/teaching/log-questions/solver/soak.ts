import { printLine } from '../../../../src/node/terminal/terminal-output.js';
import { compareCurrentTerms, compareFuture, comparePast } from './compare-with-brute-force.js';

/* `node scripts/program.mjs tests/teaching/log-questions/solver/soak.ts`: the comparisons that are too slow for unit tests. */

const size = (servers: number, terms: number, entries: number) => ({ servers, terms, entries });

const COMPARISONS: Record<string, () => number> = {
  'past, 3 servers': () => comparePast(size(3, 5, 3)),
  'past, 4 servers': () => comparePast(size(4, 5, 2)),
  'past, 5 servers': () => comparePast(size(5, 5, 2)),
  'future, 3 servers': () => compareFuture(size(3, 4, 3), 2),
  'currentTerms and leader, 3 servers': () => compareCurrentTerms(size(3, 4, 2)),
  // The smallest size at which an entry has to vanish.
  'past, 6 servers': () => comparePast(size(6, 7, 2), true),
};

for (const [name, compare] of Object.entries(COMPARISONS))
  printLine(`${name}: ${compare()} questions agree with the brute force`);
