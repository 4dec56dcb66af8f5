// @module-tag slow
import { expect, it } from 'vitest';
import { checkSafety, initialSafetyState } from '../../../src/core/safety/check-safety.js';
import { advanceWorldOneEvent } from '../../../src/core/simulation/advance-world.js';
import type { SimulationCommand, TimedCommand } from '../../../src/core/simulation/command.js';
import { createWorld, type Origin, type World } from '../../../src/core/simulation/world.js';
import { Dice } from '../../../src/teaching/model-check/dice.js';
import { SEED } from '../../support/seed.js';

const write = (command: string, sequence?: number, client = 'C1'): SimulationCommand => ({
  do: 'request',
  to: 'leader',
  command,
  ...(sequence !== undefined && { client, sequence }),
});

const OPERANDS = ['lastSequence', 'lastSequence + 1', 'lastSequence - 1', '2'];

function randomCondition(dice: Dice): string {
  const comparison = `sequence ${dice.pick(['<', '≤', '=', '≠', '≥', '>'])} ${dice.pick(OPERANDS)}`;
  const forms = ['true', 'false', 'isLeader', `isLeader and ${comparison}`];
  return dice.chance(0.7) ? comparison : dice.pick(forms)!;
}

/**
 * Generates a mistake, and bursts of requests between restarts. Each request adds its own power of ten to `x`, so each
 * digit of `x` counts the executions of one request.
 */
function randomRun(seed: number): Origin {
  const dice = new Dice(seed);
  const nodes = dice.pick([1, 3, 3, 3, 5]);
  const edits = {
    ...(dice.chance(0.6) && { duplicate: randomCondition(dice) }),
    ...(dice.chance(0.6) && { 'records-session': randomCondition(dice) }),
    ...(dice.chance(0.1) && { 'snapshot-sessions': 'false' }),
  };
  const agenda: TimedCommand[] = [];
  for (let burst = 0; burst < 6; burst++) {
    const at = 500 + 300 * burst;
    for (let count = 1 + dice.below(5); count > 0; count--) {
      const [client, sequence] = [dice.below(2), 1 + dice.below(2 + burst)];
      const add = write(`ADD x ${10n ** BigInt(8 * client + sequence)}`, sequence, `C${client}`);
      agenda.push({ at, command: dice.chance(0.3) ? write(`SET a = ${count}`) : add });
    }
    const node = `S${1 + dice.below(nodes)}`;
    if (dice.chance(0.3))
      agenda.push(
        { at: at + 30, command: { do: 'kill', node } },
        { at: at + 90, command: { do: 'restart', node } },
      );
  }
  const settings = { snapshotAfter: dice.pick([0, 0, 4]) };
  return { seed, nodes, capabilities: ['sessions', 'snapshots'], edits, settings, agenda };
}

const hasExecutedTwice = ({ servers }: World): boolean =>
  servers.some(({ machine }) => /[2-9]/.test(machine.get('x') ?? ''));

type Outcome = 'clean' | 'found' | 'missed' | 'accused';

/** Compares the checks with the digits. A follower that alone executes a retry violates State Machine Safety. */
function judge(origin: Origin): Outcome {
  let world = createWorld(origin);
  let safety = initialSafetyState(world);
  let isGuilty = false;
  while (world.time < 3000 && safety.violations.length === 0) {
    const before = world;
    world = advanceWorldOneEvent(before);
    safety = checkSafety(safety, before, world);
    isGuilty ||= hasExecutedTwice(world);
  }
  const [violation] = safety.violations;
  if (isGuilty) return violation === undefined ? 'missed' : 'found';
  return violation?.property === 'exactly-once' ? 'accused' : 'clean';
}

it('agrees with a count of executions on generated mistakes', { timeout: 120_000 }, () => {
  const seeds = Array.from({ length: 1000 }, (_, i) => 10_000 * SEED + i);
  const byOutcome: Record<Outcome, number[]> = { clean: [], found: [], missed: [], accused: [] };
  for (const seed of seeds) byOutcome[judge(randomRun(seed))].push(seed);
  const { clean, found, ...wrong } = byOutcome;
  expect(wrong).toEqual({ missed: [], accused: [] });
  expect(Math.min(clean.length, found.length)).toBeGreaterThan(seeds.length / 5);
});
