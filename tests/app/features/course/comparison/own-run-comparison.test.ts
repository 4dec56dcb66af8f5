import { expect, it } from 'vitest';
import { layOutActionMarks } from '../../../../../src/app/features/course/comparison/action-mark-layout.js';
import { layOutClientRequests } from '../../../../../src/app/features/course/comparison/client-request-layout.js';
import { isInFlight } from '../../../../../src/core/simulation/exchange.js';
import { enCapabilities } from '../../../../../src/i18n/en/capabilities.js';
import { layOutComparisonChart } from '../../../../../src/app/features/course/comparison/comparison-chart-layout.js';
import {
  comparisonStopHeadline,
  describeComparison,
} from '../../../../../src/app/features/course/comparison/comparison-text.js';
import { describeSetupChange } from '../../../../../src/app/features/course/comparison/describe-setup-change.js';
import { openCure } from '../../../../../src/app/features/course/comparison/open-cure.js';
import {
  loadPairedRuns,
  type PairedRuns,
} from '../../../../../src/app/features/course/comparison/paired-runs.js';
import {
  setupChangeOf,
  setupDraftOf,
} from '../../../../../src/app/features/controls/setup/setup-draft.js';
import { openClassItem } from '../../../../../src/app/features/presenting/class/open-class-item.js';
import { itemOfCurrentRun } from '../../../../../src/app/features/teacher-tools/class-editor/current-run-item.js';
import { openRunDocument, toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { ETCD_CAPABILITIES } from '../../../../../src/core/raft/capabilities.js';
import { createWorld, type SetupChange } from '../../../../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../../../../src/core/util/progress-generators.js';
import type { ClassItem } from '../../../../../src/formats/class-document.js';
import { decodeRunLink, encodeRunLink } from '../../../../../src/formats/run-link.js';
import { en } from '../../../../../src/i18n/en/words.js';
import { documentOf } from '../../../../compat/stored-samples.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

const PRE_VOTE = { capabilities: ['pre-vote'] } as const;

const newPage = (nodes = 3) => createRaftarium({ seed: 1, nodes }, returningVisitorPreferences);

/** A page on which the user has cut a link of the leader, S3, among five servers. */
function pageWithCutLink(): Raftarium {
  const page = newPage(5);
  page.seekBy(700);
  page.dispatch({ do: 'cut', from: 'S3', to: 'S2', both: true });
  page.seekBy(1300);
  return page;
}

function pairOf(page: Raftarium, change = page.store.getState().comparison!): PairedRuns {
  const own = { run: page.run(), branch: page.branch().id };
  return runGeneratorToEnd(loadPairedRuns(change, own, returningVisitorPreferences)) as PairedRuns;
}

const textOf = (page: Raftarium) => {
  const { headline, without, with: changed } = describeComparison(pairOf(page), en, 'en');
  return [
    headline.title,
    headline.why,
    without.title,
    without.figures,
    changed.title,
    changed.figures,
  ];
};

const CURED = [
  'With pre-vote, this run went better',
  'Writes were never blocked, instead of for 68 ms. There were no elections, instead of 4.',
  'Your run: S2 and S3 took turns as leader',
  'In 1,296 ms: 4 elections; writes blocked for 68 ms; nothing lost',
  'With pre-vote: S3 led throughout',
  'In 1,296 ms: no elections; writes never blocked; nothing lost',
];

it('A cure compares the user’s own run, which stays unchanged', async () => {
  const page = pageWithCutLink();
  const before = toRunDocument(page);
  await openCure(page, 'pre-vote');
  expect(textOf(page)).toEqual(CURED);
  page.exit();
  expect(toRunDocument(page)).toEqual(before);
});

it('A cure opens the prepared comparison or scenario if the run cannot show it', async () => {
  const page = newPage();
  page.dispatch({ do: 'time-out', node: 'S1' });
  page.dispatch({ do: 'drop', exchange: page.playhead().moment.world.exchanges[0]!.id });
  await openCure(page, 'pre-vote');
  expect(page.store.getState().comparison).toBe('pre-vote');
  await openCure(page, 'split-vote');
  expect(page.store.getState().runDescription?.name).toBe('split-vote');
});

it('A link and an item of a class open the same comparison', async () => {
  const page = pageWithCutLink();
  page.setComparison(PRE_VOTE);
  const [linked, presented] = [newPage(), newPage()];
  openRunDocument(
    linked,
    documentOf(await decodeRunLink((await encodeRunLink(toRunDocument(page)))!)),
  );
  const item = itemOfCurrentRun(page) as ClassItem;
  await openClassItem(presented, item, 1, () => {});
  expect([item.title, textOf(linked), textOf(presented)]).toEqual(['With pre-vote', CURED, CURED]);
});

it('Steps stop at the action in both runs, and then at the elections of the first', () => {
  const pair = pairOf(pageWithCutLink(), PRE_VOTE);
  const text = describeComparison(pair, en, 'en');
  const [atAction, next] = [1, 2].map(() => {
    pair.step(1);
    return comparisonStopHeadline(pair, text, en, 'en')!;
  });
  expect([atAction!.title, atAction!.why, next!.title]).toEqual([
    expect.stringMatching(/^Your run: .*S3.*S2/),
    expect.stringMatching(/^With pre-vote: .*S3.*S2/),
    expect.stringMatching(/^Your run: S2/),
  ]);
  const { without, with: changed } = pair.sides;
  expect(changed.raftarium.playhead().time - without.raftarium.playhead().time).toBe(
    pair.compared.with.offset,
  );
});

it('A mark with a note keeps its label in a narrow chart', () => {
  const page = newPage();
  page.seekBy(700);
  page.dispatch({ do: 'kill', node: 'S3' });
  page.seekBy(500);
  page.dispatch({ do: 'request', to: 'leader', command: 'SET x = 1' });
  const { chartData } = pairOf(page, { settings: { electionTimeout: [1000, 2000] } }).sides.with;
  const layout = layOutComparisonChart(chartData, { width: 250, height: 150 }, 16);
  const marks = layOutActionMarks(chartData, layout, () => 'A label that is this long');
  expect(marks.map(({ isNoted, labelX }) => [isNoted, labelX !== null])).toEqual([
    [true, true],
    [false, false],
  ]);
});

it('A request that was delivered by hand is labelled without a duration', () => {
  const page = newPage();
  page.seekBy(700);
  page.dispatch({ do: 'request', to: 'leader', command: 'SET x = 5' });
  for (let next; (next = page.playhead().moment.world.exchanges.find(isInFlight));)
    page.dispatch({ do: 'deliver', exchange: next.id });
  const { chartData } = pairOf(page, { preset: 'memory-only' }).sides.with;
  const layout = layOutComparisonChart(chartData, { width: 900, height: 200 }, 16);
  expect(layOutClientRequests(chartData.calls, layout, enCapabilities)[0]?.label?.text).toBe('x=5');
});

it('Setup compares only what has changed, and never the seed', () => {
  const before = setupDraftOf(createWorld({ seed: 1 }));
  expect(setupChangeOf(before, { ...before, seed: 2 })).toBeNull();
  const settings = { ...before.settings, loss: 0.1 };
  expect(setupChangeOf(before, { ...before, ...PRE_VOTE, settings })).toEqual({
    ...PRE_VOTE,
    settings: { loss: 0.1 },
  });
});

it.each<[SetupChange, string]>([
  [{ capabilities: [] }, 'Without pre-vote'],
  [{ capabilities: ['pre-vote', 'lease-reads'] }, 'With lease reads'],
  [{ capabilities: ['sessions'] }, 'With client sessions, and without pre-vote'],
  [{ capabilities: ETCD_CAPABILITIES }, 'With etcd’s capabilities'],
  [{ preset: 'memory-only', capabilities: [] }, 'With Minimal Raft'],
  [{ settings: { loss: 0.3, latency: [5, 5] } }, 'With a latency of 5 ms and 30% message loss'],
  [{ settings: { loss: 0, heartbeatInterval: 50, entriesPerRequest: 1 } }, 'With 3 changes'],
])('For a cluster with pre-vote, the change %j is labelled "%s"', (change, label) => {
  expect(describeSetupChange(change, { preset: 'figure-2', ...PRE_VOTE }, 'en').label).toBe(label);
});
