import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CAPABILITY_PREDICTION_OPTIONS } from '../../../../src/teaching/explain/predictions/capability-predictions.js';
import type { Moment } from '../../../../src/core/history/moment.js';
import {
  OUTCOMES_BY_DECISION,
  predictionQuestionFor,
  type DecisionKind,
  type DecisionOutcome,
  type MessagePredictionQuestion,
} from '../../../../src/teaching/explain/predictions/prediction-question.js';
import {
  refutePrediction,
  type PredictionRefutation,
} from '../../../../src/teaching/explain/predictions/prediction-refutation.js';
import { enPredict } from '../../../../src/i18n/en/predict.js';
import { zhPredict } from '../../../../src/i18n/zh/predict.js';
import type { AppendEntries, RequestVote } from '../../../../src/core/raft/messages.js';
import {
  numberOfVoters,
  configurationOf,
  lastLogTerm,
  termAt,
  type RaftNode,
} from '../../../../src/core/raft/node.js';
import { loadScenario } from '../../../../src/teaching/scenarios/load-scenario.js';
import { SCENARIO_NAMES } from '../../../../src/teaching/scenarios/scenario-names.js';
import { playScenario } from '../../../../src/teaching/scenarios/play-scenario.js';
import type { TimedCommand } from '../../../../src/core/simulation/command.js';
import { advanceWorldOneEvent } from '../../../../src/core/simulation/advance-world.js';
import {
  arrivalTimeOf,
  type AppendExchange,
  type VoteExchange,
} from '../../../../src/core/simulation/exchange.js';
import type { Fact } from '../../../../src/core/simulation/facts.js';
import { createWorld, findServer, type World } from '../../../../src/core/simulation/world.js';
import { playEvents, arbitraryFaultyOrigin } from '../../../support/random-runs.js';

type Answer = readonly [DecisionKind, DecisionOutcome];

/** The correct answer for a message between two worlds, derived from the worlds alone. */
function byFigure2(before: World, { event, time }: World): Answer | null {
  if (event.kind !== 'message') return null;
  const { exchange } = event;
  if (exchange.path !== '/request_vote' && exchange.path !== '/append_entries') return null;
  const isRequest = exchange.phase === 'request';
  const server = findServer(before, isRequest ? exchange.to : exchange.from);
  if (server?.status !== 'up' || exchange.lost !== null || arrivalTimeOf(exchange) > time)
    return null;
  if (isRequest) {
    return exchange.path === '/request_vote'
      ? ['vote', vote(server.node, exchange.request)]
      : append(server.node, exchange.request);
  }
  return outcomeOfReply(server.node, exchange);
}

/** RequestVote, receiver. */
function vote({ currentTerm, votedFor, log }: RaftNode, request: RequestVote): DecisionOutcome {
  const { term, candidateId, lastLogIndex } = request;
  if (term < currentTerm) return 'stale-term';
  if (term === currentTerm && votedFor !== null && votedFor !== candidateId) return 'already-voted';
  const isUpToDate =
    request.lastLogTerm > lastLogTerm(log) ||
    (request.lastLogTerm === lastLogTerm(log) && lastLogIndex >= log.length);
  return isUpToDate ? 'granted' : 'log-behind';
}

/** AppendEntries, receiver. */
function append({ currentTerm, log, leaderId }: RaftNode, request: AppendEntries): Answer | null {
  const { term, prevLogIndex, prevLogTerm, entries } = request;
  if (term < currentTerm) return ['append', 'stale-term'];
  if (prevLogIndex > log.length || termAt(log, prevLogIndex) !== prevLogTerm) {
    return ['append', 'no-match'];
  }
  const conflicts = entries.some((entry, i) => {
    const index = prevLogIndex + 1 + i;
    return index <= log.length && termAt(log, index) !== entry.term;
  });
  if (conflicts) return ['append', 'replaced'];
  const isFollowed = term === currentTerm && leaderId === request.leaderId;
  return entries.length === 0 && isFollowed ? null : ['append', 'accepted'];
}

