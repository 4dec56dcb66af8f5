// @module-tag slow
import { randomLcg } from 'd3';
import { expect, it } from 'vitest';
import { openRunDocument } from '../../src/app/store/runs/run-document.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { roleOf } from '../../src/core/raft/node.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import type { World } from '../../src/core/simulation/world.js';
import { CHALLENGE_GOALS } from '../../src/teaching/scenarios/challenge-goals.js';
import { judgeChallengeAttempt } from '../../src/teaching/scenarios/challenge-verdict.js';
import { ExpectationTracker } from '../../src/teaching/scenarios/expectation-tracker.js';
import { loadScenario } from '../../src/teaching/scenarios/load-scenario.js';
import type { ChallengeName } from '../../src/teaching/scenarios/scenario-names.js';
import { enScenarios } from '../../src/i18n/en/scenarios.js';
import {
  CHALLENGE_SOLUTIONS,
  OTHER_CHALLENGE_SOLUTIONS,
  on,
} from '../support/challenge-solutions.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { SEED } from '../support/seed.js';

type History = readonly World[];

const nodes = (world: World) => world.servers.map(({ node }) => node);
const leaders = (world: World) =>
  nodes(world).filter(
    (node, i) => roleOf(node) === 'leader' && world.servers[i]!.status !== 'down',
  );
const logs = (world: World) =>
  nodes(world).map(({ log }) => [...log].map(({ term, command }) => `${term} ${command}`));
const copies = (world: World, entry: string) =>
  logs(world).filter((log) => log.some((one) => one.endsWith(entry))).length;
const committed = (world: World) =>
  nodes(world).flatMap(({ commitIndex, currentTerm }, i) =>
    logs(world)
      .at(i)!
      .slice(0, commitIndex)
      .map((entry, index) => ({ entry, index, currentTerm })),
  );
const hasConflict = (pairs: readonly (readonly [number, string])[]) =>
  new Set(pairs.map(String)).size > new Map(pairs).size;
const twoLeadOneTerm = (history: History) =>
  hasConflict(history.flatMap(leaders).map(({ currentTerm, id }) => [currentTerm, id]));

function happens(history: History, ...stages: ((now: World, before: World) => boolean)[]): boolean {
  let reached = 0;
  for (const [i, world] of history.entries())
    if (stages[reached]?.(world, history[i - 1] ?? world)) reached++;
  return reached === stages.length;
}

/** True if, at some moment, three successive terms each have several candidates and no possible winner. */
function splitsThrice(history: History): boolean {
  const votes = new Map<number, Map<string, Set<string>>>();
  return history.some((world) => {
    for (const { id, currentTerm, votedFor } of nodes(world)) {
      if (votedFor === null) continue;
      const term = votes.get(currentTerm) ?? new Map<string, Set<string>>();
      votes.set(currentTerm, term.set(votedFor, new Set(term.get(votedFor)).add(id)));
    }
    const isSplit = (term: number) => {
      const tally = votes.get(term);
      if (!tally || tally.size < 2 || [...tally.values()].some(({ size }) => size > 1))
        return false;
      const canVote = world.servers.some(({ id, status }) => status === 'up' && !tally.has(id));
      return (
        !canVote ||
        !nodes(world).some((node) => roleOf(node) === 'candidate' && node.currentTerm === term)
      );
    };
    return [...votes.keys()].some((term) => [term, term + 1, term + 2].every(isSplit));
  });
}

