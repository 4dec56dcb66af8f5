import { expect, it } from 'vitest';
import { followRingDrag } from '../../../../../src/app/features/controls/timers/follow-ring-drag.js';
import type { RingDrag } from '../../../../../src/app/features/controls/timers/ring-drag.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

const drag: RingDrag = {
  centre: { x: 0, y: 0 },
  radius: 30,
  longestTimeout: 300,
  pointer: { x: 30, y: 0 },
  turns: 0.25,
  hasMoved: true,
};

it.each<[string, (page: Raftarium) => unknown, RingDrag | null]>([
  ['counts if a server is selected', (page) => page.select({ kind: 'node', id: 'S2' }), drag],
  ['is cancelled if time passes without an event', (page) => page.seekBy(1), null],
  [
    'is cancelled by an event at the same time',
    (page) => page.dispatch({ do: 'kill', node: 'S2' }),
    null,
  ],
])('The drag of a timer’s ring %s', (_, act, expected) => {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.pause();
  const handle = Object.assign(new EventTarget(), { setPointerCapture() {}, ownerDocument: {} });
  const results: (RingDrag | null)[] = [];
  followRingDrag(page, handle as unknown as HTMLElement, 1, drag, {
    onMove() {},
    onEnd: (result) => void results.push(result),
  });
  act(page);
  handle.dispatchEvent(Object.assign(new Event('pointerup'), { pointerId: 1 }));
  expect(results).toEqual([expected]);
});
