import { expect, it } from 'vitest';
import { factTitle } from '../../../src/i18n/describe/fact-titles.js';
import { listFactReasons } from '../../../src/teaching/headline/reasons/fact-reasons.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { RecordedRun } from '../../../src/external/trace-replay/recorded-run.js';
import { prepareTraceReplay } from '../../../src/external/trace-replay/moment-builder.js';
import { BUILT_IN_TRACE_LOADERS } from '../../../src/teaching/scenarios/built-in-trace-loaders.js';
import { findLeader, type World } from '../../../src/core/simulation/world.js';
import { findClusterResult } from '../../../src/teaching/episodes/cluster-result.js';
import { claimHolds } from '../../../src/teaching/scenarios/claim.js';
import { expectationDeadline } from '../../../src/teaching/scenarios/expectation.js';
import { RECORDING_STOPS } from '../../../src/teaching/scenarios/recording-stops.js';
import { expectationsOfStops } from '../../../src/teaching/scenarios/scenario-stops.js';
import { findUntrueSentencesIn } from '../../node/etcd/untrue-sentences.js';
import { judgeTexts, parseTraceTexts, replayTraceWorlds } from '../../support/traces.js';

it(
  'The recorded etcd loses its leader and elects another, without findings',
  { tags: 'slow' },
  async () => {
    const { text } = (await BUILT_IN_TRACE_LOADERS['real-etcd']()).default;
    expect(judgeTexts(text).findings).toEqual([]);
    const facts = replayTraceWorlds(text).flatMap(({ event }) => event.facts);
    expect(facts.filter((fact) => 'despite' in fact)).toEqual([]);
    const story = facts.flatMap((fact) =>
      fact.kind === 'became-leader' || fact.kind === 'killed' ? fact.node : [],
    );
    const [first] = story;
    expect(story.map((node) => node === first)).toEqual([true, true, false]);
    const after = facts.slice(facts.findIndex(({ kind }) => kind === 'killed'));
    const steps = after.filter(({ kind }) => /^(pre-vote|election)-started$/.test(kind));
    expect(steps.at(0)?.kind).toBe('pre-vote-started');
  },
);

it('The caption for a recorded etcd heartbeat does not claim that logs were compared', async () => {
  const beats = (await recordedWorlds())
    .flatMap(({ event }) => event.facts)
    .flatMap((fact) => (fact.kind === 'append-accepted' && fact.entries === 0 ? fact : []));
  expect(listFactReasons(beats.at(-1)!).filter(Boolean)).toEqual([]);
});

/**
 * Sentences whose claims cannot be checked here. The recording has no timers and no nextIndex, and its replay rebuilds a
 * node in each step and joins a request with its reply.
 */
const UNCHECKABLE =
  /^\d+ of \d+ [^,]*(timer|nextIndex|no.longer.ask|reply-too-late|keep term|accepts-heartbeat|append-entries: return)/;

it('Every checkable sentence about the etcd recording is true', { tags: 'slow' }, async () => {
  const context = { heartbeats: new WeakSet(), stalls: [] };
  const { said, untrue } = findUntrueSentencesIn(await recordedWorlds(), context);
  expect(untrue.filter((line) => !UNCHECKABLE.test(line))).toEqual([]);
  expect(said).toBeGreaterThan(1000);
});

it('The headlines of a recorded crash and restart claim only what the recording shows', async () => {
  const keys = (await recordedWorlds())
    .flatMap(({ event }) => event.facts)
    .filter(({ kind }) => kind === 'killed' || kind === 'restarted')
    .map((fact) => [
      factTitle(fact).text,
      ...listFactReasons(fact).flatMap((one) => (one ? one.kind : [])),
    ]);
  expect(keys).toEqual([['crashes'], ['is-restarted', 'saves-commit-index']]);
});

it('The simulation elects a new leader when the user crashes the recorded one', async () => {
  const run = await recordedRun();
  let moment = run.at(0, 0);
  while (moment.world.time < 11_000) moment = run.next(0, moment);
  const command = { do: 'kill', node: 'S1' } as const;
  const { id, tip } = run.addAction(0, moment, { at: Math.ceil(moment.world.time), command });
  for (moment = tip; moment.world.time < 60_000;) moment = run.next(id, moment);
  expect(findLeader(moment.world)?.id).toMatch(/S[23]/);
});

it.each([4500, 5000, 11_000, 14_000])(
  'An action at %i ms keeps its time, also when it is replayed',
  { tags: 'slow' },
  async (at) => {
    const run = await recordedRun();
    const command = { do: 'kill', node: 'S2' } as const;
    const { id, tip } = run.addAction(0, run.atTime(0, at), { at, command });
    expect(tip.world.time).toBe(at);
    run.next(id, tip);
    expect(run.next(id, run.at(id, tip.world.events - 1)).world).toEqual(tip.world);
    expect(run.at(id, tip.world.events).world).toEqual(tip.world);
  },
);

it('A recording states no outcomes, because it does not show which links work', async () => {
  const run = await recordedRun();
  const { events } = run.atTime(0, run.endTimeOf(0)).world;
  let moment = run.at(0, 0);
  const outcomes = Array.from({ length: events }, () =>
    findClusterResult((moment = run.next(0, moment))),
  );
  expect(new Set(outcomes)).toEqual(new Set([null]));
});

it('The claims at the recording’s stops hold', { tags: 'slow' }, async () => {
  const run = await recordedRun();
  const story = RECORDING_STOPS['real-etcd'];
  const claims = expectationsOfStops(story);
  expect(claims.length).toBeGreaterThan(story.stops.length);
  expect(run.atTime(0, story.from).world.events).toBe(1);
  expect(
    claims.filter((claim) => !claimHolds(claim, run.atTime(0, expectationDeadline(claim)), 0)),
  ).toEqual([]);
});

async function recordedRun(): Promise<RecordedRun> {
  const { text } = (await BUILT_IN_TRACE_LOADERS['real-etcd']()).default;
  const trace = parseTraceTexts(text);
  const recording = trace.recordings[0]!;
  const report = { files: [], names: new Map(), trace, verdict: judgeTexts(text) };
  return new RecordedRun(report, recording, runGeneratorToEnd(prepareTraceReplay(recording)));
}

async function recordedWorlds(): Promise<readonly World[]> {
  const run = await recordedRun();
  const moments = [run.at(0, 0)];
  for (const moment of moments) {
    const next = run.next(0, moment);
    if (next !== moment) moments.push(next);
  }
  return moments.map(({ world }) => world);
}
