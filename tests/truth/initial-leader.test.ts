import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { settingsLostOnContinue } from '../../src/app/features/explore/log-questions/continued-setup.js';
import { continueFromLogs } from '../../src/app/features/explore/log-questions/open-witness.js';
import { toRunDocument } from '../../src/app/store/runs/run-document.js';
import { withInitialLogs } from '../../src/app/store/state/setup-of.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { parseScenario } from '../../src/formats/run-file.js';
import { Run } from '../../src/core/history/run.js';
import {
  createWorld,
  findLeader,
  type Origin,
  type World,
} from '../../src/core/simulation/world.js';
import { decodeRunLink, encodeRunLink } from '../../src/formats/run-link.js';
import { isEntryCommitted } from '../../src/teaching/explain/entry-status.js';
import { answerLogQuestion } from '../../src/teaching/log-questions/solver/answer-log-question.js';
import { EXAMPLE_LOGS } from '../../src/teaching/log-questions/example-logs.js';
import type { LogQuestion, PossibleLogs } from '../../src/teaching/log-questions/log-question.js';
import { parseLogs } from '../../src/teaching/log-questions/reader/parse-logs.js';
import { continuedOrigin, logsFromDigits } from '../support/continued-logs.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { RARE_RUNS } from './rare-runs.js';

const FIGURE_7 = EXAMPLE_LOGS['figure-7'];

async function continued(question: LogQuestion, setup: Partial<Origin> = {}): Promise<Raftarium> {
  const page = createRaftarium({ seed: 1, ...setup }, returningVisitorPreferences);
  await continueFromLogs(page, question, answerLogQuestion(question) as PossibleLogs);
  return page;
}

const worldOf = (page: Raftarium): World => page.playhead().moment.world;
const logsOf = (page: Raftarium): string[] =>
  worldOf(page).servers.map(({ node }) =>
    node.log
      .slice(1)
      .map(({ term }) => term)
      .join(''),
  );

describe.each([
  { capabilities: [], nextIndexes: [11, 10, 9, 8, 7, 6, 5, 4] },
  { capabilities: ['fast-backup'], nextIndexes: [11, 7, 4] },
] as const)('With the capabilities $capabilities', ({ capabilities, nextIndexes }) => {
  it('the leader of Figure 7 overwrites the entries that it lacks', { tags: 'slow' }, async () => {
    const page = await continued(FIGURE_7, { capabilities });
    const seen = new Set<number | undefined>();
    for (; worldOf(page).time < 600; page.stepEvent())
      seen.add(findLeader(worldOf(page))?.node.leadership?.nextIndex['S7']);
    expect([...seen]).toEqual(nextIndexes);
    page.sendClientRequest('SET x = 1');
    page.seekBy(300);
    expect(new Set(logsOf(page))).toEqual(new Set(['11144556668']));
  });

  it('a leader commits the initial entries from its own term', async () => {
    const text =
      'S1 (leader, term 5): 1 1 2 4 4 5 5\nS2: 1 1 2 4 4 5\nS3: 1 1 2\nS4: 1 1 2 3 3 3\nS5: 1 1 2 4 4';
    const { question } = parseLogs(text) as { question: LogQuestion };
    const page = await continued(question, { capabilities });
    page.seekBy(600);
    expect(findLeader(worldOf(page))?.node).toMatchObject({
      id: 'S1',
      currentTerm: 5,
      commitIndex: 7,
    });
    expect(new Set(logsOf(page))).toEqual(new Set(['1124455']));
  });
});

