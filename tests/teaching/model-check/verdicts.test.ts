// @module-tag slow
import { describe, expect, it } from 'vitest';
import { canReuseSearchFor } from '../../../src/app/features/explore/break-it/counterexample-controller.js';
import { type LineEdits } from '../../../src/core/edits/editable-lines.js';
import { createFirstMoment, nextMoment } from '../../../src/core/history/moment.js';
import {
  ETCD_CAPABILITIES,
  withRequiredCapabilities,
  type CapabilityName,
} from '../../../src/core/raft/capabilities.js';
import { nextEventAt, type Origin } from '../../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { formatFinding } from '../../../src/i18n/catalogs/counterexample-search.js';
import { enCounterexampleSearch } from '../../../src/i18n/en/counterexample-search.js';
import {
  confirmStall,
  findStallInMeasuredRuns,
} from '../../../src/teaching/model-check/confirm-stall.js';
import {
  defaultClusterSizesIncluding,
  searchForCounterexample,
  type ModelCheckResult,
} from '../../../src/teaching/model-check/find-counterexample.js';
import { listMeasuredRuns } from '../../../src/teaching/model-check/measure-edit-performance.js';
import { createModelCluster } from '../../../src/teaching/model-check/model-cluster.js';
import { answerOf, EXAM_EDITS } from './exam-edits.js';
import { REPORTED_EDITS } from './mechanical-edits.js';
import { capabilitiesNeededByEdits } from '../../../src/core/edits/edit-requirements.js';

/** Searches until the answer comes up, or to a depth. soak.ts runs the whole searches. */
function search(
  edits: LineEdits,
  answer: string,
  nodes: readonly number[],
  capabilities: readonly CapabilityName[] = [],
): ModelCheckResult {
  const work = searchForCounterexample({ edits, capabilities, nodes });
  for (;;) {
    const { done, value } = work.next();
    const isEnough =
      answer === 'nothing-found' ? value.searched.steps === 4 : answerOf(value) === answer;
    if (done === true || isEnough) return value;
  }
}

/** The kinds of facts from a time on, for as long as a stall lasts. */
function playFrom(origin: Origin, from: number, seconds: number) {
  const kinds = new Set<string>();
  let moment = createFirstMoment(origin);
  while (nextEventAt(moment.world) <= from + 1000 * seconds) {
    moment = nextMoment(moment);
    if (moment.world.time >= from) for (const { kind } of moment.world.event.facts) kinds.add(kind);
  }
  return { kinds, world: moment.world };
}

/** Checks everything that the page says about a stall against its run. */
function expectTrueStall(stall: ModelCheckResult['stall']): void {
  if (stall === null || !('crashed' in stall)) throw new Error('No majority is stuck.');
  const { origin, kind, majority, crashed, seconds, hasFaults } = stall;
  const from = hasFaults ? 0 : (origin.agenda?.at(-1)?.at ?? 0);
  const { kinds, world } = playFrom(origin, from, seconds);
  expect(world.servers.filter(({ status }) => status === 'up').map(({ id }) => id)).toEqual(
    majority,
  );
  expect(majority.length).toBeGreaterThan(crashed.length);
  expect(world.cuts).toEqual([]);
  expect(world.settings.loss > 0).toBe(hasFaults);
  expect(['killed', 'restarted', 'partitioned'].every((fault) => kinds.has(fault))).toBe(hasFaults);
  expect(kinds).not.toContain('committed');
  expect(kinds.has('became-leader')).toBe(kind === 'no-commit');
  expect(playFrom({ ...origin, edits: {} }, from, seconds).kinds).toContain('committed');
}

