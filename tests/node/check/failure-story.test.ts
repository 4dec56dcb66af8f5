import { describe, expect, it } from 'vitest';
import type { AppendEntries, RequestVote } from '../../../src/core/raft/messages.js';
import { TestCaseRunner } from '../../../src/node/check/case-decider.js';
import { CASES } from '../../../src/node/check/cases.js';
import type { Case } from '../../../src/node/check/cases/case.js';
import { buildFailedCaseScenario, simulateCase } from '../../../src/node/check/failure-story.js';
import type { StartNode } from '../../../src/node/check/node-under-test.js';
import { playScenario } from '../../../src/teaching/scenarios/play-scenario.js';
import {
  parseScenario,
  scenarioToJson,
} from '../../../src/teaching/scenarios/scenario-document.js';
import { simulatedNodes } from './simulated-node.js';

type Request = RequestVote | AppendEntries;

const storyOf = (testCase: Case, correct: string, observed = 'Your node did something else.') =>
  buildFailedCaseScenario({ ...testCase, verdict: 'broken', observed, correct, exchanges: [] });

/** Replaces terms by their rank, and leaves out repetitions: both depend on the node's timers. */
function normalize(requests: readonly Request[]): string[] {
  const texts = requests.map((request) => JSON.stringify(request));
  const term = /(?<=[tT]erm":| = )\d+/g;
  const terms = [...new Set(texts.join().match(term))].map(Number).toSorted((a, b) => a - b);
  return texts
    .map((text) => text.replaceAll(term, (found) => String(terms.indexOf(Number(found)))))
    .filter((text, i, all) => text !== all[i - 1]);
}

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

describe.each(CASES)('the failure scenario for $name', (testCase) => {
  it('is a run of correct servers that delivers the requests of the check', async () => {
    const story = await storyOf(testCase, 'No expectation says this.');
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
    expect(normalize([...delivered.values()])).toEqual(normalize(await requestsInCheck(testCase)));
  });

  it('is a valid scenario that ends at the expectation that failed', async () => {
    const { checkedAt } = await simulateCase(testCase);
    expect(checkedAt.size).toBeGreaterThan(0);
    for (const [correct, at] of checkedAt) {
      const story = await storyOf(testCase, correct, 'Your node crashed. '.repeat(20));
      expect(story.runDescription?.end).toMatchObject({
        at,
        why: expect.stringContaining(correct),
      });
      expect(parseScenario(scenarioToJson(story))).toMatchObject({ ok: true });
    }
  });
});

it('explains commitIndex before the end of the story about a follower’s commit', async () => {
  const testCase = CASES.find(({ name }) => name === 'follower-commit') as Case;
  const titles = (await storyOf(testCase, '')).runDescription?.stops?.map(({ title }) => title);
  expect(JSON.stringify(titles)).toMatch(
    /a heartbeat .* leaderCommit 2\.","S1 keeps commitIndex 0/,
  );
});
