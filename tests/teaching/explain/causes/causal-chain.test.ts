import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { RunSource } from '../../../../src/core/history/run-source.js';
import type { TimedFact } from '../../../../src/core/history/timed-fact.js';
import { MAX_LOOK_BACK_EVENTS } from '../../../../src/teaching/explain/branch-world-cache.js';
import { Run } from '../../../../src/core/history/run.js';
import {
  buildEventCausalChain,
  buildEntryCausalChain,
  type CausalLink,
  type CausalChain,
} from '../../../../src/teaching/explain/causes/causal-chain.js';
import {
  CURRENT_LEADER_ALIAS,
  type SimulationCommand,
} from '../../../../src/core/simulation/command.js';
import type { Fact } from '../../../../src/core/simulation/facts.js';
import { findLeader, type Origin } from '../../../../src/core/simulation/world.js';
import { loadScenario } from '../../../../src/teaching/scenarios/load-scenario.js';
import { playEvents, arbitraryFaultyOrigin } from '../../../support/random-runs.js';
import { CachedRun } from '../../../support/cached-run.js';

type Of<K extends Fact['kind']> = Extract<Fact, { kind: K }>;
type TimedFactOf<K extends Fact['kind']> = TimedFact & { readonly fact: Of<K> };

/** A run up to a time, with these commands. */
function runTo(
  end: number,
  origin: Origin,
  ...commands: readonly (readonly [at: number, command: SimulationCommand])[]
): Run {
  const run = new Run({ ...origin, agenda: commands.map(([at, command]) => ({ at, command })) });
  while (run.branch(0).tip.world.time < end) run.next(0, run.branch(0).tip);
  return run;
}

/** All facts of one kind in a run, with their event numbers. */
function timedFactsOf<K extends Fact['kind']>(run: Run, kind: K): readonly TimedFactOf<K>[] {
  const found: TimedFactOf<K>[] = [];
  const { events } = run.branch(0).tip.world;
  for (let moment = run.at(0, 0); moment.world.events < events;) {
    moment = run.next(0, moment);
    const { time: at, event, events: number } = moment.world;
    for (const fact of event.facts)
      if (fact.kind === kind) found.push({ at, event: number, fact: fact as Of<K> });
  }
  return found;
}

function chainFor(run: RunSource, { event, fact }: TimedFact): CausalChain {
  const chain = buildEventCausalChain(run, 0, event, fact.kind);
  if (chain === null) throw new Error(`nothing is told of event ${event}`);
  return chain;
}

/** A chain of causes as lines, earliest first: event, effects, and the reason if it ends there. */
function outline({ steps }: CausalChain): readonly string[] {
  const line = (event: number) => steps.findIndex((step) => step.event === event) + 1;
  return steps.map(({ facts, leads, ends }, i) => {
    const what = facts.map((fact) => `${'node' in fact ? `${fact.node} ` : ''}${fact.kind}`);
    const on = leads.map((lead) => `${line(lead.to)} by ${describeLink(lead)}`);
    return `${i + 1} ${[what.join(' + '), ...on, ends].filter(Boolean).join(', ')}`;
  });
}

function describeLink({ way, after }: CausalLink): string {
  if (way.by === 'state') return way.stateKind;
  if (way.by === 'timer') return `timer of ${after}`;
  const { exchange, from, to } = way.flight;
  return `${from}>${to} ${exchange.path} ${exchange.phase}`;
}

const factsOf = ({ steps }: CausalChain) => steps.flatMap(({ facts }) => facts);

function factOf<K extends Fact['kind']>(chain: CausalChain, kind: K): Of<K> | undefined {
  return factsOf(chain).find((fact): fact is Of<K> => fact.kind === kind);
}

const request = (command: string, to = CURRENT_LEADER_ALIAS) =>
  ({ do: 'request', to, command }) as const;

