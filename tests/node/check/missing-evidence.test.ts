import { describe, expect, it } from 'vitest';
import { TestCaseRunner } from '../../../src/node/check/case-decider.js';
import { CASES, selectCases } from '../../../src/node/check/cases.js';
import {
  HungUpError,
  UndecidedCaseError,
  UnobservableRuleError,
} from '../../../src/node/check/cases/case-errors.js';
import { checkNode } from '../../../src/node/check/check-node.js';
import { checkTexts } from '../../../src/node/check/check-texts.js';
import { whyCheckIsInconclusive } from '../../../src/node/check/missing-evidence.js';
import { NoReplyError, type StartNode } from '../../../src/node/check/node-under-test.js';
import { simulatedNodes, type SimulatedNodeOptions } from './simulated-node.js';

const check = (start: StartNode, only = CASES.map(({ name }) => name)) =>
  checkNode(start, { canSubmit: false, isDurable: false, concurrency: 1, only });

/** Starts a correct node that gives no reply to these requests. */
function nodesWithout(
  unanswered: readonly ('requestVote' | 'appendEntries')[],
  reason: NoReplyError['reason'],
  options?: SimulatedNodeOptions,
): StartNode {
  const startWhole = simulatedNodes(options);
  return async (servers, onCall) => {
    const node = await startWhole(servers, onCall);
    for (const rpc of unanswered)
      node[rpc] = (): Promise<never> => Promise.reject(new NoReplyError(reason, ''));
    return node;
  };
}

/** The problems with --no-strict and without it. */
async function problemsOf(start: StartNode, chosen = CASES) {
  const results = await check(start, ['starts-elections', ...chosen.map(({ name }) => name)]);
  return [false, true].map((isStrict) => whyCheckIsInconclusive(results, { isStrict, chosen }));
}

const NOT_PASSED = [null, expect.stringContaining('has not passed')];

describe('a node that breaks no rule', () => {
  it('passes even if the options skip some cases', { tags: 'slow' }, async () => {
    expect(await problemsOf(simulatedNodes())).toEqual([null, null]);
  });

  it('passes only with --no-strict when it is partly implemented', async () => {
    expect(await problemsOf(nodesWithout(['appendEntries'], 'no-route'))).toEqual(NOT_PASSED);
  });

  it.each(['no-route', 'timed-out'] as const)('fails if it never replies (%s)', async (reason) => {
    const { neverReplied } = checkTexts;
    const problems = await problemsOf(nodesWithout(['requestVote', 'appendEntries'], reason));
    expect(problems).toEqual([neverReplied, neverReplied]);
  });

  it.each<[string, string, SimulatedNodeOptions]>([
    ['a no-op', 'old-term-commit', { capabilities: ['no-op'] }],
    ['a short RPC timeout', 'late-vote', { rpcTimeout: 50 }],
  ])('passes although %s hides %s', async (_, name, options) => {
    const results = await check(simulatedNodes(options), ['starts-elections', name]);
    expect(results).toMatchObject([{ verdict: 'passed' }, { verdict: 'undecided' }]);
    const chosen = [...selectCases('starts-elections'), ...selectCases(name)];
    expect(whyCheckIsInconclusive(results, { isStrict: true, chosen })).toBeNull();
  });
});

const withoutElections = () => simulatedNodes({ electionTimeout: [1e6, 2e6] });

describe('with --only, a node without elections', () => {
  it('passes a case that needs none', async () => {
    expect(await problemsOf(withoutElections(), selectCases('one-vote'))).toEqual([null, null]);
  });

  it('does not pass a group that needs them', async () => {
    expect(await problemsOf(withoutElections(), selectCases('votes'))).toEqual(NOT_PASSED);
  });
});

/** Decides a case whose plays end with these errors. */
const decide = (start: StartNode, ...endings: readonly Error[]) =>
  new TestCaseRunner(start, 1, [150, 300]).decide({
    servers: 3,
    play: endings.map((ending) => () => Promise.reject(ending)),
  });

describe('a play that is left out', () => {
  it('does not excuse an undecided play of the same case', async () => {
    const errors = [new UnobservableRuleError('Hidden.'), new UndecidedCaseError('Silent.')];
    expect(await decide(simulatedNodes(), ...errors)).toEqual({
      verdict: 'undecided',
      reason: 'Silent.',
    });
  });

  it('counts if a stall of the checker may have made the node hang up', async () => {
    const startWhole = simulatedNodes();
    const stalling: StartNode = async (servers, onCall) =>
      Object.assign(await startWhole(servers, onCall), { longestStall: () => 400 });
    expect(await decide(startWhole, new HungUpError())).toMatchObject({ isLeftOut: true });
    expect(await decide(stalling, new HungUpError())).toEqual({
      verdict: 'undecided',
      reason: checkTexts.stalled,
      isDueToStall: true,
    });
  });
});
