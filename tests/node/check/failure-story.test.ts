import { describe, expect, it } from 'vitest';
import { withBug } from '../../../src/core/edits/bugs.js';
import type { AppendEntries, RequestVote } from '../../../src/core/raft/messages.js';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import { TestCaseRunner } from '../../../src/node/check/case-decider.js';
import type { FailedCaseResult } from '../../../src/node/check/case-result.js';
import { CASES } from '../../../src/node/check/cases.js';
import { playsOf, type Case } from '../../../src/node/check/cases/case.js';
import { buildFailedCaseScenario, simulatePlay } from '../../../src/node/check/failure-story.js';
import type { StartNode } from '../../../src/node/check/node-under-test.js';
import { playScenario } from '../../../src/teaching/scenarios/play-scenario.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import { scenarioToJson } from '../../../src/teaching/scenarios/scenario-document.js';
import { simulatedNodes } from './simulated-node.js';

type Request = RequestVote | AppendEntries;

const storyOf = (
  testCase: Case,
  playIndex: number,
  correct: string,
  observed = 'Your node did something else.',
) =>
  buildFailedCaseScenario({
    ...testCase,
    verdict: 'broken',
    observed,
    correct,
    exchanges: [],
    playIndex,
  });

const PLAYS = CASES.flatMap((testCase) =>
  playsOf(testCase).map((play, i) => ({ ...testCase, play, i, testCase })),
);

/** Replaces terms by their rank, and leaves out repetitions: both depend on the node's timers. */
function normalize(requests: readonly Request[]): string[] {
  const texts = requests.map((request) => JSON.stringify(request));
  const term = /(?<=[tT]erm":)\d+/g;
  const terms = [...new Set(texts.join().match(term))].map(Number).toSorted((a, b) => a - b);
  return texts
    .map((text) => text.replaceAll(term, (found) => String(terms.indexOf(Number(found)))))
    .filter((text, i, all) => text !== all[i - 1]);
}

/** True for a request that a leader sends only after a rejection, or if it goes back further than our own leaders do. */
const repeatsEntries = (request: Request) =>
  'entries' in request && request.entries.some(({ term }) => term < request.term);

/** Scenarios leave out the requests with which the checker measures the machine. */
const looksLikePing = (request: Request, { servers }: Case) =>
  request.term === 1 && 'candidateId' in request && request.candidateId === `S${servers}`;

async function requestsInCheck(testCase: Case): Promise<Request[]> {
  const start = simulatedNodes();
  let requests: Request[] = [];
  const startRecorded: StartNode = async (servers, onCall) => {
    const node = await start(servers, onCall);
    const requestVote = node.requestVote.bind(node);
    const appendEntries = node.appendEntries.bind(node);
    requests = [];
    node.requestVote = (request) => (requests.push(request), requestVote(request));
    node.appendEntries = (request) => (requests.push(request), appendEntries(request));
    return node;
  };
  await new TestCaseRunner(startRecorded, 1, [150, 225, 300]).decide(testCase);
  return requests;
}

describe.each(PLAYS)(
  'the failure scenario for play $i of $name',
  { tags: 'slow' },
  ({ testCase, i, ...plan }) => {
    it('is a run of correct servers that delivers the requests of the check', async () => {
      const story = await storyOf(testCase, i, 'No expectation says this.');
      const inCheck = await requestsInCheck(plan);
      expect(story === null).toBe(
        testCase.name !== 'repairs-conflict' && inCheck.some(repeatsEntries),
      );
      if (story === null) return;
      expect(parseScenario(scenarioToJson(story))).toMatchObject({ ok: true });
      const delivered = new Map<number, Request>();
      const problems: unknown[] = [];
      playScenario(
        story,
        [],
        ({ world: { event, exchanges } }) => {
          problems.push(
            ...event.facts.filter(({ kind }) => ['command-refused', 'panicked'].includes(kind)),
          );
          for (const { id, to, path, request, reply } of exchanges)
            if (to === 'S1' && path !== '/request' && reply?.status === 200)
              delivered.set(id, request as Request);
        },
        story.runDescription?.end?.at,
      );
      expect(problems).toEqual([]);
      // This case asks in ever new terms for as long as the node's timeouts last.
      const count = testCase.name === 'vote-resets-timer' ? 10 : Infinity;
      const comparable = (requests: readonly Request[]) =>
        normalize(requests.filter((one) => !looksLikePing(one, testCase)).slice(0, count));
      expect(comparable([...delivered.values()])).toEqual(comparable(inCheck));
    });
  },
);

it.each(CASES)(
  'ends a valid scenario of $name at each expectation that can fail',
  { tags: 'slow' },
  async (testCase) => {
    // The plays of a case share most expectations, and each is tried once.
    const tried = new Set<string>();
    for (const [i, play] of playsOf(testCase).entries()) {
      const simulated = await simulatePlay(testCase.servers, play);
      if (simulated === null) continue;
      const ends = [...simulated.checkedAt, ['A message is wrong.', simulated.endsAt] as const];
      for (const [correct, at] of ends) {
        if (tried.has(correct)) continue;
        tried.add(correct);
        const story = (await storyOf(testCase, i, correct, 'Your node crashed. '.repeat(20)))!;
        expect(story.runDescription?.end).toMatchObject({
          at,
          why: expect.stringContaining(correct),
        });
        expect(parseScenario(scenarioToJson(story))).toMatchObject({ ok: true });
      }
    }
  },
);

it('ends the story of a wrong message with what a correct server says instead', async () => {
  const testCase = CASES.find(({ name }) => name === 'gap') as Case;
  const start = simulatedNodes({ rules: withBug(FIGURE_2_RULES, 'heartbeats-unchecked') });
  const outcome = await new TestCaseRunner(start, 1, [150, 300]).decide(testCase);
  const story = await buildFailedCaseScenario({ ...testCase, ...outcome } as FailedCaseResult);
  expect(story?.runDescription?.stops?.at(-1)?.title).toMatch(/^S1 rejects a heartbeat/);
  expect(story?.runDescription?.end?.title).toMatch(/^Your node accepted a heartbeat/);
});

it('explains commitIndex before the end of the story about a follower’s commit', async () => {
  const testCase = CASES.find(({ name }) => name === 'follower-commit') as Case;
  const titles = (await storyOf(testCase, 0, ''))?.runDescription?.stops?.map(({ title }) => title);
  expect(JSON.stringify(titles)).toMatch(
    /a heartbeat .* leaderCommit 2\.","S1 keeps commitIndex 0/,
  );
});