describe('the causes of an election', () => {
  it('are the counted votes, their RequestVote and the election timeout (§5.2)', () => {
    const run = runTo(300, { seed: 3, nodes: 5, settings: { loss: 0.1 } });
    expect(outline(chainFor(run, timedFactsOf(run, 'became-leader')[0]!))).toEqual([
      '1 2 by timer of 151, start',
      '2 S4 election-started, 4 by S4>S1 /request_vote request, 3 by S4>S3 /request_vote request',
      '3 S3 vote-granted, 5 by S3>S4 /request_vote reply',
      '4 S1 vote-granted, 6 by S1>S4 /request_vote reply',
      '5 S4 vote-counted, 6 by vote',
      '6 S4 became-leader',
    ]);
  });

  it('end with the user’s command when it forced the timeout', () => {
    const run = runTo(400, { seed: 1 }, [350, { do: 'time-out', node: 'S1' }]);
    const [, second] = timedFactsOf(run, 'election-started');
    expect(outline(chainFor(run, second!))).toEqual([
      '1 S1 timed-out-by-hand + S1 election-started, outside',
    ]);
  });

  it('end with the heartbeat that reset the timer', () => {
    const run = runTo(900, { seed: 1 }, [400, { do: 'kill', node: 'S3' }]);
    const elections = timedFactsOf(run, 'election-started');
    const { leader } = { leader: timedFactsOf(run, 'became-leader')[0]!.fact.node };
    const killed = leader === 'S3';
    expect(killed).toBe(true);
    const chain = chainFor(run, elections[1]!);
    expect(outline(chain)).toEqual([
      expect.stringMatching(/^1 (S\d) append-accepted, 2 by timer of \d+, timer$/),
      expect.stringMatching(/^2 (S\d) election-started$/),
    ]);
    const [set, ranOut] = chain.steps;
    expect(set!.leads).toMatchObject([{ way: { by: 'timer' }, after: ranOut!.at - set!.at }]);
  });
});

describe('the causes of a commit', () => {
  const settings = { loss: 0.1 };

  it('are the majority’s acknowledgements and the client’s request (§5.3, §5.4.2)', () => {
    const run = runTo(600, { seed: 3, nodes: 5, settings }, [420, request('SET x = 1')]);
    expect(outline(chainFor(run, timedFactsOf(run, 'committed')[0]!))).toEqual([
      '1 S4 client-asked + S4 entry-stored, 5 by entry, 3 by S4>S1 /append_entries request, 2 by S4>S5 /append_entries request, outside',
      '2 S5 append-accepted, 4 by S5>S4 /append_entries reply',
      '3 S1 append-accepted, 5 by S1>S4 /append_entries reply',
      '4 S4 append-acknowledged, 5 by copy',
      '5 S4 append-acknowledged + S4 committed',
    ]);
  });

  it('include the follower that forwarded the command (§8)', () => {
    const run = runTo(600, { seed: 3, nodes: 5, settings }, [420, request('SET x = 1', 'S2')]);
    expect(outline(chainFor(run, timedFactsOf(run, 'committed')[0]!)).slice(0, 2)).toEqual([
      '1 S2 client-asked + S2 client-forwarded, 2 by S2>S4 /request request, outside',
      expect.stringMatching(/^2 S4 entry-stored, /),
    ]);
  });

  it('on a follower are the leader’s commit and the message that announced it (§5.3)', () => {
    const run = runTo(600, { seed: 3, nodes: 5, settings }, [420, request('SET x = 1')]);
    const lines = outline(chainFor(run, timedFactsOf(run, 'commit-learned')[0]!));
    expect(lines.slice(-3)).toEqual([
      '5 S4 append-acknowledged + S4 committed, 7 by commit',
      '6 S4 heartbeat-sent, 7 by S4>S1 /append_entries request, routine',
      '7 S1 commit-learned',
    ]);
  });

  it('can be traced from a log entry, starting at its commit if known, or else at its append', () => {
    const run = runTo(460, { seed: 3, nodes: 5, settings }, [420, request('SET x = 1')]);
    const { tip } = run.branch(0);
    const leader = findLeader(tip.world)!.id;
    const committed = buildEntryCausalChain(run, 0, tip, leader, 1);
    expect(committed).toEqual({
      ...chainFor(run, timedFactsOf(run, 'committed')[0]!),
      entry: { node: leader, index: 1, events: tip.world.events },
    });
    const stored = buildEntryCausalChain(run, 0, tip, 'S1', 1)!;
    expect(stored.steps.at(-1)?.facts).toMatchObject([{ kind: 'append-accepted', node: 'S1' }]);
    expect(factOf(stored, 'client-asked')).toBeDefined();
    expect(buildEntryCausalChain(run, 0, tip, 'S1', 2)).toBeNull();
    expect(buildEntryCausalChain(run, 0, tip, 'S9', 1)).toBeNull();
  });
});

