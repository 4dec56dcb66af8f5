// @module-tag slow
import { readFileSync } from 'node:fs';
import { range } from 'd3';
import { expect, it } from 'vitest';
import { formatFactHeadline } from '../../../src/app/ui/fact-headline.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { prepareTraceReplay } from '../../../src/external/trace-replay/moment-builder.js';
import { verdictsOf } from '../../../src/i18n/describe/verdicts.js';
import { enHeadlines } from '../../../src/i18n/en/headlines.js';
import { enVerdicts } from '../../../src/i18n/en/verdicts.js';
import { formatPhrases } from '../../../src/i18n/phrases.js';
import { highlightOf } from '../../../src/teaching/annotations/highlight.js';
import { annotateEvent } from '../../../src/teaching/annotations/annotate-event.js';
import { scenarioAt } from '../../support/opened-scenario.js';
import { formatOwnTrace, parseTraceTexts } from '../../support/traces.js';

function momentsOfRecording(text: string) {
  const replay = runGeneratorToEnd(prepareTraceReplay(parseTraceTexts(text).recordings[0]!));
  const moments = [replay.first];
  for (const moment of moments) moments.push(...[replay.after(moment) ?? []].flat());
  return moments;
}

function verdictsOfRecording(text: string): readonly string[] {
  const moments = momentsOfRecording(text);
  return moments.slice(1).flatMap((moment, i) => {
    const event = annotateEvent(moments[i]!.world, moment);
    return (event ? verdictsOf(highlightOf(event, [], moment.world)) : []).map(
      ({ phrase, compared }) => formatPhrases(enVerdicts, compared ? [phrase, compared] : [phrase]),
    );
  });
}

function figure8(): string {
  const raftarium = scenarioAt('figure-8', 800);
  const events = range(raftarium.playhead().moment.world.events + 1);
  return formatOwnTrace(events.map((i) => raftarium.run().at(raftarium.branch().id, i).world));
}

function withGap(text: string): string {
  const lines = text.split('\n');
  return lines.toSpliced(1, Math.floor(0.4 * lines.length)).join('\n');
}

const withoutLogs = (text: string): string =>
  text.replaceAll(/^.+$/gm, (line) =>
    JSON.stringify(JSON.parse(line), (key, value: unknown) => (key === 'log' ? undefined : value)),
  );

it.each([
  ['early entries', () => withGap(figure8())],
  ['logs', () => withoutLogs(figure8())],
  ['early terms', () => withGap(readFileSync('tests/external/judge/samples/right.ndjson', 'utf8'))],
])('The verdicts of a recording without %s name no unknown term', (_, recording) => {
  const verdicts = verdictsOfRecording(recording());
  expect(verdicts.length).toBeGreaterThan(0);
  expect(verdicts.filter((verdict) => /term 0|-1/.test(verdict))).toEqual([]);
});

it.each([
  ['Figure 8', figure8],
  [
    'a follower that always truncates',
    () => readFileSync('tests/external/judge/samples/always-truncates.ndjson', 'utf8'),
  ],
])('The headlines of %s describe no entry that its recording lacks', (_, recording) => {
  const whole = recording();
  const lines = whole.trim().split('\n');
  const lateStarts = range(1, lines.length - 10, 3).map((start) => lines.slice(start).join('\n'));
  const headlines = [withoutLogs(whole), ...lateStarts]
    .flatMap(momentsOfRecording)
    .flatMap((moment) =>
      moment.world.event.facts.map((fact) => formatFactHeadline(enHeadlines, fact, moment)),
    )
    .map(({ title, why = '' }) => `${title} ${why}`);
  expect(headlines.some((headline) => / stores /.test(headline))).toBe(true);
  // An unknown entry has term -1 and no command. Neither run has a real no-op.
  expect([...new Set(headlines)].filter((headline) => /term -1|no-op/.test(headline))).toEqual([]);
});
