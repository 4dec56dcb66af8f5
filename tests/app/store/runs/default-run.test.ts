import { expect, it } from 'vitest';
import {
  DEFAULT_RUN_ORIGIN,
  GREETING_RUN_ORIGIN,
} from '../../../../src/app/store/runs/default-run.js';
import { advanceWorldOneEvent } from '../../../../src/core/simulation/advance-world.js';
import { applyUserCommand } from '../../../../src/core/simulation/apply-command.js';
import { createWorld, findLeader, type World } from '../../../../src/core/simulation/world.js';

/** Over a minute after a newcomer has joined, at the default speed. */
const LAST_CRASH_MS = 4400;

function countElectionsAfterCrash(before: World, node: string): number {
  let world = applyUserCommand(before, { at: before.time, command: { do: 'kill', node } });
  let elections = 0;
  while (findLeader(world) === null) {
    world = advanceWorldOneEvent(world);
    if (world.event.facts.some(({ kind }) => kind === 'election-started')) elections++;
  }
  return elections;
}

it.each([
  ['opening', DEFAULT_RUN_ORIGIN],
  ['greeting’s', GREETING_RUN_ORIGIN],
])(
  'The %s run needs one election to replace a leader that crashes after any early event',
  (_, origin) => {
    const counts = new Map<number, number>();
    let world = createWorld(origin);
    for (; world.time < LAST_CRASH_MS; world = advanceWorldOneEvent(world)) {
      const leader = findLeader(world);
      if (leader !== null) counts.set(world.events, countElectionsAfterCrash(world, leader.id));
    }
    expect(counts.size).toBeGreaterThan(100);
    expect([...counts].filter(([, elections]) => elections !== 1)).toEqual([]);
  },
);
