import * as fc from 'fast-check';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { axisOf } from '../../src/core/history/run-axis.js';
import { listNextEventChoices } from '../../src/core/simulation/next-event-choices.js';
import { returningVisitorPreferences } from './preferences.js';

const choicesOf = (page: Raftarium) => listNextEventChoices(page.playhead().moment.world);

function actOnMessage(page: Raftarium, action: 'deliver' | 'drop', n: number): void {
  const { messages } = choicesOf(page);
  const message = messages[n % messages.length];
  if (message !== undefined) page.dispatch({ do: action, exchange: message.id });
}

const MOVES = {
  deliver: (page, n) => actOnMessage(page, 'deliver', n),
  drop: (page, n) => actOnMessage(page, 'drop', n),
  fire(page, n) {
    const { timers } = choicesOf(page);
    const timer = timers[n % timers.length];
    if (timer !== undefined) page.dispatch(timer.command);
  },
  write: (page, n) => page.sendClientRequest(`SET balance = ${n}`),
  crash: (page, n) => page.dispatch({ do: n % 2 ? 'kill' : 'restart', node: `S${1 + (n % 3)}` }),
  wait: (page, n) => page.seekBy(n / 2),
  back: (page) => page.stepBackEvent(),
  undo: (page) => page.undo(),
} satisfies Record<string, (page: Raftarium, n: number) => void>;

const moveName = fc.oneof(
  fc.constant('deliver' as const),
  fc.constantFrom(...(Object.keys(MOVES) as (keyof typeof MOVES)[])),
);

/** Scripts that mix events chosen by hand with time by the clock, branches and Undo. */
export const arbitraryMixedScript = fc.record({
  seed: fc.nat(1000),
  nodes: fc.constantFrom(3, 5),
  moves: fc.array(fc.tuple(moveName, fc.nat(400)), { minLength: 10, maxLength: 60, size: 'max' }),
});

type MixedScript = typeof arbitraryMixedScript extends fc.Arbitrary<infer Script> ? Script : never;

/** Returns a page that has played a script, paused at the end of its branch. */
export function playMixedScript({ moves, ...origin }: MixedScript): Raftarium {
  const page = createRaftarium(origin, returningVisitorPreferences);
  page.dispatch({ do: 'time-out', node: 'S1' });
  for (const [name, n] of moves) {
    MOVES[name](page, n);
    // The page reads the axis after every action, which extends a cached one.
    axisOf(page.branch());
  }
  page.seekEnd();
  return page;
}
