// @module-tag slow
import { describe, expect, it } from 'vitest';
import { FIGURE_2_BUG_NAMES, withBug, type BugName } from '../../../src/core/edits/bugs.js';
import type { LineEdits } from '../../../src/core/edits/editable-lines.js';
import { withEdits } from '../../../src/core/edits/with-edits.js';
import { ETCD_CAPABILITIES } from '../../../src/core/raft/capabilities.js';
import { keepPersistentState, type RaftNode } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES, MEMORY_ONLY_RULES, type Rules } from '../../../src/core/raft/rules.js';
import { TestCaseRunner } from '../../../src/node/check/case-decider.js';
import {
  TEST_CASE_GROUPS,
  type CaseResult,
  type CheckOptions,
} from '../../../src/node/check/case-result.js';
import { CASES } from '../../../src/node/check/cases.js';
import type { Case } from '../../../src/node/check/cases/case.js';
import { checkNode } from '../../../src/node/check/check-node.js';
import { checkTexts } from '../../../src/node/check/check-texts.js';
import { whyCheckIsInconclusive } from '../../../src/node/check/missing-evidence.js';
import { NoReplyError, type StartNode } from '../../../src/node/check/node-under-test.js';
import { simulatedNodes, type SimulatedNodeOptions } from './simulated-node.js';

const check = (start: StartNode, options: Partial<CheckOptions> = {}) =>
  checkNode(start, { canSubmit: true, isDurable: true, concurrency: 1, ...options });

/** Runs only the first case and the named ones. */
const checkOnly = (names: readonly string[], start: StartNode) =>
  check(start, { only: ['starts-elections', ...names] });

const resultsByBug = new Map<BugName, Promise<CaseResult[]>>();

/** Checks each bug once, however many tests read the results. */
function checkBug(bug: BugName): Promise<CaseResult[]> {
  if (!resultsByBug.has(bug))
    resultsByBug.set(bug, check(simulatedNodes({ rules: withBug(FIGURE_2_RULES, bug) })));
  return resultsByBug.get(bug)!;
}

const NAMES = CASES.map(({ name }) => name);
/** No other case restarts the node. */
const DISK_NAMES = CASES.filter(({ stage }) => stage === 'disk').map(({ name }) => name);

const decide = (name: string, start: StartNode, electionTimeouts: readonly number[]) =>
  new TestCaseRunner(start, 1, electionTimeouts).decide(
    CASES.find((one) => one.name === name) as Case,
  );

const namesOf = (results: readonly CaseResult[], verdict: CaseResult['verdict']) =>
  results.filter((result) => result.verdict === verdict).map(({ name }) => name);

const ONLY_FAILURE_BY_BUG: Partial<Record<BugName, string>> = {
  'one-timer': 'heartbeats',
  'reply-term-ignored': 'adopts-reply-term',
  'reply-success-ignored': 'repairs-follower',
  'no-bounds-check': 'gap',
  'votes-for-anyone': 'one-vote',
  'vote-forgotten': 'saves-vote',
  'term-forgotten': 'saves-term',
  'half-is-majority': 'starts-elections',
  'no-up-to-date-check': 'shorter-log',
  'longer-log-wins': 'older-log',
  'later-term-wins': 'shorter-log',
  'late-votes-counted': 'late-vote',
  'votes-counted-twice': 'repeated-vote',
  'vote-freed-on-yielding': 'yields',
  'candidate-keeps-term': 'starts-elections',
  'timeouts-not-random': 'random-timeouts',
  'heartbeats-do-not-count': 'heartbeat-resets-timer',
  'old-terms-restart-timer': 'old-leader-keeps-timer',
  'refusals-restart-timer': 'refusal-keeps-timer',
  'log-forgotten': 'saves-log',
  'log-cut-on-stepping-down': 'keeps-log',
  'heartbeats-unchecked': 'gap',
  'always-truncates': 'late-request',
  'tail-kept': 'conflict',
  'late-acks-counted': 'late-acknowledgement',
  'match-is-last-index': 'match-index',
  'match-not-reset': 'match-index-reset',
};