describe('A run that starts with a leader', () => {
  it(
    'has the user’s initial state before any message, and keeps it in a link',
    { tags: 'slow' },
    async () => {
      const three = { minLength: 3, maxLength: 3 };
      const log = fc.constantFrom(...logsFromDigits('|1|11|12|122|13|113'));
      const questions = fc
        .record({
          logs: fc.array(log, three),
          currentTerms: fc.array(fc.integer({ min: 2, max: 4 }), three),
          leader: fc.nat(2),
          crashed: fc.subarray([1]),
        })
        .filter((question) => answerLogQuestion(question).possible);
      await fc.assert(
        fc.property(questions, async (question) => {
          const page = await continued(question, { settings: { heartbeatInterval: 70 } });
          const world = worldOf(page);
          expect(logsOf(page)).toEqual(question.logs.map((terms) => terms.join('')));
          expect(world.servers.map(({ node }) => node.currentTerm)).toEqual(question.currentTerms);
          expect(findLeader(world)?.id).toBe(
            question.crashed.includes(question.leader) ? undefined : `S${question.leader + 1}`,
          );
          expect(world).toMatchObject({ exchanges: [], settings: { heartbeatInterval: 70 } });
          const document = toRunDocument(page);
          const read = await decodeRunLink((await encodeRunLink(document))!);
          expect(read.ok && createWorld(read.value.run.origin)).toEqual(page.run().at(0, 0).world);
        }),
        { numRuns: 50 },
      );
    },
  );

  it('shows its election in the votes and the timeline', () => {
    const { votes, timeline } = new Run(continuedOrigin(FIGURE_7)).at(0, 0);
    expect(votes.last()?.ballots.map(({ voter }) => voter)).toEqual(['S1', 'S2', 'S3', 'S6', 'S7']);
    expect(timeline.termPeriods.last()).toEqual({ from: 0, event: 0, term: 8, leader: 'S1' });
  });

  it('reports a second leader of its term', () => {
    const page = createRaftarium(
      RARE_RUNS['initial leader whose voter forgets']!,
      returningVisitorPreferences,
    );
    page.seekBy(100);
    expect(page.playhead().moment.safety.violations).toMatchObject([
      { property: 'election-safety', nodes: ['S1', 'S3'] },
    ]);
  });

  it.each([
    [[2, 2, 2], true],
    [[3, 3, 2], null],
  ])(
    'with the terms %j, says %s to whether an earlier copy committed an entry',
    (currentTerms, expected) => {
      const origin = continuedOrigin({ logs: logsFromDigits('1|12|12'), currentTerms, leader: 2 });
      // Saved runs need not say what was committed before they began.
      const disks = origin.disks!.map(({ currentTerm, votedFor, log }) => ({
        currentTerm,
        votedFor,
        log,
      }));
      const start = new Run({ ...origin, disks }).at(0, 0);
      expect(isEntryCommitted(start, 2, findLeader(start.world)!.node.log.at(2))).toBe(expected);
    },
  );

  it('starts again with another setup of the same size', () => {
    const start = continuedOrigin(FIGURE_7);
    const setup = { seed: 1, nodes: 7, capabilities: ['fast-backup'] } as const;
    expect(withInitialLogs(setup, start)).toMatchObject({ ...start, ...setup });
    expect(withInitialLogs({ ...setup, nodes: 5 }, start)).toBeNull();
  });

  it('names the parts of the setup that it does not keep', async () => {
    const setup = {
      seed: 1,
      preset: 'memory-only',
      members: ['S1'],
      edits: { vote: 'true' },
    } as const;
    expect(settingsLostOnContinue(createWorld(setup))).toEqual([
      'memoryOnly',
      'spareServers',
      'bugs',
    ]);
    expect(settingsLostOnContinue(worldOf(await continued(FIGURE_7, setup)))).toEqual([]);
  });

  const voter = { currentTerm: 2, votedFor: 'S1', log: [1] };
  it.each([
    ['is unknown', 'S4', [voter, voter]],
    ['has no majority', 'S1', [voter]],
    ['is behind its voter', 'S1', [voter, { ...voter, log: [1, 1] }]],
    ['lacks an entry of its term', 'S1', [voter, voter, { log: [1, 2] }]],
  ])('is refused if the leader %s', (_, leader, disks) => {
    expect(parseScenario({ raftarium: 5, seed: 1, cluster: { leader, disks } })).toMatchObject({
      problems: [{ path: 'cluster.leader' }],
    });
  });
});
