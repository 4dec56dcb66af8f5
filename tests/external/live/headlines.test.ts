import { describe, expect, it } from 'vitest';
import { headlineForMoment } from '../../../src/app/diagrams/headline/headline-content.js';
import { formatFactHeadline } from '../../../src/app/ui/fact-headline.js';
import { findLeader } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import { zh } from '../../../src/i18n/zh/words.js';
import { classifySituation } from '../../../src/teaching/explain/situations/classify-cluster-situation.js';
import { tallyPendingEntry } from '../../../src/teaching/explain/voter-tallies.js';
import { arrivalsWhenAttachedLate } from '../../support/late-attach.js';
import { liveFactsOfKind, liveMoments, playLiveRun } from '../../support/live-runs.js';
import { SimulatedProcesses, type EventArrival } from '../../support/simulated-processes.js';
import { factPattern, situationPattern } from '../../support/words.js';

/** A healthy cluster that commits one write at 1,000 ms. */
function simulateWrite() {
  const { arrivals, world } = new SimulatedProcesses({ seed: 1 })
    .advanceBy(1000)
    .apply({ do: 'request', to: 'leader', command: 'SET x = 1' })
    .advanceBy(300);
  const leader = findLeader(world)?.id ?? '';
  const followers = world.servers.map(({ id }) => id).filter((id) => id !== leader);
  return { arrivals, leader, followers };
}

describe('A healthy cluster with servers that only the page cannot reach', () => {
  const { arrivals, leader, followers } = simulateWrite();
  const playWithout = (nodes: readonly string[], from: number) => {
    const absences = nodes.map((node) => ({ node, from, until: Infinity }));
    return playLiveRun(arrivalsWhenAttachedLate(arrivals, 0, absences));
  };

  it.each([0, 800])(
    'is not reported as lacking a majority if both followers become unreachable at %i ms',
    (from) => {
      const run = playWithout(followers, from);
      const kinds = liveMoments(run).map(({ world }) => classifySituation(world).kind);
      expect(kinds).not.toContain('no-majority');
      const { title, why } = headlineForMoment(run.tip, en, []);
      expect(title).toMatch(situationPattern('is-leading', { leader }));
      expect(why).toMatch(situationPattern('state-unknown'));
      expect(headlineForMoment(run.tip, zh, []).why).toContain(followers[0]);
    },
  );

  it('is not reported as leaderless if the leader becomes unreachable', () => {
    const { world } = playWithout([leader], 800).tip;
    expect(classifySituation(world)).toMatchObject({ kind: 'unseen-leader', leader });
  });

  it('is described as usual if the page sees a majority', () => {
    const { world } = playWithout(followers.slice(1), 0).tip;
    expect(classifySituation(world)).toMatchObject({ kind: 'steady', leader });
  });

  it('has no voters reported as down', () => {
    const { world } = playWithout(followers, 0).tip;
    expect(tallyPendingEntry(world, findLeader(world)!.node, 2).down).toEqual([]);
  });
});

/** Replaces the successful reply to the client. */
function replyHeadline(status: number, error: string, { facts } = en) {
  const arrivals = simulateWrite().arrivals.map((arrival): EventArrival => {
    if (arrival.heard.kind !== 'step') return arrival;
    const { step } = arrival.heard;
    const answers = step.answers.map((answer) =>
      'index' in answer.body ? { ...answer, status, body: { error } } : answer,
    );
    return { ...arrival, heard: { kind: 'step', step: { ...step, answers } } };
  });
  const run = playLiveRun(arrivals);
  return formatFactHeadline(facts, liveFactsOfKind(run, 'client-answered')[0]!, run.tip);
}

describe('The headline for an error from a real server', () => {
  it.each([400, 409])('says only that the command was rejected after a %i', (status) => {
    const error = 'etcdserver: user name is empty';
    expect(replyHeadline(status, error)).toEqual({
      title: expect.stringMatching(factPattern('answers-rejected')) as string,
    });
    expect(replyHeadline(status, error, zh).title).toContain('命令被拒绝');
  });

  it('says that the command may still happen after a 503 for an unknown reason', () => {
    const { why } = replyHeadline(503, 'busy');
    expect(why).toMatch(factPattern('client-cannot-know'));
  });
});
