import { cross, range } from 'd3';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { lineIntersectsBox } from '../../../src/app/diagrams/space-time/collision-map.js';
import { placeSpaceTimeElements } from '../../../src/app/diagrams/space-time/element-placement.js';
import {
  sortLanesByPartitionSide,
  partitionBarrierBoxes,
} from '../../../src/app/diagrams/space-time/partition-barriers.js';
import { layOutSpaceTime } from '../../../src/app/diagrams/space-time/space-time-layout.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { findPartitionGroups } from '../../../src/core/simulation/partition-groups.js';
import { spaceTimeWords } from '../../../src/i18n/catalogs/space-time.js';
import { loadLanguage, loadedWords } from '../../../src/i18n/languages.js';
import { collectSpaceTimeData } from '../../../src/teaching/explain/space-time-data.js';
import { playEvents } from '../../support/random-runs.js';

const IDS = ['S1', 'S2', 'S3', 'S4', 'S5'];
const SIZE = { width: 700, height: 370 };
const x = (time: number) => time;
const against = (side: readonly string[]) => [side, IDS.filter((id) => !side.includes(id))];
type Sides = ReturnType<typeof against>;

/** The times at which bands start, for a partition at 0 ms that holds the playhead and another at 100 ms. */
function bandStartsOf(current: Sides, next: Sides): readonly number[] {
  const spans = [current, next].map((groups, i) => ({ from: 100 * i, to: 100 * (i + 1), groups }));
  const layout = sortLanesByPartitionSide(layOutSpaceTime(IDS, SIZE, 14), current, spans);
  return partitionBarrierBoxes(spans, layout, x).map((band) => band.x);
}

it(
  'The current partition is drawn as exactly one band, whichever other partition is visible',
  { tags: 'slow' },
  () => {
    const all = range(1, 31).map((bits) => against(IDS.filter((_, i) => (bits >> i) % 2 === 1)));
    for (const starts of cross(all, all, bandStartsOf))
      expect(starts.filter((start) => start === 0)).toHaveLength(1);
  },
);

it('Two servers that are cut off in turn each have a band', () => {
  for (const [a, b] of cross(IDS, IDS))
    expect(bandStartsOf(against([a]), against([b]))).toEqual([0, 100]);
});

it(
  'No message crosses a band in random runs with several partitions in view',
  { tags: 'slow' },
  async () => {
    await loadLanguage('en');
    const words = { ...loadedWords('en'), spaceTime: spaceTimeWords.en };
    const time = fc.integer({ min: 200, max: 500 });
    const command = fc.oneof<fc.Arbitrary<SimulationCommand>[]>(
      fc
        .subarray(IDS, { minLength: 1, maxLength: 4 })
        .map((side) => ({ do: 'partition', groups: [side] })),
      fc.record({ do: fc.constantFrom('time-out', 'freeze'), node: fc.constantFrom(...IDS) }),
      fc.constantFrom({ do: 'heal-all' }, { do: 'partition', groups: [['S1', 'S4'], ['S3']] }),
    );
    const agendas = fc.array(fc.record({ at: time, command }), { minLength: 3, maxLength: 8 });
    let checked = 0;
    await fc.assert(
      fc.property(fc.nat(9999), agendas, time, (seed, agenda, now) => {
        const run = playEvents(
          { seed, nodes: 5, agenda: agenda.toSorted((a, b) => a.at - b.at) },
          150,
        );
        const traffic = collectSpaceTimeData(run, run.branch(0), 200, 550);
        const { world } = run.atTime(0, now);
        const ungrouped = layOutSpaceTime(
          run.branch(0).tip.world.servers.map(({ id }) => id),
          SIZE,
          14,
        );
        const layout = sortLanesByPartitionSide(
          ungrouped,
          findPartitionGroups(world),
          traffic.partitions,
        );
        const { flights, bands } = placeSpaceTimeElements(traffic, layout, x, words);
        // A lost message may touch the edge.
        const insides = bands
          .filter(({ width }) => width > 0)
          .map((band) => ({
            x: band.x + 0.1,
            y: band.y + 0.1,
            width: band.width - 0.2,
            height: band.height - 0.2,
          }));
        checked += flights.length * insides.length;
        return !cross(flights, insides).some(([{ line }, band]) => lineIntersectsBox(line, band));
      }),
    );
    expect(checked).toBeGreaterThan(1000);
  },
);