/** Candidates 2, Leaders 3 and 4, and All servers 2. */
function outcomeOfReply(node: RaftNode, exchange: VoteExchange | AppendExchange): Answer | null {
  const { currentTerm, candidacy, leadership, log, commitIndex } = node;
  if (exchange.reply?.body == null) return null;
  const majority = Math.floor(numberOfVoters(node) / 2) + 1;
  const isCandidateOrLeader = candidacy !== null || leadership !== null;
  if (exchange.path === '/request_vote') {
    const { term, voteGranted } = exchange.reply.body as { term: number; voteGranted: boolean };
    if (term > currentTerm) return isCandidateOrLeader ? ['election', 'steps-down'] : null;
    if (exchange.request.term !== currentTerm || candidacy === null) return null;
    const votes = new Set(candidacy.granted).add(voteGranted ? exchange.to : node.id);
    return ['election', votes.size >= majority ? 'leads' : 'waits'];
  }
  const { term, success } = exchange.reply.body as { term: number; success: boolean };
  if (term > currentTerm) return isCandidateOrLeader ? ['refusal', 'steps-down'] : null;
  if (exchange.request.term !== currentTerm || leadership === null) return null;
  const { prevLogIndex, entries } = exchange.request;
  const match = prevLogIndex + entries.length;
  const known = leadership.matchIndex[exchange.to] ?? 0;
  if (!success) {
    // It returns to the entry before the rejected one, unless it has sent something else since.
    const next = leadership.nextIndex[exchange.to] ?? 1;
    const { since = 0 } = leadership.sent[exchange.to] ?? {};
    const isNews = exchange.sentAt >= since && prevLogIndex > 0;
    return prevLogIndex === next - 1 && isNews ? ['refusal', 'tries-again'] : null;
  }
  if (match <= known) return null;
  const matches = [
    log.length,
    ...Object.values({ ...leadership.matchIndex, [exchange.to]: match }),
  ];
  const onMajority = matches.toSorted((a, b) => b - a)[majority - 1] ?? 0;
  if (onMajority > commitIndex && onMajority >= match && termAt(log, onMajority) === currentTerm) {
    return ['commit', 'commits'];
  }
  if (match <= commitIndex) return null;
  return ['commit', onMajority >= match ? 'earlier-term' : 'too-few'];
}

function decisionAndOutcome(before: World, after: World): Answer | null {
  const question = predictionQuestionFor(before, after);
  return question === null ? null : [question.decision, question.outcome];
}

/** Outcomes that follow from a single condition. */
const CONDITIONS: readonly DecisionOutcome[] = [
  'stale-term',
  'log-behind',
  'no-match',
  'steps-down',
  'earlier-term',
];

/** Checks if an answer would be true without earlier rules, from the previous world alone. */
function conditionHolds(
  before: World,
  { exchange, node: id }: MessagePredictionQuestion,
  predicted: DecisionOutcome,
): boolean {
  const node = findServer(before, id)!.node;
  const { currentTerm, votedFor, log, leadership, candidacy, commitIndex } = node;
  const isMajority = (count: number) => count * 2 > numberOfVoters(node);
  if (predicted === 'stale-term') return exchange.request.term < currentTerm;
  if (predicted === 'steps-down') return exchange.reply!.body!.term > currentTerm;
  // As if its term were unknown.
  const fresh = { term: currentTerm + 1 };
  if (exchange.path === '/request_vote') {
    const { term, candidateId } = exchange.request;
    if (predicted === 'already-voted')
      return term === currentTerm && votedFor !== null && votedFor !== candidateId;
    if (predicted === 'log-behind')
      return vote(node, { ...exchange.request, ...fresh }) === predicted;
    const { voteGranted } = exchange.reply!.body!;
    const votes = new Set(candidacy!.granted).add(voteGranted ? exchange.to : id);
    return isMajority(votes.size) === (predicted === 'leads');
  }
  if (exchange.path === '/pre_vote') return false;
  const { prevLogIndex, entries } = exchange.request;
  const match = prevLogIndex + entries.length;
  if (predicted === 'earlier-term') return termAt(log, match) !== currentTerm;
  if (predicted === 'too-few') {
    // No waiting entry is on a majority.
    const matches = { ...leadership!.matchIndex, [exchange.to]: match, [id]: log.length };
    return !isMajority(Object.values(matches).filter((at) => at > commitIndex).length);
  }
  return append(node, { ...exchange.request, ...fresh })?.[1] === predicted;
}

/** Checks if a refutation is true, and only missing if the condition holds or the actual outcome says enough. */
function isSound(
  before: World,
  question: MessagePredictionQuestion,
  predicted: DecisionOutcome,
  refutation: PredictionRefutation | null,
): boolean {
  if (predicted === question.outcome) return refutation === null;
  if (refutation === null)
    return !CONDITIONS.includes(predicted) || conditionHolds(before, question, predicted);
  if (conditionHolds(before, question, predicted)) return false;
  if ('votes' in refutation) return refutation.votes < refutation.needed;
  if ('count' in refutation) return refutation.count * 2 > refutation.size;
  const { votedFor, currentTerm } = findServer(before, question.node)!.node;
  const isItsOwn =
    currentTerm === question.exchange.request.term && votedFor === question.exchange.from;
  if (refutation.kind === 'same') return isItsOwn;
  return refutation.kind !== 'free' || !isItsOwn;
}