describe('The verdict on an edit', { timeout: 120_000 }, () => {
  it.each(EXAM_EDITS)('%j is %s', (edits, answer, size) => {
    const result = search(edits, answer, size === 3 ? [3] : defaultClusterSizesIncluding(size));
    expect(answerOf(result)).toBe(answer);
    if (result.stall !== null) expectTrueStall(result.stall);
    // Only broken safety is answered with "No".
    const [text = enCounterexampleSearch.survived] =
      formatFinding(result, enCounterexampleSearch) ?? [];
    expect(text.startsWith('No')).toBe(answer === 'unsafe');
  });

  it('is unsafe if the search finds a crash first and a violation of safety later', () => {
    const edits = { 'append-reply': 'success or requestTerm = currentTerm' };
    const verdicts = new Set<string>();
    for (const result of searchForCounterexample({ edits, capabilities: [], nodes: [3] })) {
      if (verdicts.add(answerOf(result)).has('unsafe')) break;
    }
    expect([...verdicts].slice(-2)).toEqual(['crash', 'unsafe']);
  });

  it('reports a crash at once, without waiting for the end of the random runs', () => {
    const edits = { 'log-matches': 'log[prevLogIndex].term = prevLogTerm' };
    expect(search(edits, 'crash', [3]).searched.randomRuns).toBe(0);
  });

  it('stays a crash after a whole search that finds no violation of safety', () => {
    const edits = { 'log-matches': 'log[prevLogIndex].term = prevLogTerm' };
    const question = { edits, capabilities: [], nodes: [3] };
    const result = runGeneratorToEnd(searchForCounterexample(question));
    expect(result).toMatchObject({ broken: { violation: 'panic' }, searched: { steps: 6 } });
    const last = { ...result, question, costs: null, state: 'done' } as const;
    expect(canReuseSearchFor(last, { ...question, nodes: [3, 7] })).toBe(false);
  });

  it('is a stall with capabilities, too', () => {
    const { stall } = search({ majority: 'n' }, 'no-leader', [3], ETCD_CAPABILITIES);
    expect(stall).toMatchObject({ crashed: [expect.anything()] });
    expectTrueStall(stall);
  });

  it('is not a stall if the original rules commit nothing either', () => {
    const cluster = createModelCluster(3, { majority: 'n' }, []);
    expect(runGeneratorToEnd(confirmStall(cluster, [], [0, 1]))).not.toBeNull();
    expect(runGeneratorToEnd(confirmStall(cluster, [], [0]))).toBeNull();
  });

  it.each(['10', '100 * random'])(
    'is a stall if the measured runs commit nothing with the timeout %s',
    (text) => {
      const { stall } = search({ 'election-timeout': text }, 'no-leader', [3]);
      expect(stall).toMatchObject({ hasFaults: false, crashed: [] });
      expectTrueStall(stall);
    },
  );

  it('is a stall with faults if only the measured runs commit nothing', () => {
    // Nine servers elect a leader unanimously only if no message is lost, because they never ask twice.
    const edits = {
      majority: 'n',
      'election-timeout': '15 * random',
      'heartbeat-interval': '60000',
    };
    const stall = runGeneratorToEnd(findStallInMeasuredRuns(listMeasuredRuns({ nodes: 9, edits })));
    expect(stall?.hasFaults).toBe(true);
    expectTrueStall(stall);
  });

  it.each(REPORTED_EDITS)('is unsafe for $line = $text', ({ line, text }) => {
    const edits = { [line]: text };
    const capabilities = withRequiredCapabilities(capabilitiesNeededByEdits(edits));
    expect(answerOf(search(edits, 'unsafe', [3, 4], capabilities))).toBe('unsafe');
  });

  it('is unsafe if learners count, which takes two of them', () => {
    expect(answerOf(search({ 'counts-learners': 'true' }, 'unsafe', [5], ['learners']))).toBe(
      'unsafe',
    );
  });

  it('is not a stall if elections are only slow', () => {
    expect(search({ 'election-timeout': '10 * random' }, 'nothing-found', [3]).stall).toBeNull();
  });

  it('is withdrawn when the screen shows a size that was not searched', () => {
    const question = {
      edits: { majority: '3' },
      capabilities: [],
      nodes: defaultClusterSizesIncluding(3),
    };
    const searched = { nodes: question.nodes, steps: 6, randomRuns: 0 };
    const last = {
      question,
      searched,
      broken: null,
      stall: null,
      costs: null,
      state: 'done',
    } as const;
    expect(canReuseSearchFor(last, { ...question, nodes: defaultClusterSizesIncluding(5) })).toBe(
      true,
    );
    expect(canReuseSearchFor(last, { ...question, nodes: defaultClusterSizesIncluding(7) })).toBe(
      false,
    );
  });
});
