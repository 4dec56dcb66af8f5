// @module-tag slow
/* Checks what the search says about a server or a request that gets stuck against a replay of its run. */
import { expect, it } from 'vitest';
import type { LineEdits } from '../../src/core/edits/editable-lines.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { createWorld, nextEventAt, type World } from '../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../src/core/util/progress-generators.js';
import {
  counterexampleSearchWords,
  formatFinding,
  listCounterexampleSteps,
} from '../../src/i18n/catalogs/counterexample-search.js';
import {
  searchForMissedGoal,
  type MissedGoal,
} from '../../src/teaching/model-check/search-progress.js';
import { capabilitiesToSearch } from '../../src/teaching/model-check/searched-capabilities.js';

/** Returns the worlds of the stall's seconds, with or without the edits. */
function playStall({ origin, event, seconds }: MissedGoal, edits: LineEdits): readonly World[] {
  let start = createWorld(origin);
  while (start.events < event - 1) start = advanceWorldOneEvent(start);
  const worlds: World[] = [];
  let world = createWorld({ ...origin, edits });
  while (nextEventAt(world) < start.time + 1000 * seconds) {
    world = advanceWorldOneEvent(world);
    if (world.time >= start.time) worlds.push(world);
  }
  return worlds;
}

function succeedsIn(worlds: readonly World[], stall: MissedGoal): boolean {
  const commands = stall.origin.agenda!.map(({ command }) => command);
  const request = commands.findLast((command) => command.do === 'request')?.command;
  const change = commands.findLast((command) => command.do === 'reconfigure');
  return worlds.some(({ servers, event }) => {
    const own = servers.find(({ id }) => 'server' in stall && id === stall.server);
    switch (stall.kind) {
      case 'no-apply':
        return `SET z = ${own!.machine.get('z')}` === request;
      case 'no-transfer':
        return own!.node.leadership !== null;
      case 'no-membership-change':
        return servers.some(
          ({ node: { log, commitIndex } }) =>
            log.has(commitIndex) &&
            log.at(commitIndex).command === `MEMBERS ${change!.voters.join()}`,
        );
      default:
        return event.facts.some(
          (fact) =>
            fact.kind === 'client-answered' && fact.command === request && 'index' in fact.answer,
        );
    }
  });
}

it.each<[LineEdits, string]>([
  [{ 'transfer-fails': 'false' }, 'A client’s write does not succeed'],
  [{ 'confirms-read': 'heardRound > readRound' }, 'A client’s read does not succeed'],
  [{ 'follower-commit': 'commitIndex' }, 'A write does not take effect on S2'],
  [{ 'heartbeat-entries': '0' }, 'A write does not take effect on S2'],
  [{ 'caught-up': 'false' }, 'A leadership transfer does not succeed'],
  [{ 'ready-to-change': 'false' }, 'A membership change does not finish'],
])('With %j, it is true that “%s”', (edits, claim) => {
  const query = { edits, capabilities: capabilitiesToSearch(edits), nodes: [3] };
  const found = runGeneratorToEnd(searchForMissedGoal(query));
  const result = { ...found, searched: { nodes: [3], steps: 0, randomRuns: 0 } };
  expect(formatFinding(result, counterexampleSearchWords.en)?.[0]).toContain(claim);
  for (const words of Object.values(counterexampleSearchWords))
    expect(JSON.stringify(listCounterexampleSteps(result, words))).not.toMatch(/undefined/);

  const stall = found.stall!;
  const worlds = playStall(stall, edits);
  expect([succeedsIn(worlds, stall), succeedsIn(playStall(stall, {}), stall)]).toEqual([
    false,
    true,
  ]);
  const { servers, cuts } = worlds.at(-1)!;
  expect(servers.flatMap(({ id, status }) => (status === 'up' ? id : []))).toEqual(stall.majority);
  expect([stall.majority.includes('S2') || stall.kind === 'no-write', cuts]).toEqual([true, []]);
});
