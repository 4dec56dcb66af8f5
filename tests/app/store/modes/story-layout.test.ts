import { describe, expect, it } from 'vitest';
import { panelVisibilityOf } from '../../../../src/app/store/modes/story-layout.js';
import type { AppState } from '../../../../src/app/store/state/app-state.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import { customChallenge } from '../../../support/custom-challenge.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

const stateWith = (changes: object): AppState => ({
  ...createRaftarium({ seed: 1 }, returningVisitorPreferences).store.getState(),
  ...changes,
});

describe('The panel', () => {
  it.each([
    [{}, 'fixed'],
    [{ embedding: 'frame' }, 'hidden'],
    [{ presenting: true }, 'hidden'],
    [{ presenting: true, embedding: 'parts' }, 'fixed'],
    [{ presenting: true, areControlsRequested: true }, 'shown'],
    [{ presenting: true, tab: 'rules' }, 'shown'],
    [{ presenting: true, tool: { name: 'partition' } }, 'hidden'],
    [{ presenting: true, tool: { name: 'by-hand' } }, 'fixed'],
    [{ presenting: true, tool: { name: 'by-hand' }, presenterWindow: {} }, 'hidden'],
    [{ presenting: true, tool: { name: 'members' }, presenterWindow: {} }, 'fixed'],
  ])('of a page with %j is %s', (changes, visibility) => {
    expect(panelVisibilityOf(stateWith(changes), false)).toBe(visibility);
  });

  it('stays in presenter mode for a recording and for a challenge', () => {
    const { runDescription } = customChallenge();
    expect(panelVisibilityOf(stateWith({ presenting: true }), true)).toBe('fixed');
    expect(panelVisibilityOf(stateWith({ presenting: true, runDescription }), false)).toBe('fixed');
  });
});