/** The bugs that fail several cases. */
const FAILURES_BY_BUG: Partial<Record<BugName, readonly string[]>> = {
  // The leader neither sends its first entry to a follower that is behind, nor commits it.
  'log-from-zero': ['repairs-follower', 'commits'],
  'appends-blindly': ['late-request', 'conflict'],
  // This mistake shows wherever a majority confirms older entries.
  'commits-old-terms': [
    'repairs-follower',
    'old-term-commit',
    'commits-older-entries',
    'longer-follower',
    'leader-requests',
    'reply-terms',
    'reply-orders',
  ],
  // These leaders never put entries into a heartbeat, so they do not repeat lost ones.
  'commits-own-tail': ['follower-commit', 'reply-orders'],
  'commits-blindly': ['follower-commit', 'reply-orders'],
};

/** Mistakes that the lab does not have, for the cases that none of its bugs reaches first. */
const EDITS_BY_CASE: Record<string, LineEdits> = {
  'grants-vote': { vote: 'false' },
  'old-candidate': { stale: 'false' },
  majority: { majority: '2' },
  'accepts-heartbeat': { 'log-matches': 'false' },
  'stores-entries': { append: 'false' },
  'wrong-previous-term': { 'log-matches': 'prevLogIndex ≤ lastLogIndex' },
  'up-to-date-log': { 'up-to-date': 'lastLogTerm ≥ myLastTerm and lastLogIndex ≥ myLastIndex' },
  'wins-election': { majority: '9' },
  'learns-commit': { 'follower-commit': 'commitIndex' },
  commits: { commit: 'false' },
  'minority-commit': { commit: 'count(matchIndex[i] ≥ N) ≥ 2 and log[N].term = currentTerm' },
};

/** Correct Raft, except that a crash loses what `lose` overwrites. */
const losing = (lose: (node: RaftNode) => Partial<RaftNode>): Rules => ({
  ...FIGURE_2_RULES,
  stateAfterCrash: (node) => keepPersistentState({ ...node, ...lose(node) }),
});

const DISK_BUGS_BY_CASE: Record<string, Rules> = {
  'saves-own-vote': losing(({ id, votedFor }) => (votedFor === id ? { votedFor: null } : {})),
  'saves-command': losing(({ leadership, log }) => (leadership ? { log: log.truncate(0) } : {})),
};

const CORRECT_NODES: Record<string, SimulatedNodeOptions> = {
  'the default timers': {},
  'fast timers': { electionTimeout: [60, 120], heartbeatInterval: 20 },
  'slow timers': { electionTimeout: [1000, 2000], heartbeatInterval: 300 },
  'heartbeats just in time': { electionTimeout: [150, 200], heartbeatInterval: 130 },
  'a short RPC timeout': { rpcTimeout: 50 },
  'etcd’s capabilities': { capabilities: ETCD_CAPABILITIES },
  leases: { capabilities: ['check-quorum', 'read-index', 'lease-reads'] },
};

/** More seeds: `SEEDS=50 npx vitest run tests/node/check/check-node`. */
const SEEDS = Array.from({ length: Number(process.env['SEEDS'] ?? 1) }, (_, i) => 7919 * (i + 1));

/** The checker stalls once in each of the first attempts, while the node's timers go on. */
function stalling(start: StartNode, attempts: number, isReported: boolean): StartNode {
  return async (servers, onCall) => {
    const node = await start(servers, onCall);
    if (attempts-- <= 0) return node;
    const requestVote = node.requestVote.bind(node);
    let requests = 0;
    node.requestVote = async (request) => {
      const until = node.now() + (++requests === 4 ? 400 : 0);
      while (node.now() < until) await node.waitForCall(until - node.now());
      return requestVote(request);
    };
    node.longestStall = () => (isReported ? 400 : 0);
    return node;
  };
}

const decideOneVote = (start: StartNode) => decide('one-vote', start, [150, 300]);