/** Each goal's text, read from the servers' states without the claims, vote history or safety checker. */
const READINGS: Record<ChallengeName, (history: History) => boolean> = {
  'two-leaders': (history) =>
    history
      .map(leaders)
      .some((all) => all.some(({ currentTerm }) => currentTerm !== all[0]!.currentTerm)),
  'three-splits': splitsThrice,
  'lost-write': (history) =>
    happens(
      history,
      (now, before) =>
        now.event.kind === 'message' &&
        logs(before).some((log, i) => log.some((entry, index) => logs(now)[i]![index] !== entry)),
    ),
  'lost-and-found': (history) =>
    happens(
      history,
      ({ event }) =>
        event.facts.some(
          (fact) =>
            fact.kind === 'client-answered' &&
            'index' in fact.answer &&
            fact.command !== 'SET x = 1',
        ),
      (now, before) =>
        before.servers.some(
          ({ node, status }, i) =>
            (roleOf(node) === 'follower' || status === 'down') &&
            node.currentTerm > nodes(now)[i]!.currentTerm,
        ),
      (now) => copies(now, 'SET x = 1') === 3,
    ),
  'term-ten': (history) => history.flatMap(leaders).some(({ currentTerm }) => currentTerm >= 10),
  'make-figure-8': (history) =>
    happens(
      history,
      (now) => logs(now).filter((log) => log[1] === '2 SET x = 2').length >= 3,
      (now) => !logs(now).flat().includes('2 SET x = 2'),
    ),
  'own-fault': (history) =>
    happens(
      history,
      (now, before) =>
        now.event.kind === 'message' &&
        now.servers.some(
          ({ status }, i) => status === 'down' && before.servers[i]!.status === 'up',
        ),
    ),
  'two-in-one-term': twoLeadOneTerm,
  'missing-entry': (history) => {
    const known = new Map<string, ReturnType<typeof committed>[number]>();
    return history.some((world) => {
      for (const one of committed(world)) known.set(JSON.stringify(one), one);
      return leaders(world).some((leader) =>
        [...known.values()].some(
          ({ entry, index, currentTerm }) =>
            leader.currentTerm > currentTerm &&
            logs(world)[nodes(world).indexOf(leader)]![index] !== entry,
        ),
      );
    });
  },
  'two-answers': (history) =>
    hasConflict(history.flatMap(committed).map(({ index, entry }) => [index, entry])),
  'change-the-members': twoLeadOneTerm,
};

/** Plays a known solution with some steps left out and random ones added. */
function playRandomAttempt(name: ChallengeName, random: () => number) {
  const below = (limit: number) => Math.floor(random() * limit);
  const { steps, by } = (below(2) ? CHALLENGE_SOLUTIONS : OTHER_CHALLENGE_SOLUTIONS)[name];
  const added = Array.from({ length: below(7) }, () => {
    const id = `S${1 + below(3)}`;
    const commands: SimulationCommand[] = [
      ...(['kill', 'restart', 'restart', 'wipe', 'freeze', 'thaw', 'time-out'] as const).map(
        (action) => on(action, id),
      ),
      { do: 'request', to: id, command: 'SET x = 2' },
      { do: 'partition', groups: [[id]] },
      { do: 'heal-all' },
      { do: 'meet' },
      { do: 'edit', edits: { vote: 'true' } },
    ];
    return [below(by), commands[below(commands.length)]!] as const;
  });
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openRunDocument(raftarium, loadScenario(name));
  for (const [at, command] of [...steps.filter(() => below(10) > 0), ...added].toSorted(
    ([a], [b]) => a - b,
  )) {
    raftarium.seekBy(Math.max(0, at - raftarium.playhead().time));
    raftarium.dispatch(command);
  }
  raftarium.seekBy(1200);
  return raftarium;
}

it.each(Object.keys(READINGS) as ChallengeName[])(
  'The verdict on %s agrees with its text in random attempts',
  (name) => {
    const { goal } = enScenarios.challengeDescriptions[name];
    const random = randomLcg(SEED);
    const differences: string[] = [];
    for (let i = 0; i < 60; i++) {
      const raftarium = playRandomAttempt(name, random);
      const run = raftarium.run();
      const { id, actions } = raftarium.branch();
      const { events } = raftarium.playhead().moment.world;
      const forbidden = actions.find(
        ({ timed: { command } }, step) =>
          command.do === 'edit' ||
          (command.do === 'wipe' && goal.includes('without wiping')) ||
          (step >= 5 && goal.includes('five steps')),
      );
      const moments = [run.at(id, 0)];
      while (moments.length <= (forbidden?.after ?? events))
        moments.push(run.next(id, moments.at(-1)!));
      const isSolved = READINGS[name](moments.map(({ world }) => world));
      const statuses = new ExpectationTracker(run, CHALLENGE_GOALS[name]).at(id, events);
      const { solvedAt } = judgeChallengeAttempt(name, statuses, actions);
      if (isSolved !== (solvedAt !== null))
        differences.push(
          `${isSolved ? 'miss' : 'false pass'}: ${JSON.stringify(actions.map(({ timed }) => timed))}`,
        );
    }
    expect(differences).toEqual([]);
  },
);
