/*
 * Tests a user's Raft node from the outside. Each test case starts a fresh node as S1, and plays its peers with correct
 * simulated servers. The first case runs alone and measures the node's election timeouts. The others run concurrently,
 * each after its prerequisites, and are skipped if one of those fails. `TestCaseRunner` retries cases that a slow machine
 * could have disturbed. Each case ends as passed, broken or undecided.
 */
import { TestCaseRunner } from './case-decider.js';
import type { CaseOutcome, CaseResult, CheckOptions } from './case-result.js';
import { CASES } from './cases.js';
import type { Case } from './cases/case.js';
import { STARTS_ELECTION_CASE } from './cases/first-case.js';
import type { StartNode } from './node-under-test.js';

interface Decision {
  readonly outcome: CaseOutcome;
  /**
   * The title of the case that must be fixed before any case that depends on this one can run. It is null if nothing
   * blocks them.
   */
  readonly obstacle: string | null;
}

/**
 * Runs the test cases and returns their results. If a node cannot be started, rejects with that error once all other
 * nodes have stopped.
 */
export async function checkNode(start: StartNode, options: CheckOptions): Promise<CaseResult[]> {
  const decisions = new Map<string, Promise<Decision>>();
  const cases = CASES.filter(({ name }) => options.only?.includes(name) ?? true);
  const remaining = new AbortController();
  const decider = new TestCaseRunner(async (servers, onCall) => {
    remaining.signal.throwIfAborted();
    return start(servers, onCall);
  }, options.concurrency);

  async function decide(testCase: Case): Promise<Decision> {
    const { title, needs = [] } = testCase;
    const given = { '--submit': options.canSubmit, '--durable': options.isDurable };
    const missing = testCase.options?.filter((option) => !given[option]) ?? [];
    if (missing.length > 0) {
      const reason = `Needs ${missing.join(' and ')}.`;
      return { outcome: { verdict: 'undecided', reason, isLeftOut: true }, obstacle: null };
    }
    // The first case runs alone.
    if (testCase !== STARTS_ELECTION_CASE) await decisions.get(STARTS_ELECTION_CASE.name);
    const needsElections = testCase !== STARTS_ELECTION_CASE && !testCase.needsOnlyReplies;
    for (const needed of needsElections ? [STARTS_ELECTION_CASE.name, ...needs] : needs) {
      const obstacle = (await decisions.get(needed))?.obstacle;
      if (!obstacle) continue;
      const reason = `Needs “${obstacle}” to pass first.`;
      return { outcome: { verdict: 'undecided', reason }, obstacle };
    }
    const outcome = await decider.decide(testCase);
    await options.agreeOnLanguage?.();
    return { outcome, obstacle: isObstacle(testCase, outcome) ? title : null };
  }

  for (const testCase of cases) decisions.set(testCase.name, decide(testCase));
  const allStopped = Promise.allSettled(decisions.values());
  const results: CaseResult[] = [];
  try {
    for (const { name, stage, title, rule } of cases) {
      const { outcome } = (await decisions.get(name)) as Decision;
      const result = { name, stage, title, rule, ...outcome };
      results.push(result);
      options.onResult?.(result);
      if (options.failsFast && result.verdict === 'broken') break;
    }
  } finally {
    remaining.abort();
    await allStopped;
  }
  return results;
}

function isObstacle({ mustPass }: Case, outcome: CaseOutcome): boolean {
  if (outcome.verdict === 'undecided') return mustPass === true && !outcome.isDueToStall;
  return outcome.verdict === 'broken' && !outcome.blocksNothing;
}