/** A run in which S1 is cut off for a while and others start elections. */
const PARTITION_SCRIPT = [
  [420, request('SET x = 1')],
  [500, { do: 'cut', from: 'S1', to: 'S2' }],
  [500, { do: 'cut', from: 'S1', to: 'S3' }],
  [500, request('SET y = 1')],
  [600, { do: 'kill', node: 'S2' }],
  [620, request('SET a = 1')],
  [640, { do: 'restart', node: 'S2' }],
  [900, { do: 'time-out', node: 'S3' }],
  [1000, { do: 'heal', from: 'S1', to: 'S3' }],
  [1000, { do: 'heal', from: 'S1', to: 'S2' }],
  [1010, { do: 'time-out', node: 'S2' }],
  [1012, { do: 'time-out', node: 'S3' }],
  [1100, request('SET z = 1')],
] as const satisfies readonly (readonly [number, SimulationCommand])[];

/** The causes of the first fact of a kind, or with a reason, in that run. */
function outlineInPartition(seed: number, kind: Fact['kind'], reason?: string): readonly string[] {
  const run = runTo(1500, { seed, settings: { loss: 0.1 } }, ...PARTITION_SCRIPT);
  const timedFact = timedFactsOf(run, kind).find(
    ({ fact }) => reason === undefined || ('reason' in fact && fact.reason === reason),
  );
  if (timedFact === undefined) throw new Error(`seed ${seed} has no ${kind}`);
  return outline(chainFor(run, timedFact));
}

describe('The causes of a rejection', () => {
  it('of a stale RequestVote include the event that raised the voter’s term (§5.1)', () => {
    expect(outlineInPartition(7, 'vote-refused', 'stale-term')).toEqual([
      '1 S1 append-accepted, 3 by timer of 218, timer',
      '2 S2 timed-out-by-hand + S2 election-started, 4 by candidacy, outside',
      '3 S1 election-started, 5 by S1>S3 /request_vote request',
      '4 S2 votes-requested-again, 6 by S2>S3 /request_vote request',
      '5 S3 term-adopted, 6 by term-in-the-way',
      '6 S3 vote-refused',
    ]);
  });

  it('of a second RequestVote in a term include the first vote (§5.2)', () => {
    expect(outlineInPartition(4, 'vote-refused', 'already-voted')).toEqual([
      '1 3 by timer of 167, 2 by timer of 151, start',
      '2 S3 election-started, 4 by vote-in-the-way',
      '3 S1 election-started, 4 by S1>S3 /request_vote request',
      '4 S3 vote-refused',
    ]);
  });

  it('of a candidate whose log is behind include the entry that it lacks (§5.4.1)', () => {
    expect(outlineInPartition(2, 'vote-refused', 'log-behind')).toEqual([
      '1 S3 append-accepted, 3 by timer of 228, timer',
      '2 S1 client-asked + S1 entry-stored, 4 by entry-in-the-way, outside',
      '3 S3 election-started, 4 by S3>S1 /request_vote request',
      '4 S1 vote-refused',
    ]);
  });

  it('of a stale AppendEntries include the event that raised the follower’s term (§5.1)', () => {
    expect(outlineInPartition(2, 'append-refused', 'stale-term')).toEqual([
      '1 S3 heartbeat-sent, 3 by S3>S2 /append_entries request, routine',
      '2 S2 timed-out-by-hand + S2 election-started, 3 by term-in-the-way, outside',
      '3 S2 append-refused',
    ]);
  });

  it('for a missing previous entry include the election that set nextIndex (§5.3)', () => {
    expect(outlineInPartition(7, 'append-refused', 'no-entry')).toEqual([
      '1 S1 append-accepted, 2 by timer of 218, timer',
      '2 S1 election-started, 3 by S1>S2 /request_vote request',
      '3 S2 vote-granted, 4 by S2>S1 /request_vote reply',
      '4 S1 became-leader, 5 by S1>S3 /append_entries request',
      '5 S3 append-refused',
    ]);
  });

  it('for a conflicting previous entry include that entry and the lowering of nextIndex (§5.3)', () => {
    expect(outlineInPartition(7, 'append-refused', 'other-term').slice(2)).toEqual([
      '3 S3 client-asked + S3 entry-stored, 8 by entry-in-the-way, outside',
      '4 S2 vote-granted, 5 by S2>S1 /request_vote reply',
      '5 S1 became-leader, 6 by S1>S3 /append_entries request',
      '6 S3 append-refused, 7 by S3>S1 /append_entries reply',
      '7 S1 next-index-lowered, 8 by S1>S3 /append_entries request',
      '8 S3 append-refused',
    ]);
  });
});

