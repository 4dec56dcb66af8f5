import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SAMPLE_LOG_SERVERS } from '../../../../../src/app/features/panels/help/legend-samples.js';
import { positionTooltip } from '../../../../../src/app/features/panels/help/tooltip-position.js';
import { FAILURES } from '../../../../../src/app/diagrams/space-time/element-placement.js';
import { LaneEventIcon } from '../../../../../src/app/diagrams/space-time/event-icons.js';
import { enHelp } from '../../../../../src/i18n/en/help.js';
import { Run } from '../../../../../src/core/history/run.js';
import { capabilitySymbolsIn } from '../../../../../src/app/features/panels/help/capability-symbols.js';

const WINDOW = { width: 1440, height: 900 };
const CARD = { width: 350, height: 160 };

const boxes = fc.record({
  x: fc.integer({ min: 0, max: 1400 }),
  y: fc.integer({ min: 0, max: 860 }),
  width: fc.integer({ min: 1, max: 1440 }),
  height: fc.integer({ min: 1, max: 900 }),
});

describe('The legend’s sample logs', () => {
  it('have every committed entry on a majority, and match the leader’s nextIndex and matchIndex (§5.3)', () => {
    const majority = 2;
    for (const { node } of SAMPLE_LOG_SERVERS) {
      for (let index = 1; index <= node.commitIndex; index++) {
        const entry = node.log.at(index);
        const holders = SAMPLE_LOG_SERVERS.filter(
          ({ node: { log } }) => index <= log.length && log.at(index) === entry,
        );
        expect(holders.length).toBeGreaterThanOrEqual(majority);
      }
    }
    const [leader, ...others] = SAMPLE_LOG_SERVERS.map(({ node }) => node);
    for (const { id, log } of others) {
      expect(leader?.leadership?.matchIndex[id]).toBe(log.length);
      expect(leader?.leadership?.nextIndex[id]).toBe(log.length + 1);
    }
  });
});

it.each(FAILURES)('The legend explains the sign that Space-time draws for "%s"', (failure) => {
  const { kinds } = enHelp.legend.laneEvents;
  const signs = (Object.keys(kinds) as (keyof typeof kinds)[]).map((kind) =>
    LaneEventIcon({ kind }),
  );
  expect(signs).toContain(LaneEventIcon({ kind: failure }));
});

describe('A tooltip', () => {
  it('is centred to the right of its term when there is room', () => {
    const { x, y } = positionTooltip({ x: 100, y: 300, width: 200, height: 40 }, CARD, WINDOW);
    expect(x).toBeGreaterThan(300);
    expect(y + CARD.height / 2).toBe(320);
  });

  it('goes left, below or above when there is no room on the right', () => {
    const right = positionTooltip({ x: 1300, y: 300, width: 100, height: 40 }, CARD, WINDOW);
    expect(right.x + CARD.width).toBeLessThan(1300);
    const wide = positionTooltip({ x: 0, y: 100, width: 1440, height: 200 }, CARD, WINDOW);
    expect(wide.y).toBeGreaterThan(300);
    const low = positionTooltip({ x: 0, y: 770, width: 1440, height: 130 }, CARD, WINDOW);
    expect(low.y + CARD.height).toBeLessThan(770);
  });

  it('stays within the window, and covers its term only when no side has room', async () => {
    await fc.assert(
      fc.property(boxes, (box) => {
        const { x, y } = positionTooltip(box, CARD, WINDOW);
        expect(x).toBeGreaterThanOrEqual(0);
        expect(y).toBeGreaterThanOrEqual(0);
        expect(x + CARD.width).toBeLessThanOrEqual(WINDOW.width);
        expect(y + CARD.height).toBeLessThanOrEqual(WINDOW.height);
        const covers =
          x < box.x + box.width &&
          box.x < x + CARD.width &&
          y < box.y + box.height &&
          box.y < y + CARD.height;
        const room = Math.max(
          (box.x - CARD.width) / 24,
          (WINDOW.width - box.x - box.width - CARD.width) / 24,
          (box.y - CARD.height) / 24,
          (WINDOW.height - box.y - box.height - CARD.height) / 24,
        );
        expect(covers && room >= 1).toBe(false);
      }),
    );
  });
});

describe('The capability legend', () => {
  it.each([
    [[], []],
    [['snapshots'], ['snapshot', 'install']],
    [
      ['learners', 'single-server'],
      ['noOp', 'learner', 'outsider', 'members'],
    ],
  ] as const)('shows only the symbols of %j', (capabilities, shapes) => {
    const { world } = new Run({ seed: 1, nodes: 3, capabilities }).at(0, 0);
    expect(capabilitySymbolsIn(world)).toEqual(shapes);
  });
});
