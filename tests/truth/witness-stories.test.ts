import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Moment } from '../../src/core/history/moment.js';
import { findDiskProblems } from '../../src/core/safety/disk-problems.js';
import { findLeader, type World } from '../../src/core/simulation/world.js';
import { decodeRunLink, encodeRunLink } from '../../src/formats/run-link.js';
import { scenarioFromRounds } from '../../src/i18n/catalogs/witness-scenario.js';
import { enWitness } from '../../src/i18n/en/witness.js';
import { zhWitness } from '../../src/i18n/zh/witness.js';
import type { LogQuestion, Round } from '../../src/teaching/log-questions/log-question.js';
import {
  commonPrefixLength,
  electableServers,
  logsAfterRound,
  planRound,
  serversOf,
  type TermLogs,
} from '../../src/teaching/log-questions/term-logs.js';
import { freePlayFromRounds } from '../../src/teaching/log-questions/witness-scenario.js';
import { playScenario } from '../../src/teaching/scenarios/play-scenario.js';
import {
  parseScenario,
  scenarioToJson,
  type ScenarioDocument,
} from '../../src/teaching/scenarios/scenario-document.js';

/** The logs must last this long after the last command, in ms. */
const HOLD = 200;

const logsIn = ({ servers }: World): TermLogs =>
  servers.map(({ node: { log } }) => log.slice(1).map(({ term }) => term));

/** Saves a story and plays the file. Checks that it has only steps of Figure 2, and breaks no safety property. */
function replay(story: ScenarioDocument) {
  const parsed = parseScenario(JSON.parse(JSON.stringify(scenarioToJson(story))));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const moments: Moment[] = [];
  const until = (story.subject?.end?.at ?? 0) + HOLD;
  const { last } = playScenario(parsed.value, [], (moment) => moments.push(moment), until);
  const facts = moments.flatMap(({ world }) => world.event.facts);
  expect(last.safety.violations).toEqual([]);
  expect(facts.filter(({ kind }) => kind === 'command-refused')).toEqual([]);
  expect(facts.filter((fact) => fact.kind === 'killed' && fact.loses.length > 0)).toEqual([]);
  const worldAt = (at: number) => moments.findLast(({ world }) => world.time <= at)!.world;
  return { worldAt, facts, last: last.world };
}

type Replay = ReturnType<typeof replay>;

/** Reads each round from the engine's state at its stop, and compares its sentences with those of the stop. */
function expectTrueStops({ subject }: ScenarioDocument, { worldAt, facts }: Replay, first = 0) {
  const stops = subject?.stops ?? [];
  for (const [i, stop] of [...stops.entries()].slice(first)) {
    const [before, after] = [logsIn(worldAt(stops[i - 1]?.at ?? 0)), logsIn(worldAt(stop.at))];
    const { id, node } = findLeader(worldAt(stop.at))!;
    const [term, leader] = [node.currentTerm, Number(id.slice(1)) - 1];
    const voters = facts.flatMap((fact) =>
      fact.kind === 'vote-counted' && fact.term === term && fact.granted ? fact.voter : [],
    );
    const granted = facts.flatMap((fact) =>
      fact.kind === 'vote-granted' && fact.term === term ? fact.node : [],
    );
    expect(granted).toEqual(expect.arrayContaining(voters));
    const round = {
      at: stop.at,
      term,
      leader,
      voters: granted.map((name) => Number(name.slice(1)) - 1),
      appended: after[leader]!.length - before[leader]!.length,
      sentUpTo: after.map((log, server) =>
        server === leader || String(log) === String(before[server])
          ? 0
          : commonPrefixLength(log, after[leader]!),
      ),
    };
    const [en, zh] = [enWitness.round(round), zhWitness.round(round)];
    for (const part of ['name', 'title', 'why'] as const)
      expect(stop[part]).toEqual({ en: en[part], zh: zh[part] });
  }
}

function expectStoryOf(question: LogQuestion, rounds: readonly Round[]): Replay {
  const story = scenarioFromRounds(question, rounds);
  const played = replay(story);
  expect(story.run.origin.disks).toBeUndefined();
  expect(logsIn(played.worldAt(story.subject?.end?.at ?? 0))).toEqual(question.logs);
  expect(logsIn(played.last)).toEqual(question.logs);
  expect(story.subject?.stops).toHaveLength(rounds.length);
  expectTrueStops(story, played);
  return played;
}

/** Any rounds that Figure 2 allows, with skipped terms and prefixes of any length. */
const randomHistory = fc
  .tuple(
    fc.integer({ min: 3, max: 7 }),
    fc.array(fc.array(fc.nat(6), { minLength: 10, maxLength: 10 }), { maxLength: 6 }),
  )
  .map(([size, choices]) => {
    let logs: TermLogs = Array.from({ length: size }, () => []);
    let term = 0;
    const rounds = choices.map(([skip = 0, pick = 0, appended = 0, ...shares]) => {
      const candidates = electableServers(logs);
      term += skip === 6 ? 3 : 1;
      const round = planRound(logs, {
        term,
        leader: candidates[pick % candidates.length]!,
        appended: appended % 4,
        sendUpTo: (follower) => shares[follower] ?? 0,
      });
      logs = logsAfterRound(logs, round);
      return round;
    });
    return { logs, rounds };
  });

describe('the story of a history', () => {
  it('plays any rounds, with true stops', () => {
    fc.assert(
      fc.property(randomHistory, ({ logs, rounds }) => void expectStoryOf({ logs }, rounds)),
      { numRuns: 30 },
    );
  });
  //SOLVER
});
