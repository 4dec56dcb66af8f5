/** The seed of all random tests, so that the same code always gives the same result. `SEED=…` sets another one. */
export const SEED = Number(process.env['SEED'] ?? 1);
