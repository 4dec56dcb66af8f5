import { describe, expect, it, vi } from 'vitest';
import { visibleSenderNote } from '../../../../src/app/store/actions/view-actions.js';
import { openRunDocument } from '../../../../src/app/store/runs/run-document.js';
import type { NodeViewpoint } from '../../../../src/app/store/state/app-state.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import { customChallenge } from '../../../support/custom-challenge.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

const S1 = { kind: 'node', id: 'S1' } as const;
const LINK = { kind: 'link', from: 'S1', to: 'S2' } as const;

function openPage() {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  return { page, state: page.store.getState };
}

function openChallenge() {
  const opened = openPage();
  openRunDocument(opened.page, customChallenge());
  return opened;
}

describe('Inspecting', () => {
  it('a server opens its details at once', () => {
    const { page, state } = openPage();
    page.inspect(S1);
    expect(state()).toMatchObject({ selection: S1, tab: 'inspect', baseTab: 'story' });
  });

  it('a server in a challenge leaves the card in view until the second press', () => {
    const { page, state } = openChallenge();
    page.inspect(S1);
    expect(state().tab).toBe('story');
    page.inspect(S1);
    expect(state().tab).toBe('inspect');
  });

  it('a link in a challenge opens its details at once', () => {
    const { page, state } = openChallenge();
    page.inspect(LINK);
    expect(state().tab).toBe('inspect');
  });

  it('only selects in presenter mode', () => {
    const { page, state } = openPage();
    page.setPresenting(true);
    page.inspect(S1);
    expect(state()).toMatchObject({ selection: S1, tab: 'story' });
  });
});

describe('The panel', () => {
  it('opens on its last tab, or on Inspect if something is selected', () => {
    const { page, state } = openPage();
    page.showControls();
    expect(state()).toMatchObject({ areControlsRequested: true, tab: 'story' });
    page.select(S1);
    page.showControls();
    expect(state().tab).toBe('inspect');
  });

  it('opens on Inspect in presenter mode, and stays there', () => {
    const { page, state } = openPage();
    page.setPresenting(true);
    page.showControls();
    expect(state()).toMatchObject({ tab: 'inspect', baseTab: 'inspect' });
  });

  it('returns to the card of a challenge in presenter mode', () => {
    const { page, state } = openChallenge();
    page.setPresenting(true);
    page.openTemporaryTab('rules');
    page.restoreTabIfPresenting();
    expect(state().tab).toBe('story');
  });

  it('clears the selection when it is hidden', () => {
    const { page, state } = openPage();
    page.inspect(S1);
    page.hideControls();
    expect(state()).toMatchObject({ areControlsRequested: false, selection: null, tab: 'story' });
  });
});

it('One server’s view follows the selected server, but not a selected link', () => {
  const { page, state } = openPage();
  page.setViewpoint({ node: 'S2' } as NodeViewpoint);
  page.select(LINK);
  expect(state().viewpoint?.node).toBe('S2');
  page.select(S1);
  expect(state().viewpoint?.node).toBe('S1');
});

it('The zoom is reset only when Space-time is left', () => {
  const { page, state } = openPage();
  page.setTimeWindow([0, 100]);
  page.showView('space-time');
  page.showView('space-time');
  expect(state().timeWindow).toEqual([0, 100]);
  page.showView('cluster');
  expect(state().timeWindow).toBeNull();
});

it('A sender’s note is shown only at its own event', () => {
  const { page, state } = openPage();
  page.setSenderNote('Watch S3');
  expect(visibleSenderNote(state())).toBe('Watch S3');
  page.stepEvent();
  expect(visibleSenderNote(state())).toBeNull();
});

it('Leaving presenter mode closes the lecturer’s window', () => {
  const { page, state } = openPage();
  const close = vi.fn<() => void>();
  page.setPresenting(true);
  page.setPresenterWindow({ close } as unknown as WindowProxy);
  page.setPresenting(false);
  expect(close).toHaveBeenCalledOnce();
  expect(state().presenterWindow).toBeNull();
});

it('An offer to attach and an exercise each open their sheet', () => {
  const { page, state } = openPage();
  page.offerToAttach('127.0.0.1:7001');
  expect(state()).toMatchObject({ sheet: 'connect', attachOffer: '127.0.0.1:7001' });
  page.showExercise('week-3');
  expect(state()).toMatchObject({ sheet: 'exercise', exerciseCode: 'week-3' });
});
