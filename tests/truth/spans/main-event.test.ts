// @module-tag slow
import { expect, it } from 'vitest';
import { SEED } from '../../support/seed.js';
import { findFailures } from './main-event-oracle.js';
import { playRandomMoves } from './random-moves.js';

/** `RUNS=300 npx vitest run main-event` also prints how many moves of each kind were explained badly. */
const RUNS = Number(process.env['RUNS'] ?? 40);

it('The headline, the note and the highlight explain the main event of every move', () => {
  const counts: Record<string, { moves: number; failed: number }> = {};
  const failures: string[] = [];
  for (let seed = SEED * 10_000; seed < SEED * 10_000 + RUNS; seed++) {
    for (const move of playRandomMoves(seed)) {
      const found = findFailures(move);
      const count = (counts[move.kind] ??= { moves: 0, failed: 0 });
      count.moves++;
      if (found.length > 0) count.failed++;
      const place = `Seed ${seed}, ${move.kind} to event ${move.worlds.at(-1)?.events}`;
      if (found.length > 0) failures.push(`${place}. ${found[0]}`);
    }
  }
  if (process.env['RUNS'] !== undefined) console.table(counts);
  expect(failures.slice(0, 40)).toEqual([]);
}, 0);