describe('checkNode', () => {
  it('passes a correct node in every case', async () => {
    const results = await check(simulatedNodes());
    expect(results.filter(({ verdict }) => verdict !== 'passed')).toEqual([]);
  });

  it('passes a node that saves its own vote and entries only when it counts them', async () => {
    const rules = losing(({ candidacy, leadership, log, commitIndex }) => {
      if (candidacy) return { votedFor: null };
      return leadership ? { log: log.truncate(commitIndex) } : {};
    });
    const results = await checkOnly(DISK_NAMES, simulatedNodes({ rules }));
    expect(results.filter(({ verdict }) => verdict !== 'passed')).toEqual([]);
  });

  it.each(Object.entries(DISK_BUGS_BY_CASE))('fails only %s with its bug', async (name, rules) => {
    expect(namesOf(await checkOnly(DISK_NAMES, simulatedNodes({ rules })), 'broken')).toEqual([
      name,
    ]);
  });

  it('does not fail a follower that remembers leaderCommit until its log matches', async () => {
    const results = await check((servers, onCall) => {
      let heard = 0;
      const followerCommit: Rules['followerCommit'] = (commitIndex, request, log) => {
        heard = Math.max(heard, request.leaderCommit);
        return FIGURE_2_RULES.followerCommit(commitIndex, { ...request, leaderCommit: heard }, log);
      };
      return simulatedNodes({ rules: { ...FIGURE_2_RULES, followerCommit } })(servers, onCall);
    });
    expect(results.filter(({ verdict }) => verdict !== 'passed')).toMatchObject([
      {
        name: 'follower-commit',
        verdict: 'undecided',
        reason: expect.stringContaining('safe only if'),
      },
    ]);
  });

  it.each(FIGURE_2_BUG_NAMES)('reports %s in its own case, and no other mistake', async (bug) => {
    const results = await checkBug(bug);
    expect(namesOf(results, 'broken')).toEqual(FAILURES_BY_BUG[bug] ?? [ONLY_FAILURE_BY_BUG[bug]]);
  });

  const commitsToEndOfLog = withEdits(FIGURE_2_RULES, {
    'follower-commit': 'max(commitIndex, min(leaderCommit, lastLogIndex))',
  });

  it.each([
    ['follower-commit', () => check(simulatedNodes({ rules: commitsToEndOfLog }))],
    ['late-vote', () => checkBug('late-votes-counted')],
    ['heartbeats', () => checkBug('one-timer')],
  ])('decides all other cases if none relies on the mistake in %s', async (name, run) => {
    const results = await run();
    expect(results.filter(({ verdict }) => verdict !== 'passed')).toMatchObject([
      { name, verdict: 'broken' },
    ]);
  });

  it('gives one explanation for a mistake that shows in several cases, and decides the others', async () => {
    const results = await checkBug('commits-old-terms');
    expect(new Set(results.flatMap((one) => ('correct' in one ? one.correct : []))).size).toBe(1);
    expect(namesOf(results, 'undecided')).toEqual([]);
  });

  it.each(Object.entries(EDITS_BY_CASE))('fails %s first with %o', async (name, edits) => {
    const results = await checkOnly(
      NAMES.slice(0, NAMES.indexOf(name) + 1),
      simulatedNodes({ rules: withEdits(FIGURE_2_RULES, edits) }),
    );
    expect(namesOf(results, 'broken')[0]).toBe(name);
  });

  describe.each(Object.entries(CORRECT_NODES))('with %s', (_, options) => {
    const machines = [
      [0, 0],
      [0.05, 1000],
      [0.3, 150],
    ] as const;
    const runs = SEEDS.flatMap((seed) => machines.map((stalls) => ({ seed, stalls })));
    it.each(runs)('never fails a correct node (stalls $stalls, seed $seed)', async (run) => {
      const results = await check(simulatedNodes({ ...options, ...run }));
      expect(results.filter(({ verdict }) => verdict === 'broken')).toEqual([]);
      expect(namesOf(results, 'passed').length).toBeGreaterThan(CASES.length / 2);
    });
  });

  it('does not fail a node whose timeouts were measured during stalls', async () => {
    const options = { ...CORRECT_NODES['heartbeats just in time'], seed: 15_838 };
    const results = await check(simulatedNodes({ ...options, stalls: [0.3, 150] }));
    expect(namesOf(results, 'broken')).toEqual([]);
  });

  it.each<SimulatedNodeOptions>([
    { retryTimeout: [40, 70], electionTimeout: [150, 300] },
    { retryTimeout: [4000, 6000], electionTimeout: [150, 300] },
  ])('does not mistake a candidate’s timeout for a follower’s: %o', async (options) => {
    const results = await check(simulatedNodes(options));
    expect(namesOf(results, 'broken')).toEqual([]);
    expect(namesOf(results, 'passed')).toContain('heartbeats');
  });

  it('does not fail a follower that waits forty times as long as a candidate', async () => {
    const start = simulatedNodes({ retryTimeout: [40, 70], electionTimeout: [1500, 3000] });
    const results = await check(start);
    expect(namesOf(results, 'broken')).toEqual([]);
    expect(namesOf(results, 'passed')).toContain('old-leader-keeps-timer');
  });

  it('does not blame an outdated leader for a follower that never times out', async () => {
    const outcome = await decide(
      'old-leader-keeps-timer',
      simulatedNodes({ electionTimeout: [1e6, 2e6] }),
      [150, 300],
    );
    expect(outcome).toMatchObject({
      reason: expect.stringContaining('nor after they had stopped'),
    });
  });

  it('reports only the fixed delay of a candidate that retries quickly', async () => {
    const results = await check(simulatedNodes({ retryTimeout: [55, 55] }));
    expect(namesOf(results, 'broken')).toEqual(['random-timeouts']);
  });

  it.each([1, 2, 3, 4, 5])(
    'does not mistake stalls for randomized timeouts (seed %i)',
    async (seed) => {
      const outcome = await decide(
        'random-timeouts',
        simulatedNodes({ electionTimeout: [200, 200], stalls: [1, 30], seed: 7919 * seed }),
        [200, 200],
      );
      expect(outcome).toMatchObject({
        verdict: 'undecided',
        reason: expect.stringContaining('noise'),
      });
    },
  );

  it('skips cases whose required option is missing', async () => {
    const start = simulatedNodes({ rules: MEMORY_ONLY_RULES });
    const results = await check(start, { canSubmit: false, isDurable: false });
    expect(namesOf(results, 'passed')).toEqual(
      CASES.filter((one) => !one.options).map(({ name }) => name),
    );
    expect(results.find(({ name }) => name === 'saves-command')).toMatchObject({
      verdict: 'undecided',
      reason: 'Needs --submit and --durable.',
    });
  });

  it('checks the votes of a node without AppendEntries, and reports no failure', async () => {
    const startWhole = simulatedNodes();
    const results = await check(async (servers, onCall) => {
      const node = await startWhole(servers, (call) => {
        if (call.path === '/request_vote') onCall(call);
      });
      node.appendEntries = () =>
        Promise.reject(new NoReplyError('no-route', 'It replied with 404.'));
      return node;
    });
    expect(
      results.filter(({ stage, verdict }) => stage === 'votes' && verdict !== 'passed'),
    ).toEqual([]);
    expect(namesOf(results, 'broken')).toEqual([]);
    expect(results.find(({ name }) => name === 'wins-election')).toMatchObject({
      reason: 'Needs “Accepts a new leader’s heartbeat” to pass first.',
    });
  });

  it('checks the replies of a node that sends no requests yet', async () => {
    const startWhole = simulatedNodes({
      rules: withBug(FIGURE_2_RULES, 'votes-for-anyone'),
      electionTimeout: [1e6, 2e6],
    });
    const results = await check(startWhole);
    expect(namesOf(results, 'broken')).toEqual(['one-vote']);
    expect(namesOf(results, 'passed')).toEqual(expect.arrayContaining(['grants-vote', 'gap']));
  });

  it.each([
    ['goes silent after winning', '/append_entries'],
    ['ignores its votes', '/request_vote'],
  ] as const)('reports a node that %s', async (_, path) => {
    const startWhole = simulatedNodes();
    const results = await checkOnly(['wins-election'], (servers, onCall) =>
      startWhole(servers, (call) => {
        if (call.path !== path) return onCall(call);
        if (call.path === '/request_vote') onCall({ ...call, reply: () => true });
      }),
    );
    expect(namesOf(results, 'broken')).toContain('wins-election');
  });

  it.each(['S2', 'S3'])('reports a leader that never sends to %s', async (forgotten) => {
    const startWhole = simulatedNodes();
    const results = await check((servers, onCall) => {
      let calls = 0;
      return startWhole(servers, (call) => {
        if (++calls > 5000) throw new Error('The case does not end.');
        if (call.path === '/request_vote' || call.to !== forgotten) onCall(call);
      });
    });
    expect(namesOf(results, 'broken')).toEqual(['heartbeats']);
  });

  it.each(['leads-again', 'learns-commit'])(
    'reports a leader whose heartbeats stop only in the situation of %s',
    async (name) => {
      const startWhole = simulatedNodes();
      const results = await check((servers, onCall) => {
        const electedAt = new Map<number, number>();
        return startWhole(servers, (call) => {
          if (call.path === '/request_vote') return onCall(call);
          const { term, leaderCommit, prevLogTerm, entries } = call.request;
          if (!electedAt.has(term)) electedAt.set(term, call.at);
          const isIdle =
            entries.length === 0 && prevLogTerm < term && call.at > electedAt.get(term)! + 50;
          const stops = name === 'leads-again' ? electedAt.size > 1 : leaderCommit > 0;
          if (!isIdle || !stops) onCall(call);
        });
      });
      expect(results.filter(({ verdict }) => verdict === 'broken')).toMatchObject([
        { name, observed: expect.stringContaining('stopped sending heartbeats') },
      ]);
    },
  );

  it('reports a leader that steps down on a reply and never times out again', async () => {
    const startWhole = simulatedNodes();
    const results = await check((servers, onCall) => {
      let isDeposed = false;
      return startWhole(servers, (call) => {
        if (isDeposed) return;
        if (call.path === '/request_vote') return onCall(call);
        const reply: typeof call.reply = (body) => {
          isDeposed ||= body.term > call.request.term;
          return call.reply(body);
        };
        onCall({ ...call, reply });
      });
    });
    expect(results.filter(({ verdict }) => verdict === 'broken')).toMatchObject([
      { name: 'steps-down', observed: expect.stringContaining('started no election') },
    ]);
  });

  it('includes a node’s output only in cases where it sends nothing', async () => {
    const startWhole = simulatedNodes({
      rules: withBug(FIGURE_2_RULES, 'votes-for-anyone'),
      electionTimeout: [1e6, 2e6],
    });
    const results = await check(async (servers, onCall) => {
      const node = await startWhole(servers, onCall);
      node.withOutput = (sentence) => `${sentence}\nTraceback`;
      return node;
    });
    const withOutput = results.filter((result) => JSON.stringify(result).includes('Traceback'));
    expect(withOutput.map(({ name }) => name)).toEqual(['starts-elections']);
  });

  it('reports on the first attempt that a slow node blocks on a peer', async () => {
    const startWhole = simulatedNodes({ electionTimeout: [4000, 8000] });
    let attempts = 0;
    const start: StartNode = (servers, onCall) => {
      attempts++;
      let isWaiting = false;
      return startWhole(servers, (call) => {
        if (isWaiting) return;
        isWaiting = true;
        const reply = (body: never) => ((isWaiting = false), call.reply(body));
        onCall({ ...call, reply, drop: () => void (isWaiting = false) });
      });
    };
    expect(await decide('late-vote', start, [4000, 8000])).toMatchObject({
      reason: expect.stringContaining('seems to wait for a peer'),
    });
    expect(attempts).toBe(1);
  });

  describe('when the checker stalls', () => {
    it('does not take an election for proof that refusals leave the timer alone', async () => {
      const start = simulatedNodes({ rules: withBug(FIGURE_2_RULES, 'refusals-restart-timer') });
      const outcome = await decide('refusal-keeps-timer', stalling(start, 2, false), [150, 300]);
      expect(outcome.verdict).toBe('broken');
    });

    it('passes no case on an attempt with a stall', async () => {
      expect(await decideOneVote(stalling(simulatedNodes(), Infinity, true))).toEqual({
        verdict: 'undecided',
        reason: checkTexts.stalled,
        isDueToStall: true,
      });
      expect(await decideOneVote(stalling(simulatedNodes(), 2, true))).toEqual({
        verdict: 'passed',
      });
    });

    it('goes on to the cases that need a stalled one', async () => {
      const start = simulatedNodes({ rules: withBug(FIGURE_2_RULES, 'tail-kept') });
      expect(
        namesOf(
          await checkOnly(
            ['accepts-heartbeat', 'stores-entries', 'conflict'],
            stalling(start, Infinity, true),
          ),
          'broken',
        ),
      ).toEqual(['conflict']);
    });

    it('blames the machine, and not the node, if it could check no reply', async () => {
      const ofReplies = CASES.filter((one) => one.needsOnlyReplies).map(({ name }) => name);
      const results = await checkOnly(ofReplies, stalling(simulatedNodes(), Infinity, true));
      expect(whyCheckIsInconclusive(results, { isStrict: false })).toContain(
        'machine was too busy',
      );
    });

    it('still reports a wrong message', async () => {
      const start = simulatedNodes({ rules: withBug(FIGURE_2_RULES, 'votes-for-anyone') });
      expect((await decideOneVote(stalling(start, Infinity, true))).verdict).toBe('broken');
    });
  });

  it('abandons a case after two long inconclusive attempts', async () => {
    const startWhole = simulatedNodes({ electionTimeout: [3000, 4000], rpcTimeout: 500 });
    let attempts = 0;
    const outcome = await decide(
      'late-vote',
      (servers, onCall) => (attempts++, startWhole(servers, onCall)),
      [3000, 4000],
    );
    expect(outcome).toEqual({
      verdict: 'undecided',
      reason: expect.stringContaining('hangs up'),
      isLeftOut: true,
    });
    expect(attempts).toBe(2);
  });

  it('does not blame the --submit route if a leader waits for its followers’ replies', async () => {
    const startWhole = simulatedNodes();
    const start: StartNode = (servers, onCall) =>
      startWhole(servers, (call) => {
        if (call.path === '/request_vote' || call.request.entries.length === 0) onCall(call);
      });
    expect(await decide('match-index', start, [150, 300])).toMatchObject({
      reason: expect.stringContaining('A leader may wait'),
    });
    expect(await decide('commits', start, [150, 300])).toMatchObject({
      reason: expect.stringContaining('--submit route'),
    });
  });

  it('does not blame the --submit route if a leader steps down before the command', async () => {
    const startWhole = simulatedNodes({ capabilities: ['check-quorum'] });
    const start: StartNode = async (servers, onCall) =>
      Object.assign(await startWhole(servers, onCall), { submit: () => {} });
    expect(await decide('minority-commit', start, [150, 300])).toMatchObject({
      reason: expect.stringContaining('stopped leading'),
    });
  });

  it('does not pass a node that rejects the late request', async () => {
    const startWhole = simulatedNodes();
    const results = await checkOnly(['late-request'], async (servers, onCall) => {
      const node = await startWhole(servers, onCall);
      const appendEntries = node.appendEntries.bind(node);
      let hasEntries = false;
      node.appendEntries = (request) => {
        const { term, prevLogIndex, entries } = request;
        if (hasEntries && prevLogIndex === 0 && entries.length > 0)
          return Promise.resolve({ term, success: false });
        hasEntries ||= entries.length > 0;
        return appendEntries(request);
      };
      return node;
    });
    expect(namesOf(results, 'undecided')).toContain('late-request');
  });

  it('does not fail a node whose votes arrive in time only in its tenth election', async () => {
    const startWhole = simulatedNodes({ electionTimeout: [300, 400] });
    const results = await checkOnly(['wins-election'], (servers, onCall) =>
      startWhole(servers, (call) => {
        const isLate = call.path === '/request_vote' && call.request.term < 10;
        onCall(isLate ? { ...call, reply: () => true } : call);
      }),
    );
    expect(namesOf(results, 'passed')).toContain('wins-election');
  });

  it('respects the concurrency limit, and stops every node before reporting a failed start', async () => {
    const startNode = simulatedNodes();
    let [started, running, most] = [0, 0, 0];
    const start: StartNode = async (servers, onCall) => {
      if (++started === 10) throw new Error('no port');
      most = Math.max(most, ++running);
      const node = await startNode(servers, onCall);
      node.stop = () => {
        running--;
        return Promise.resolve();
      };
      return node;
    };
    await expect(check(start, { concurrency: 3 })).rejects.toThrow('no port');
    expect({ running, most }).toEqual({ running: 0, most: 3 });
  });
});

describe('the list of cases', () => {
  it('is in the order of the stages', () => {
    const stages = CASES.map(({ stage }) => TEST_CASE_GROUPS.indexOf(stage));
    expect(stages).toEqual(stages.toSorted((a, b) => a - b));
  });

  it('lists each case after its prerequisites', () => {
    CASES.forEach(({ needs = [] }, i) => {
      expect(CASES.slice(0, i).map(({ name }) => name)).toEqual(expect.arrayContaining([...needs]));
    });
  });
});
