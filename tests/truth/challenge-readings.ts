import { roleOf } from '../../src/core/raft/node.js';
import type { World } from '../../src/core/simulation/world.js';
import type { ChallengeName } from '../../src/teaching/scenarios/challenge-names.js';

type History = readonly World[];

export const nodes = (world: World) => world.servers.map(({ node }) => node);
export const leaders = (world: World) =>
  nodes(world).filter(
    (node, i) => roleOf(node) === 'leader' && world.servers[i]!.status !== 'down',
  );
export const logs = (world: World) =>
  nodes(world).map(({ log }) => [...log].map(({ term, command }) => `${term} ${command}`));
export const copies = (world: World, entry: string) =>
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

/**
 * True if a condition holds for some term at some moment. `split` counts the candidates of a term that has several and
 * no possible winner, and is 0 for any other term.
 */
function someTerm(
  history: History,
  holds: (term: number, split: (term: number) => number, world: World) => boolean,
): boolean {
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
    const split = (term: number) => (isSplit(term) ? votes.get(term)!.size : 0);
    return [...votes.keys()].some((term) => holds(term, split, world));
  });
}

/** Each goal's text, read from the servers' states without the claims, vote history or safety checker. */
export const READINGS: Record<ChallengeName, (history: History) => boolean> = {
  'two-leaders': (history) =>
    history
      .map(leaders)
      .some((all) => all.some(({ currentTerm }) => currentTerm !== all[0]!.currentTerm)),
  'three-splits': (history) =>
    someTerm(history, (term, split) => [term, term + 1, term + 2].every(split)),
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
  'crash-the-most': (history) =>
    history.some(
      ({ servers, event }) =>
        servers.filter(({ status }) => status !== 'down').length <= 3 &&
        event.facts.some((fact) => fact.kind === 'client-answered' && 'result' in fact.answer),
    ),
  'split-in-two': (history) =>
    someTerm(
      history,
      (term, split, { exchanges }) =>
        split(term) === 2 &&
        exchanges.every(({ path, phase }) => path !== '/request_vote' || phase !== 'request'),
    ),
  'stored-not-applied': (history) =>
    happens(
      history,
      (now, before) =>
        before.servers.some(
          ({ status, node }, i) =>
            status !== now.servers[i]!.status &&
            now.servers[i]!.status === 'down' &&
            logs(before)[i]!.length > 0 &&
            node.commitIndex === 0,
        ),
      (now) => committed(now).filter(({ index }) => index === 0).length >= 2,
    ),
  'leader-without-write': (history) =>
    history.flatMap(leaders).some(({ log }) => !JSON.stringify([...log]).includes('x = 2')),
  'delete-two': (history) =>
    happens(
      history,
      (now, before) =>
        now.event.kind === 'message' &&
        logs(before)[0]!.filter((entry, index) => logs(now)[0]![index] !== entry).length === 2,
    ),
  'forgotten-vote': (history) =>
    new Set(
      history.flatMap(leaders).flatMap(({ id, currentTerm }) => (currentTerm === 1 ? id : [])),
    ).size > 1,
  'replace-a-write': (history) =>
    happens(
      history,
      (now, before) =>
        now.event.kind === 'message' &&
        copies(before, 'SET x = 2') === 1 &&
        copies(now, 'SET x = 2') === 0,
    ),
  'vote-twice': (history) =>
    history.some(
      (world) => leaders(world).filter(({ currentTerm }) => currentTerm === 1).length > 1,
    ),
  'majority-not-enough': (history) =>
    happens(
      history,
      ...['2 SET x = 2', '3 SET x = 3'].map(
        (entry) => (now: World) => logs(now).filter((log) => log[1] === entry).length > 2,
      ),
    ),
};