/** The question when a node in this role learns of a higher term from the reply to an old RequestVote. */
function decisionOnHigherTerm(role: 'follower' | 'candidate'): Answer | null {
  const before = playEvents({ seed: 1 }, 3).branch(0).tip.world;
  const exchange = before.exchanges.find(({ path }) => path === '/request_vote')!;
  const adopted = { kind: 'term-adopted', rule: 'all-servers-2', node: exchange.from } as const;
  const fact = { ...adopted, from: 1, to: 2, role };
  const event = { kind: 'message', exchange: { ...exchange, phase: 'reply' }, facts: [fact] };
  return decisionAndOutcome(before, { ...before, event } as World);
}

/** Checks the worlds before and after each event of a random run with faults. */
function anyRun(findErrors: (before: World, after: World) => readonly unknown[]) {
  return fc.property(arbitraryFaultyOrigin, fc.constantFrom(3, 4, 5), (origin, nodes) => {
    let before = createWorld({ ...origin, nodes });
    const wrong: unknown[] = [];
    for (let event = 1; event <= 500; event++) {
      const after = advanceWorldOneEvent(before);
      wrong.push(...findErrors(before, after));
      before = after;
    }
    expect(wrong).toEqual([]);
  });
}

/** Random faults, and a request every 40 ms. */
const randomFaults: readonly TimedCommand[] = [
  { at: 0, command: { do: 'weather', strength: 0.7 } },
  { at: 300, command: { do: 'stream', to: 'leader', every: 40 } },
];

