/* Runs in which a person acts, and then talks while the run plays on. */
import * as fc from 'fast-check';
import { GREETING_RUN_ORIGIN } from '../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import type { CapabilityName } from '../../src/core/raft/capabilities.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import type { Origin } from '../../src/core/simulation/world.js';
import { returningVisitorPreferences } from './preferences.js';
import { crash, heal, isolate, restart, timeOut, write } from './short-runs.js';

export interface Talk {
  readonly origin: Origin;
  readonly actions: readonly SimulationCommand[];
}

/** At the default speed, five minutes are about this many simulated ms. */
export const FIVE_MINUTES = 11_000;

export const README_TALK: Talk = {
  origin: GREETING_RUN_ORIGIN,
  actions: [crash('S3'), write(2), restart('S3')],
};

/** Five servers, led by S1, of which two are cut off during a write. */
export const partitionTalk = (...minority: string[]): Talk => ({
  origin: { seed: 7, nodes: 5, agenda: [{ at: 100, command: timeOut('S1') }] },
  actions: [isolate(...minority), write(2), heal],
});

export const arbitraryTalk: fc.Arbitrary<Talk> = fc.constantFrom(3, 4, 5).chain((nodes) => {
  const node = fc.integer({ min: 1, max: nodes }).map((n) => `S${n}`);
  const action = fc.oneof(
    fc.nat(9).map((value) => write(value)),
    node.map((to) => write(1, to)),
    node.map(crash),
    node.map(restart),
    node.map(timeOut),
    fc.record({ do: fc.constantFrom('freeze', 'thaw'), node }),
    fc.constantFrom(isolate('S1'), isolate('S1', 'S2'), heal),
  );
  const capabilities = fc.subarray<CapabilityName>(['pre-vote', 'check-quorum', 'snapshots']);
  return fc.record({
    origin: fc.record({
      seed: fc.nat(99_999),
      nodes: fc.constant(nodes),
      capabilities,
      settings: fc.constant({ snapshotAfter: 1 }),
    }),
    actions: fc.array(action, { minLength: 1, maxLength: 6 }),
  });
});

/** Returns a page at the end of a talk, with a wait of simulated ms before and after each action. */
export function giveTalk({ origin, actions }: Talk, waitMs = FIVE_MINUTES): Raftarium {
  const page = createRaftarium(origin, returningVisitorPreferences);
  page.seekBy(waitMs);
  for (const action of actions) {
    page.dispatch(action);
    page.seekBy(waitMs);
  }
  return page;
}

const FRAME_MS = 100;
let frameTime = 0;

/** Plays frames until `isDone`, and returns the real ms that they took. */
export function playFramesUntil(page: Raftarium, isDone: (realMs: number) => boolean): number {
  let realMs = 0;
  for (; page.store.getState().playing && !isDone(realMs); realMs += FRAME_MS)
    page.tick(FRAME_MS, (frameTime += FRAME_MS));
  return realMs;
}

/** Watches a run from the start to its end, and returns the real ms that this takes. */
export function watchingTimeOf(page: Raftarium): number {
  page.seekEnd();
  page.offerToWatchFromStart();
  page.watchFromStart();
  return playFramesUntil(page, () => false);
}

/** Steps from the start to the end of the recorded run, and calls `visit` after each step. */
export function stepThrough<T>(page: Raftarium, visit: () => T): readonly T[] {
  const end = page.branch().tip.world.events;
  const results = [];
  for (page.seekStart(); page.playhead().moment.world.events < end;) {
    page.stepOver(1);
    results.push(visit());
  }
  return results;
}
