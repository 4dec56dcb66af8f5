import { expect, it } from 'vitest';
import { replicationPhrases } from '../../../src/i18n/describe/replication.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { RecordedRun } from '../../../src/external/trace-replay/recorded-run.js';
import { prepareTraceReplay } from '../../../src/external/trace-replay/moment-builder.js';
import { BUILT_IN_TRACE_LOADERS } from '../../../src/teaching/scenarios/built-in-trace-loaders.js';
import type { World } from '../../../src/core/simulation/world.js';
import { factHeadlinePhrases } from '../../../src/i18n/format-headlines.js';
import { findUntrueSentencesIn } from '../../node/etcd/untrue-sentences.js';
import { judgeTexts, parseTraceTexts, replayTraceWorlds } from '../../support/traces.js';

it('The recorded etcd loses its leader and elects another, without findings', async () => {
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
});

it('The caption for a recorded etcd heartbeat does not claim that logs were compared', async () => {
  const beats = (await recordedWorlds()).flatMap(({ event }) => event.facts)
    .flatMap((fact) => (fact.kind === 'append-accepted' && fact.entries === 0 ? fact : []));
  expect(replicationPhrases['append-accepted'](beats.at(-1)!)).toHaveLength(1);
});

it('Every sentence about the recorded etcd is true of it', async () => {
  const context = { heartbeats: new WeakSet(), stalls: [] };
  const { said, untrue } = findUntrueSentencesIn(await recordedWorlds(), context);
  expect(untrue).toEqual([]);
  expect(said).toBeGreaterThan(1000);
});

it('The headlines of a recorded crash and restart claim only what the recording shows', async () => {
  const keys = (await recordedWorlds())
    .flatMap(({ event }) => event.facts)
    .filter(({ kind }) => kind === 'killed' || kind === 'restarted')
    .map((fact) => factHeadlinePhrases(fact).map(({ key }) => key));
  expect(keys).toEqual([['crashes'], ['is-restarted', 'starts-with', 'saves-commit-index']]);
});

/** The worlds that the page shows for the recording. */
async function recordedWorlds(): Promise<readonly World[]> {
  const { text } = (await BUILT_IN_TRACE_LOADERS['real-etcd']()).default;
  const trace = parseTraceTexts(text);
  const recording = trace.recordings[0]!;
  const report = { files: [], names: new Map(), trace, verdict: judgeTexts(text) };
  const run = new RecordedRun(report, recording, runGeneratorToEnd(prepareTraceReplay(recording)));
  const moments = [run.at(0, 0)];
  for (const moment of moments) {
    const next = run.next(0, moment);
    if (next !== moment) moments.push(next);
  }
  return moments.map(({ world }) => world);
}
