/* A wrong server on a simulated machine that is too busy to show its mistake must not pass. */
import { describe, expect, it } from 'vitest';
import { TestCaseRunner } from '../../../src/node/check/case-decider.js';
import { countsAsUndecided } from '../../../src/node/check/case-result.js';
import { CASES } from '../../../src/node/check/cases.js';
import {
  RetryableCaseError,
  UndecidedCaseError,
  UnobservableRuleError,
} from '../../../src/node/check/cases/case-errors.js';
import type { RpcFromTestedNode, StartNode } from '../../../src/node/check/node-under-test.js';
import { editedExample, type Edit } from './example-node.js';
import { decideVirtually, virtualNodes } from './mutants/check-program.js';
import { compileProgram } from './mutants/virtual-process.js';
import { simulatedNodes } from './simulated-node.js';

const caseNamed = (name: string) => CASES.find((one) => one.name === name)!;
const decide = (name: string, start: StartNode) =>
  new TestCaseRunner(start, 1, [150, 300]).decide(caseNamed(name));
const exampleWith = (...edits: readonly Edit[]) =>
  virtualNodes(compileProgram(editedExample(edits)));

const HALF_VOTES: Edit = ['isMajority(++votes)', '++votes >= 2'];
const HALF_COMMIT: Edit = ['isMajority(replicas)', 'replicas >= 2'];

/** Stops the node for `ms` whenever it is sent a reply on `path`, while the checker's clock goes on. */
function pausing(start: StartNode, ms: number, path: string): StartNode {
  return async (servers, onCall) => {
    let [lost, remaining] = [0, 0];
    const node = await start(servers, (call) => {
      const reply = (...args: Parameters<RpcFromTestedNode['reply']>) => {
        if (call.path === path) remaining = ms;
        return (call.reply as (...all: typeof args) => boolean)(...args);
      };
      onCall({ ...call, at: call.at + lost, reply });
    });
    const now = node.now.bind(node);
    const waitForCall = node.waitForCall.bind(node);
    const requestVote = node.requestVote.bind(node);
    const pass = (time: number) => {
      lost += time;
      remaining -= time;
    };
    return Object.assign(node, {
      now: () => now() + lost,
      waitForCall: async (time: number) =>
        remaining > 0 ? pass(Math.min(time, remaining)) : waitForCall(time),
      requestVote: ((request) => {
        pass(remaining);
        return requestVote(request);
      }) satisfies typeof requestVote,
    });
  };
}

/** Makes the example node read every reply only after `ms`, while its timers go on. */
const readsLate = (ms: number): Edit => [
  'json(response)',
  `json(response).then((body) => new Promise((done) => setTimeout(() => done(body), ${ms})))`,
];

describe('a server that does not run for a while after a reply', () => {
  it('is caught if it then leads with a vote from its fifth election', async () => {
    const edit: Edit = ["'candidate' || currentTerm !== body.term", "'candidate' || body.term < 5"];
    const start = pausing(await exampleWith(edit), 400, '/request_vote');
    expect((await decide('late-vote', start)).verdict).toBe('broken');
  });

  it('is caught if it commits too early, after one more heartbeat', async () => {
    const node = await exampleWith(HALF_COMMIT, ['_MS = 50', '_MS = 10'], readsLate(15));
    const start = pausing(node, 280, '/append_entries');
    expect((await decide('minority-commit', start)).verdict).toBe('broken');
  });

  it('is caught if it counts a vote twice, but did not get to ask twice in its first election', async () => {
    const asksTwice: Edit = [
      "  peers.forEach(async (peer) => {\n    const reply = await call(peer, '/request_vote'",
      "  (body.term > 1 ? [...peers, ...peers] : peers).forEach(async (peer) => {\n    const reply = await call(peer, '/request_vote'",
    ];
    expect((await decideVirtually('repeated-vote', [asksTwice])).verdict).toBe('broken');
  });
});

it.each(['majority', 'half-votes'])(
  'does not pass %s if the votes arrive after the election',
  { tags: 'slow' },
  async (name) => {
    const outcomes = await Promise.all(
      [1, 2, 3, 4].map((seed) => decideVirtually(name, [HALF_VOTES], { seed, stalls: [1, 1500] })),
    );
    expect(outcomes.filter((one) => one.verdict !== 'broken' && !countsAsUndecided(one))).toEqual(
      [],
    );
  },
);

it('does not take an election before the first refusal for proof that refusals keep the timer', async () => {
  const start = await exampleWith([
    '  return { term: currentTerm, voteGranted };',
    '  resetElectionTimer();\n  return { term: currentTerm, voteGranted };',
  ]);
  const slowToGrant: StartNode = async (servers, onCall) => {
    let until = 0;
    // The checker does not hear of the election that starts while the reply is late.
    const node = await start(servers, (call) => (call.at < until ? call.drop() : onCall(call)));
    const requestVote = node.requestVote.bind(node);
    return Object.assign(node, {
      requestVote: (async (request) => {
        const reply = await requestVote(request);
        if (reply.voteGranted) until = node.now() + 310;
        while (node.now() < until) await node.waitForCall(1);
        return reply;
      }) satisfies typeof requestVote,
    });
  };
  expect((await decide('refusal-keeps-timer', slowToGrant)).verdict).toBe('undecided');
});

const decideWith = (ending: Error, longestStall: number) => {
  const start: StartNode = async (servers, onCall) =>
    Object.assign(await simulatedNodes()(servers, onCall), { longestStall: () => longestStall });
  const isSizeOptional = !(ending instanceof UnobservableRuleError);
  return new TestCaseRunner(start, 1, [150, 300]).decide({
    servers: 4,
    ...(isSizeOptional && { isSizeOptional }),
    play: () => Promise.reject(ending),
  });
};

describe('a case that would be left out', () => {
  it.each([
    ['a design that hides its rule', new UnobservableRuleError('Hidden.')],
    ['the size of its cluster', new UndecidedCaseError('Not asked.')],
  ])('for %s counts if the checker has stalled', async (_, error) => {
    const outcomes = await Promise.all([0, 400].map((stall) => decideWith(error, stall)));
    expect(outcomes.map(countsAsUndecided)).toEqual([false, true]);
  });

  it('for the size of its cluster counts if a slow machine explains it', async () => {
    expect(countsAsUndecided(await decideWith(new RetryableCaseError('Too late.'), 0))).toBe(true);
  });
});

it('measures the timeouts again if the checker stalled during the first case', async () => {
  const stalls = [400, 0];
  const start: StartNode = async (servers, onCall) => {
    const stall = stalls.shift();
    return Object.assign(await simulatedNodes()(servers, onCall), { longestStall: () => stall! });
  };
  const outcome = await new TestCaseRunner(start, 1).decide(caseNamed('starts-elections'));
  expect([outcome.verdict, stalls]).toEqual(['passed', []]);
});