describe('The prediction question for an event', () => {
  it(
    'has the outcome that Figure 2 prescribes, in runs with random faults',
    { tags: 'slow', timeout: 600_000 },
    async () => {
      const seen = new Set<string>();
      await fc.assert(
        anyRun((before, after) => {
          const answer = decisionAndOutcome(before, after);
          if (answer !== null) seen.add(answer.join());
          const right = byFigure2(before, after);
          const despite = after.event.facts.filter((fact) => 'despite' in fact);
          return [
            ...despite,
            ...(String(answer) === String(right) ? [] : [{ after, answer, right }]),
          ];
        }),
        { numRuns: 60 },
      );
      expect(seen.size).toBeGreaterThan(10);
    },
  );

  it(
    'refutes wrong predictions only with true reasons',
    { tags: 'slow', timeout: 600_000 },
    async () => {
      const seen = new Set<string>();
      await fc.assert(
        anyRun((before, after) => {
          const question = predictionQuestionFor(before, after);
          if (question === null || 'given' in question) return [];
          return OUTCOMES_BY_DECISION[question.decision].filter((predicted) => {
            const refutation = refutePrediction(question, before, predicted);
            if (refutation !== null) seen.add(refutation.kind);
            return !isSound(before, question, predicted, refutation);
          });
        }),
        { numRuns: 40 },
      );
      expect(seen.size).toBeGreaterThan(8);
    },
  );

  it('gives correct Raft’s outcome too when a bug miscounts the majority', { tags: 'slow' }, () => {
    const mistake = { do: 'mistake', mistake: 'half-is-majority', node: null } as const;
    const agenda = [
      { at: 0, command: mistake },
      { at: 600, command: { do: 'request', to: 'leader', command: 'SET x = 1' } as const },
    ];
    const run = playEvents({ seed: 1, nodes: 5, agenda }, 150);
    const { events } = run.branch(0).tip.world;
    const asked = Array.from({ length: events }, (_, i) =>
      predictionQuestionFor(run.at(0, i).world, run.at(0, i + 1).world),
    );
    const wrong = asked.filter((question) => question?.byPaper !== question?.outcome);
    expect(wrong).toMatchObject([
      { outcome: 'leads', byPaper: 'waits', fact: { despite: 'too-few' } },
      { outcome: 'commits', byPaper: 'too-few', fact: { despite: 'too-few' } },
    ]);
  });

  it('is asked of a candidate but not of a follower when a late reply has a higher term', () => {
    expect(decisionOnHigherTerm('follower')).toBeNull();
    expect(decisionOnHigherTerm('candidate')).toEqual(['election', 'steps-down']);
  });

  it('reaches every offered outcome in some scenario or random run', { tags: 'slow' }, () => {
    const seen = new Set<string>();
    for (const name of SCENARIO_NAMES) {
      let before: World | null = null;
      const show = ({ world }: Moment) => {
        if (before !== null) seen.add(String(decisionAndOutcome(before, world)));
        before = world;
      };
      playScenario(loadScenario(name), [], show, 1500);
    }
    for (let seed = 1; seed <= 10; seed++) {
      let world = createWorld({
        seed,
        nodes: 5,
        capabilities: ['pre-vote', 'check-quorum'],
        agenda: randomFaults,
      });
      for (let events = 0; events < 3000; events++) {
        const next = advanceWorldOneEvent(world);
        seen.add(String(decisionAndOutcome(world, next)));
        world = next;
      }
    }
    const offered = Object.entries(OUTCOMES_BY_DECISION).flatMap(([decision, outcomes]) =>
      decision in CAPABILITY_PREDICTION_OPTIONS
        ? []
        : outcomes.map((outcome) => `${decision},${outcome}`),
    );
    expect(offered.filter((outcome) => !seen.has(outcome))).toEqual([]);
  });

  it('is asked when a leader steps down alone in a joint configuration', () => {
    let world = createWorld({
      seed: 1,
      nodes: 4,
      members: ['S1', 'S2', 'S3'],
      capabilities: ['no-op', 'check-quorum', 'joint-consensus'],
      agenda: [
        { at: 0, command: { do: 'time-out', node: 'S1' } },
        { at: 120, command: { do: 'kill', node: 'S2' } },
        { at: 120, command: { do: 'kill', node: 'S3' } },
        { at: 120, command: { do: 'kill', node: 'S4' } },
        { at: 121, command: { do: 'reconfigure', to: 'S1', voters: ['S1', 'S2', 'S4'] } },
      ],
    });
    const outcomes: (DecisionOutcome | undefined)[] = [];
    while (world.time < 1000)
      outcomes.push(predictionQuestionFor(world, (world = advanceWorldOneEvent(world)))?.outcome);
    expect(configurationOf(findServer(world, 'S1')!.node).voters).toHaveLength(2);
    expect(outcomes).toContain('steps-down');
  });

  describe('about a real leader that checks its contacts at other times', () => {
    let before = createWorld(loadScenario('with-check-quorum').run.origin);
    let after = advanceWorldOneEvent(before);
    while (after.time < 3000 && predictionQuestionFor(before, after)?.outcome !== 'steps-down')
      after = advanceWorldOneEvent((before = after));
    const resigned = after.event.facts.find(
      (fact) => fact.kind === 'stepped-down' && fact.rule === 'check-quorum',
    )!;
    const questionForFact = (fact: Fact) =>
      predictionQuestionFor(before, { ...after, event: { ...after.event, facts: [fact] } });

    it('is not asked if it still leads without a majority', () => {
      const { node, term } = resigned;
      expect(questionForFact({ kind: 'heartbeat-sent', rule: 'leaders-1', node, term })).toBeNull();
    });

    it('names the time after which it steps down', () => {
      expect(questionForFact({ ...resigned, within: 150 })).toMatchObject({ given: { ms: 150 } });
    });

    it('is not asked if it steps down although a majority has replied in that time', () => {
      expect(questionForFact({ ...resigned, within: 10_000 })).toBeNull();
    });
  });

  it.each([
    ['no-op', 'noOp'],
    ['fast-backup', 'backup'],
    ['pre-vote', 'preVote'],
    ['check-quorum', 'quorum'],
    ['transfer', 'takeOver'],
    ['read-index', 'read'],
    ['lease-reads', 'read'],
    ['snapshots', 'snapshot'],
    ['sessions', 'session'],
    ['learners', 'join'],
    ['joint-consensus', 'jointVote'],
    ['single-server', 'change'],
  ] as const)('covers %s in the scenario that shows it', (capability, decision) => {
    let world = createWorld(loadScenario(`with-${capability}`).run.origin);
    const seen = new Set<DecisionKind | undefined>();
    while (world.time < 3000 && !seen.has(decision))
      seen.add(predictionQuestionFor(world, (world = advanceWorldOneEvent(world)))?.decision);
    expect([...seen]).toContain(decision);
  });

  it('has a different sentence for each outcome of a decision, in both languages', () => {
    for (const words of [enPredict, zhPredict]) {
      for (const [decision, outcomes] of Object.entries(OUTCOMES_BY_DECISION)) {
        const sentences = Object.values(words.outcomes[decision as DecisionKind]);
        expect(new Set(sentences).size).toBe(outcomes.length);
      }
    }
  });
});
