/** A sweep numbers its runs from `SEED * 10_000`, and the random number generators use only 32 bits. */
const MAX_SEED = 200_000;

/** The seed of all random tests, so that the same code always gives the same result. `SEED=…` sets another one. */
export const SEED = Number(process.env['SEED'] ?? 1);

if (!Number.isInteger(SEED) || SEED < 0 || SEED > MAX_SEED)
  throw new Error(`SEED must be an integer from 0 to ${MAX_SEED}, not ${process.env['SEED']}.`);
