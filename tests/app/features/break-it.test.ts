import { describe, expect, it } from 'vitest';
import { lineEditsOfDraft, findKnownBug } from '../../../src/app/features/break-it/rule-draft.js';
import { RULE_GROUPS } from '../../../src/app/features/break-it/rule-topics.js';
import { BUG_EDITS } from '../../../src/core/edits/bugs.js';
import { EDITABLE_LINES } from '../../../src/core/edits/editable-lines.js';

describe('Break it', () => {
  it('has exactly one box for each editable line', () => {
    const boxes = RULE_GROUPS.flatMap(({ lines }) => lines);
    expect(boxes.toSorted()).toEqual(Object.keys(EDITABLE_LINES).toSorted());
  });

  it('recognises each known bug from its boxes', () => {
    for (const [bug, edits] of Object.entries(BUG_EDITS))
      expect(findKnownBug(lineEditsOfDraft(edits) ?? {})).toBe(bug);
  });

  it('ignores how an expression is spelled', () => {
    expect(lineEditsOfDraft({ stale: 'term<currentTerm' })).toEqual({});
    expect(findKnownBug(lineEditsOfDraft({ vote: ' true ' }) ?? {})).toBe('votes-for-anyone');
  });

  it('has no verdict for a line with an error, and no name for an unknown change', () => {
    expect(lineEditsOfDraft({ vote: 'votedfor = null' })).toBeNull();
    expect(findKnownBug({ vote: 'true', stale: 'false' })).toBeNull();
  });
});