describe('The causes of a failure', () => {
  it('include the crash when a connection is refused', () => {
    expect(outlineInPartition(1, 'call-refused')).toEqual([
      '1 S2 killed, 3 by down, outside',
      '2 S3 heartbeat-sent, 3 by S3>S2 /append_entries request, routine',
      '3 call-refused',
    ]);
  });

  it('include the cut link or the drop command for a lost message, and neither for a random loss', () => {
    const cut = runTo(620, { seed: 1 }, [500, { do: 'cut', from: 'S3', to: 'S1' }]);
    expect(outline(chainFor(cut, timedFactsOf(cut, 'message-lost')[0]!))).toEqual([
      '1 link-cut, 3 by loss, outside',
      '2 S3 heartbeat-sent, 3 by S3>S1 /append_entries request, routine',
      '3 message-lost',
    ]);
    const dropped = runTo(170, { seed: 1 });
    const { tip } = dropped.branch(0);
    const [flying] = tip.world.exchanges;
    dropped.addAction(0, tip, { at: 170, command: { do: 'drop', exchange: flying!.id } });
    while (timedFactsOf(dropped, 'message-lost').length === 0)
      dropped.next(0, dropped.branch(0).tip);
    expect(outline(chainFor(dropped, timedFactsOf(dropped, 'message-lost')[0]!)).slice(-2)).toEqual(
      ['3 message-dropped, 4 by loss, outside', '4 message-lost'],
    );
    expect(outlineInPartition(1, 'message-lost')).toEqual([
      '1 S3 heartbeat-sent, 2 by S3>S2 /append_entries request, routine',
      '2 message-lost',
    ]);
  });

  it('include the storing of both entries when one replaces another (§5.3)', () => {
    expect(outlineInPartition(2, 'entries-deleted')).toEqual([
      '1 S1 client-asked + S1 entry-stored, 3 by entry-in-the-way, outside',
      '2 S2 client-asked + S2 entry-stored, 3 by S2>S1 /append_entries request, outside',
      '3 S1 entries-deleted',
    ]);
  });

  it('lead to the original sender for both copies of a duplicated message', () => {
    const run = runTo(160, { seed: 3 });
    const { tip } = run.branch(0);
    const asked = tip.world.exchanges.find(({ path }) => path === '/request_vote')!;
    run.addAction(0, tip, { at: tip.world.time, command: { do: 'duplicate', exchange: asked.id } });
    while (timedFactsOf(run, 'vote-granted').length < 3) run.next(0, run.branch(0).tip);
    const grants = timedFactsOf(run, 'vote-granted').filter(({ fact }) => fact.node === asked.to);
    expect(grants).toHaveLength(2);
    for (const grant of grants) {
      expect(factOf(chainFor(run, grant), 'election-started')).toMatchObject({ node: asked.from });
    }
  });
});

