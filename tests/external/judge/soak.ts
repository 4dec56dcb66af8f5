/*
 * Measures how many mistakes the judge finds, and how often it accuses a correct server or gives no verdict:
 * `node scripts/program.mjs tests/external/judge/soak.ts [RUNS] [FIRST_SEED]`.
 */
import { argv } from 'node:process';
import { judge } from '../../../src/api/judge.js';
import { recordGeneratedRun } from './generated-runs.js';
import { DESIGNS, OMISSIONS, WRONG_ACTIONS, type Trait } from './generated-server.js';

const [runs = 10, firstSeed = 1] = argv.slice(2).map(Number);
const seeds = Array.from({ length: runs }, (_, i) => firstSeed + i);

/** Prints and returns the number of a trait's recordings that get exit code 1 or, if the trait is correct, 2. */
function countFailures(trait: Trait): number {
  const failures = seeds.flatMap((seed) => {
    const { wrong, checked } = judge(recordGeneratedRun(trait, seed));
    if (!checked && DESIGNS.some((design) => design === trait)) return `seed ${seed}: no verdict`;
    const first = wrong.find(({ weight }) => weight !== 'remark');
    return first === undefined ? [] : `seed ${seed}, line ${first.line}: ${first.sentence}`;
  });
  console.log(`${trait}: ${failures.length} of ${runs}. ${failures[0] ?? ''}`);
  return failures.length;
}

for (const [title, traits] of Object.entries({ OMISSIONS, WRONG_ACTIONS, DESIGNS })) {
  const counts = traits.map((trait: Trait) => countFailures(trait));
  const total = counts.reduce((sum, count) => sum + count, 0);
  console.log(
    `${title}: ${counts.filter(Boolean).length} of ${traits.length} servers are reported, in ${total} of ${traits.length * runs} recordings.\n`,
  );
  if (traits === DESIGNS && total > 0) process.exitCode = 1;
}
