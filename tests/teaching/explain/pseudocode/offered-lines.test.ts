import { expect, it } from 'vitest';
import { EDITABLE_LINES } from '../../../../src/core/edits/editable-lines.js';
import { PSEUDOCODE_PROCEDURES } from '../../../../src/teaching/explain/pseudocode/pseudocode-procedures.js';

it('every editable rule is offered at a line of the pseudocode', () => {
  const offered = PSEUDOCODE_PROCEDURES.flatMap((procedure) =>
    procedure.lines.flatMap(({ editable = [] }) => editable),
  );
  expect(new Set(offered)).toEqual(new Set(Object.keys(EDITABLE_LINES)));
});
