import { expect, it } from 'vitest';
import { lines } from '../../../src/core/edits/lines.js';
import { PROCEDURES } from '../../../src/teaching/explain/figure-2.js';

it('every editable rule is offered at a line of the pseudocode', () => {
  const offered = PROCEDURES.flatMap((procedure) =>
    procedure.lines.flatMap(({ editable = [] }) => editable),
  );
  expect(new Set(offered)).toEqual(new Set(Object.keys(lines)));
});
