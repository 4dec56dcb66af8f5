import { expect, it } from 'vitest';
import { replication } from '../../../src/i18n/describe/replication.js';
import { atOnce } from '../../../src/core/util/run-to-end.js';
import { RecordedRun } from '../../../src/external/trace-replay/recorded-run.js';
import { retell } from '../../../src/external/trace-replay/moment-builder.js';
import { recordings } from '../../../src/teaching/scenarios/recordings.js';
import { judged, readAll, retold } from '../../support/traces.js';

it('The recorded etcd loses its leader and elects another, without findings', async () => {
  const { text } = (await recordings['real-etcd']()).default;
  expect(judged(text).findings).toEqual([]);
  const facts = retold(text).flatMap(({ event }) => event.facts);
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
  const { text } = (await recordings['real-etcd']()).default;
  const trace = readAll(text);
  const recording = trace.recordings[0]!;
  const report = { files: [], names: new Map(), trace, verdict: judged(text) };
  const run = new RecordedRun(report, recording, atOnce(retell(recording)));
  const moments = [run.at(0, 0)];
  for (const moment of moments) {
    const next = run.next(0, moment);
    if (next !== moment) moments.push(next);
  }
  const beats = moments
    .flatMap(({ world }) => world.event.facts)
    .flatMap((fact) => (fact.kind === 'append-accepted' && fact.entries === 0 ? fact : []));
  expect(replication['append-accepted'](beats.at(-1)!)).toHaveLength(1);
});
