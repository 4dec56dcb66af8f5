import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { placeSpaceTimeElements } from '../../../src/app/diagrams/space-time/element-placement.js';
import { layOutSpaceTime } from '../../../src/app/diagrams/space-time/space-time-layout.js';
import { CLOCK_AXIS } from '../../../src/core/history/run-axis.js';
import { enSpaceTime } from '../../../src/i18n/en/space-time.js';
import { en } from '../../../src/i18n/en/words.js';
import type { SpaceTimeNodeEvent } from '../../../src/teaching/explain/space-time-data.js';

describe.each([3, 5, 7])(
  'On a phone, when %i servers reject a request and then delete entries',
  (count) => {
    function place() {
      const ids = range(count).map((i) => `S${i + 1}`);
      const layout = layOutSpaceTime(ids, { width: 390, height: 300 }, 14);
      const events = ids.flatMap((node, i): SpaceTimeNodeEvent[] => [
        { at: 245, event: i, node, kind: 'rejection', reason: 'mismatch' },
        { at: 250, event: count + i, node, kind: 'delete', from: 2, to: 3 },
      ]);
      const traffic = {
        events,
        axis: CLOCK_AXIS,
        flights: [],
        important: new Set<string>(),
        timers: [],
        partitions: [],
      };
      const words = { ...en, spaceTime: enSpaceTime };
      const placed = placeSpaceTimeElements(traffic, layout, (at) => at, words, 0, 250).events;
      return { layout, placed, deletions: placed.filter(({ event }) => event.kind === 'delete') };
    }

    it('each deletion has a label', () => {
      expect(place().deletions.map(({ label }) => label?.text)).toEqual(
        range(count).map(() => 'deletes entries 2–3'),
      );
    });

    it('no deletion covers another marker', () => {
      const { layout, placed, deletions } = place();
      for (const one of deletions)
        for (const other of placed.filter((marker) => marker !== one))
          expect(Math.hypot(one.x - other.x, one.y - other.y)).toBeGreaterThan(20 * layout.scale);
    });
  },
);
