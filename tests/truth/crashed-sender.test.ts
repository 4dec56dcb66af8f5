// @module-tag slow
import { expect, it } from 'vitest';
import type { World } from '../../src/core/simulation/world.js';
import { crashedSendersOfEntries } from '../../src/teaching/explain/crashed-sender.js';
import { SEED } from '../support/seed.js';
import { handDrivenRuns, knownRuns, randomRuns } from './runs.js';

const RUNS = Number(process.env['RUNS'] ?? 10);

/** The claim of `headline.stillInFlight`. */
function isOutlivedByEntries({ servers, exchanges }: World, sender: string): boolean {
  const down = new Set(servers.filter(({ status }) => status === 'down').map(({ id }) => id));
  const travelling = exchanges.filter(
    ({ phase, lost, held }) => phase === 'request' && !lost && !held,
  );
  return (
    down.has(sender) &&
    travelling.some(
      ({ from, to, request }) =>
        from === sender && !down.has(to) && 'entries' in request && request.entries.length > 0,
    )
  );
}

it('says that a crashed server’s entries are still on their way exactly when they are', () => {
  const failures: string[] = [];
  let said = 0;
  for (const { name, worlds } of [
    ...knownRuns(),
    ...randomRuns(SEED * 10_000, RUNS),
    ...handDrivenRuns(SEED * 10_000, RUNS),
  ]) {
    for (const world of worlds) {
      const senders = crashedSendersOfEntries(world);
      said += senders.length;
      if (world.servers.some(({ id }) => senders.includes(id) !== isOutlivedByEntries(world, id)))
        failures.push(`${name}, event ${world.events}`);
    }
  }
  expect(failures).toEqual([]);
  expect(said).toBeGreaterThan(0);
}, 60_000);