/** Broken rules for chains of causes. */
function brokenChainRules({ steps, effect }: CausalChain): readonly string[] {
  const rules: Record<string, boolean> = {
    'it ends in what it explains': steps.at(-1)?.event === effect,
  };
  for (const { event, at, leads, ends } of steps) {
    const name = `event ${event}`;
    rules[`${name} leads somewhere`] = event === effect || leads.length > 0;
    rules[`${name} has causes or an end`] =
      ends !== null || steps.some((other) => other.leads.some(({ to }) => to === event));
    for (const { to, way, after } of leads) {
      const next = steps.find((other) => other.event === to);
      const between = (from: number, until: number) => at === from && next?.at === until;
      rules[`${name} precedes ${to}`] = to > event && next !== undefined && next.at >= at;
      rules[`${name} leads to ${to} when it should`] =
        way.by === 'message'
          ? between(way.flight.sentAt, way.flight.arrivesAt)
          : next?.at === at + after;
    }
  }
  return Object.keys(rules).filter((rule) => rules[rule] !== true);
}

/** Missing causes of a commit or an election. */
function missingCauses(chain: CausalChain, fact: Fact): readonly string[] {
  const facts = factsOf(chain);
  if (fact.kind === 'committed') {
    const { node, to, copies } = fact;
    const entry = facts.find(
      (one) => one.kind === 'entry-stored' && one.node === node && one.index === to,
    ) as Of<'entry-stored'> | undefined;
    const asked = facts.some(
      (one) => one.kind === 'client-asked' && one.command === entry?.command,
    );
    const followers = facts.flatMap((one) =>
      one.kind === 'append-acknowledged' && one.matchIndex >= to ? one.follower : [],
    );
    const all = new Set(followers).size === copies - 1;
    return [...(asked ? [] : ['the request of the client']), ...(all ? [] : ['a copy'])];
  }
  if (fact.kind === 'became-leader') {
    const { node, term, votes } = fact;
    const voters = facts.flatMap((one) =>
      one.kind === 'vote-granted' && one.candidate === node && one.term === term ? one.node : [],
    );
    const startedElection = facts.some(
      (one) => one.kind === 'election-started' && one.node === node && one.term === term,
    );
    const all = new Set(voters).size === votes - 1;
    return [...(startedElection ? [] : ['the candidacy']), ...(all ? [] : ['a vote'])];
  }
  return [];
}

describe('A causal chain', { tags: 'slow' }, () => {
  it(
    'is connected, ordered and complete in runs with random faults',
    { timeout: 120_000 },
    async () => {
      await fc.assert(
        fc.property(arbitraryFaultyOrigin, (origin) => {
          const run = new CachedRun(playEvents(origin, 500));
          const wrong = [...run.branch(0).tip.feed].flatMap((timedFact) => {
            const chain = chainFor(run, timedFact);
            return [...brokenChainRules(chain), ...missingCauses(chain, timedFact.fact)];
          });
          expect(wrong).toEqual([]);
        }),
        { numRuns: 8 },
      );
    },
  );

  it('ends as “far” when a cause is beyond the search limit', () => {
    const alone = { do: 'kill', node: 'S1' } as const;
    const run = runTo(
      800_000,
      { seed: 1 },
      [500, alone],
      [500, { do: 'kill', node: 'S2' }],
      [510, request('SET x = 1')],
      [780_000, { do: 'restart', node: 'S1' }],
    );
    const commit = timedFactsOf(run, 'committed')[0]!;
    expect(commit.event - timedFactsOf(run, 'entry-stored')[0]!.event).toBeGreaterThan(
      MAX_LOOK_BACK_EVENTS,
    );
    const chain = chainFor(run, commit);
    expect(factOf(chain, 'entry-stored')).toBeUndefined();
    expect(factOf(chain, 'append-acknowledged')).toMatchObject({ follower: 'S1' });
    expect(chain.steps.map(({ ends }) => ends)).toContain('far');
  });
});

describe('The causes of a capability’s decision', () => {
  it.each([
    ['with-sessions', 'duplicate-skipped', 'first-try', [70]],
    ['with-check-quorum', 'stepped-down', 'old-contact', [79, 82]],
  ] as const)('in %s, %s: include the %s', (name, kind, matter, times) => {
    const run = new Run(loadScenario(name).run.origin);
    while (run.branch(0).tip.world.time < 400) run.next(0, run.branch(0).tip);
    const steps = chainFor(run, timedFactsOf(run, kind)[0]!).steps.filter(({ leads }) =>
      leads.some(({ way }) => way.by === 'state' && way.stateKind === matter),
    );
    expect(steps.map(({ at }) => at)).toEqual(times);
  });
});
