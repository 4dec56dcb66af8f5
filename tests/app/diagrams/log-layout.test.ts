import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { layOutCell } from '../../../src/app/diagrams/log/cell-layout.js';
import { layOutRows } from '../../../src/app/diagrams/log/row-layout.js';

const EM = 14;

it('The rows of one to nine servers fit, and each cell fits in its row', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 140, max: 900 }),
      fc.integer({ min: 1, max: 9 }),
      (height, servers) => {
        const { row, cell } = layOutRows(height, EM, servers);
        expect(row * servers).toBeLessThan(height + 0.01);
        expect(cell).toBeLessThan(row);
        expect(cell).toBeGreaterThan(12);
      },
    ),
  );
});

it('Rows never touch, and tall ones leave a line for the names of marks', () => {
  for (let height = 4; height < 30; height += 0.1) {
    const { row, cell, isTall } = layOutRows(height, 1, 5);
    expect(row - cell).toBeGreaterThan(isTall ? 1 : 0.14);
  }
});

it('A narrow cell leaves out the “t” of a term that would not fit with it', () => {
  const room = { widthEm: 2.3, maxLines: 2 };
  expect(layOutCell('x=5000', 16, room).className).toBe('term-only');
  expect(layOutCell('x=5000', 1685, room).className).toBe('term-only number-only');
});
