import { describe, expect, it } from 'vitest';
import { createRaftarium } from '../../../src/app/store/store.js';
import { verdictsOf } from '../../../src/i18n/describe/verdicts.js';
import {
  SCENARIOS_BY_TOPIC,
  type ScenarioName,
} from '../../../src/teaching/scenarios/scenario-names.js';
import {
  highlightOfEventAt,
  type RecentEvents,
} from '../../../src/teaching/annotations/highlight.js';
import { scenarioAt } from '../../support/opened-scenario.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

const highlightAt = (name: ScenarioName, time: number) =>
  scenarioAt(name, time).store.getState().highlight;
const annotationsAt = (name: ScenarioName, time: number) =>
  highlightAt(name, time)?.events.flatMap(({ annotations }) => annotations) ?? [];

const struckOutEntriesAt = (time: number) =>
  scenarioAt('conflicting-tail', time).store.getState().struckOutEntries;

describe('An event’s annotations', () => {
  it.each([
    ['a timeout', 'first-election', 168, { kind: 'ring', node: 'S3' }],
    [
      'a winning tally',
      'first-election',
      203,
      { kind: 'tally', granted: ['S3', 'S1'], result: 'elected' },
    ],
    ['the votes that arrived first', 'split-vote', 323, { granted: ['S4', 'S1', 'S3'] }],
    ['a split vote', 'split-vote', 146, { kind: 'tally', node: 'S2', result: 'split' }],
    [
      'a used vote',
      'split-vote',
      122,
      { kind: 'compare', node: 'S3', column: 'vote', passes: false },
    ],
    [
      'a shorter log',
      'stale-candidate',
      78,
      { kind: 'compare', column: 2, other: { node: 'S3', column: 0 }, passes: false },
    ],
    [
      'a newer last entry',
      'figure-8',
      623,
      { kind: 'compare', node: 'S4', column: 1, other: { node: 'S5', column: 2 }, passes: true },
    ],
    ['a deposed leader’s crown', 'minority-leader', 925, { kind: 'crown', node: 'S3' }],
    ['a higher term', 'minority-leader', 925, { kind: 'compare', node: 'S3', column: 'term' }],
    [
      'a failed check',
      'conflicting-tail',
      115,
      { kind: 'compare', node: 'S1', column: 2, passes: false },
    ],
    ['landing entries', 'catch-up', 1249, { kind: 'land', node: 'S2', from: 3, to: 6 }],
    [
      'only the copies that the leader knows of',
      'replication',
      332,
      { kind: 'count', counted: ['S3', 'S1'], isEnough: true },
    ],
    [
      'a majority that may not commit',
      'figure-8-saved',
      463,
      { kind: 'count', column: 2, isEnough: false },
    ],
    ['a learned commit', 'replication', 424, { kind: 'fill', node: 'S2', from: 1, to: 1 }],
    [
      'an overwrite',
      'figure-8',
      684,
      {
        kind: 'strike',
        node: 'S3',
        index: 2,
        entry: { command: 'SET x = 2', term: 2 },
        leader: 'S5',
      },
    ],
    [
      'a lowered nextIndex',
      'catch-up',
      1157,
      { kind: 'next-index', node: 'S2', before: 6, index: 5 },
    ],
    [
      'the replies that confirm a read',
      'with-read-index',
      641,
      { kind: 'count', node: 'S2', column: 'term' },
    ],
  ] as const)('show %s', (_, name, time, annotation) => {
    expect(annotationsAt(name, time)).toContainEqual(expect.objectContaining(annotation));
  });
});

describe('A highlight', () => {
  it('expires after 40 ms of simulated time', () => {
    expect(highlightAt('leader-crash', 499)?.latest.fact.kind).toBe('killed');
    expect(highlightAt('leader-crash', 500)).toBeNull();
  });

  it('merges equal annotations for one index, and counts copies from before the first event', () => {
    const highlight = highlightAt('figure-8', 684);
    expect(highlight?.highlightedServers).toEqual(['S2', 'S3']);
    expect(highlight && verdictsOf(highlight)[0]?.compared).toEqual({
      text: 'copies-left',
      values: { from: 2, had: 3, left: 1 },
    });
  });

  it('highlights no server if more than three act, and gives each rejecting server its own verdict', () => {
    const highlight = highlightAt('figure-7', 105);
    expect(highlight?.events).toHaveLength(6);
    expect(highlight?.highlightedServers).toEqual([]);
    expect(
      highlight && verdictsOf(highlight).filter(({ tone }) => tone === 'refusal'),
    ).toHaveLength(4);
  });

  it('has a red verdict when a bug caused the decision', () => {
    const highlight = highlightAt('figure-8-mistake', 463);
    expect(highlight && verdictsOf(highlight)[0]?.tone).toBe('bug');
  });

  it('keeps a struck-out entry visible until the next major event', () => {
    expect(struckOutEntriesAt(160)).toMatchObject([{ node: 'S1', index: 2 }]);
    expect(struckOutEntriesAt(300)).toEqual([]);
  });
});

it.each(Object.values(SCENARIOS_BY_TOPIC).flat())(
  'Every stop of %s highlights its target',
  { tags: 'slow' },
  (name) => {
    const raftarium = scenarioAt(name);
    const stops = raftarium.store.getState().runDescription?.outline?.stops.slice(1) ?? [];
    const unmarked = stops.filter((stop) => {
      raftarium.goToStop(stop);
      const { highlight } = raftarium.store.getState();
      const time =
        stop.about && 'event' in stop.about ? stop.about.event : highlight?.latest.after.time;
      return highlight === null || highlight.latest.after.time !== time;
    });
    expect(stops.length).toBeGreaterThan(0);
    expect(unmarked.map(({ at }) => at)).toEqual([]);
  },
);

it.each([
  'figure-8-mistake',
  'two-changes',
  'two-votes',
  'wiped-voter',
  'without-joint-consensus',
  'without-single-server',
] as const)(
  'The end of %s shows both conflicting actions of its violation',
  { tags: 'slow' },
  (name) => {
    const raftarium = scenarioAt(name);
    raftarium.goToStop(raftarium.store.getState().runDescription!.outline!.stops.at(-1)!);
    const { highlight, moment } = raftarium.store.getState();
    expect(verdictsOf(highlight!)).toMatchObject(
      moment.safety.violations.at(-1)!.nodes.map((node) => ({ node, tone: 'violation' })),
    );
  },
);

it('A stop that refers to a time without an event highlights nothing', () => {
  const { world } = scenarioAt('leader-crash', 470).playhead().moment;
  const recent = (highlightAt('leader-crash', 470)?.events ?? []) as RecentEvents;
  expect(highlightOfEventAt(recent, 460, world)?.latest.fact.kind).toBe('killed');
  expect(highlightOfEventAt(recent, 461, world)).toBeNull();
});

it('The copies of a committed entry are ticked, also when a late copy is confirmed', () => {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.seekBy(1000);
  page.store.setState({ chosenView: 'replication' });
  page.sendClientRequest('SET x = 1');
  const annotations = Array.from({ length: 4 }, () => {
    page.stepOver(1);
    return page.store.getState().highlight?.latest.annotations ?? [];
  }).flat();
  const counts = annotations.filter((annotation) => annotation.kind === 'count');
  expect(counts.map(({ counted, isEnough }) => [counted.length, isEnough])).toEqual([
    [2, true],
    [3, true],
  ]);
});
