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
  comparisonChoiceOf,
  setupDraftOf,
} from '../../../../../src/app/features/controls/setup/setup-draft.js';
import { openClassItem } from '../../../../../src/app/features/presenting/class/open-class-item.js';
import { itemOfCurrentRun } from '../../../../../src/app/features/teacher-tools/class-editor/current-run-item.js';
import { openRunDocument, toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { ETCD_CAPABILITIES } from '../../../../../src/core/raft/capabilities.js';
import {
  createWorld,
  type ComparisonChoice,
  type SetupChange,
} from '../../../../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../../../../src/core/util/progress-generators.js';
import type { ClassItem } from '../../../../../src/formats/class-document.js';
import { decodeRunLink, encodeRunLink } from '../../../../../src/formats/run-link.js';
import { en } from '../../../../../src/i18n/en/words.js';
import {
  compareUnderSeed,
  type SetupComparison,
} from '../../../../../src/teaching/comparison/compare-setups.js';
import {
  repeatableRunOf,
  isSameComparison,
} from '../../../../../src/app/store/modes/comparison-mode.js';
import { findRepeatObstacle } from '../../../../../src/app/store/runs/repeat-obstacle.js';
import { openScenario } from '../../../../../src/app/features/course/scenarios/open-scenario.js';
import { compareOrThrow } from '../../../../support/compared-runs.js';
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

function comparisonOf(page: Raftarium, choice: ComparisonChoice): SetupComparison {
  const { seed, ...change } = choice;
  const own = compareOrThrow({ run: page.run(), branch: page.branch().id }, change);
  return runGeneratorToEnd(compareUnderSeed(own, seed)) as SetupComparison;
}

const pairOf = (
  page: Raftarium,
  choice = page.store.getState().comparison as ComparisonChoice,
): PairedRuns =>
  runGeneratorToEnd(loadPairedRuns(comparisonOf(page, choice), returningVisitorPreferences));

const textOf = (page: Raftarium) => {
  const { without, with: changed } = describeComparison(pairOf(page), null, en, 'en');
  return [without.title, without.figures, changed.title, changed.figures];
};

const CURED = [
  'Your run: S2 and S3 took turns as leader',
  'In 1,296 ms: 4 elections; 68 ms without a working leader; nothing lost',
  'With pre-vote: S3 led throughout',
  'In 1,296 ms: no elections; always a working leader; nothing lost',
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

it.each<[ComparisonChoice, string]>([
  [PRE_VOTE, 'Your run'],
  [{ ...PRE_VOTE, seed: 77 }, 'Original setup, seed 77'],
])('A link and an item of a class open the same pair of runs for %j', async (choice, label) => {
  const page = pageWithCutLink();
  page.setComparison(choice);
  const [linked, presented] = [newPage(), newPage()];
  openRunDocument(
    linked,
    documentOf(await decodeRunLink((await encodeRunLink(toRunDocument(page)))!)),
  );
  const item = itemOfCurrentRun(page) as ClassItem;
  await openClassItem(presented, item, 1, () => {});
  const text = textOf(page);
  expect(text[0]).toContain(`${label}:`);
  expect([item.title, textOf(linked), textOf(presented)]).toEqual(['With pre-vote', text, text]);
  // Equal plans give equal trials, and so the same verdict.
  const plans = [page, linked, presented].map((one) => comparisonOf(one, choice).plan);
  expect(plans.slice(1)).toEqual([plans[0], plans[0]]);
});

it('Choosing another pair stays in the same comparison, and another change does not', () => {
  expect(isSameComparison(PRE_VOTE, { ...PRE_VOTE, seed: 2 })).toBe(true);
  expect(isSameComparison(PRE_VOTE, { ...PRE_VOTE, preset: 'memory-only' })).toBe(false);
  expect(isSameComparison(PRE_VOTE, 'pre-vote')).toBe(false);
  expect(isSameComparison(undefined, null)).toBe(false);
});

it('A seed under which an action is not possible is an obstacle', () => {
  const page = createRaftarium(
    { seed: 1, capabilities: ['transfer'] },
    returningVisitorPreferences,
  );
  page.seekBy(700);
  page.dispatch({ do: 'transfer', to: 'S1' });
  const obstacleFor = (choice: ComparisonChoice) =>
    runGeneratorToEnd(findRepeatObstacle(page, choice));
  expect(obstacleFor({ capabilities: [] })).toBe('none');
  expect(obstacleFor({ capabilities: [], seed: 2 })).toBe('other-seed');
  expect(obstacleFor({ settings: { heartbeatInterval: 50 }, seed: 2 })).toBe('none');
});

it('A scenario can be compared before the user has acted, but an untouched run cannot', () => {
  const page = newPage();
  expect(repeatableRunOf(page.store.getState())).toBeNull();
  openScenario(page, 'partial-mesh');
  expect(repeatableRunOf(page.store.getState())).toBe('scenario');
  page.setComparison(PRE_VOTE);
  expect(textOf(page)).toEqual([
    expect.stringMatching(/^Original run: .* took turns/),
    expect.any(String),
    'With pre-vote: S3 led',
    expect.stringContaining('1 election;'),
  ]);
});

it('Steps stop at the first pre-vote of the cured run, and at its first refusal', () => {
  const pair = pairOf(pageWithCutLink(), PRE_VOTE);
  const titles = pair.sides.with.stopTimes
    .toSorted((a, b) => a - b)
    .map((time) => {
      pair.seek(time);
      return comparisonStopHeadline(pair, describeComparison(pair, null, en, 'en'), en, 'en')!
        .title;
    });
  expect(titles.slice(1)).toEqual([
    expect.stringMatching(/^With pre-vote: S2 asks/),
    expect.stringMatching(/^With pre-vote: S\d .*S2/),
  ]);
});

it('A crash keeps its label, and no label of automatic requests covers its mark', () => {
  const page = newPage();
  page.seekBy(700);
  page.dispatch({ do: 'stream', to: 'leader', every: 100 });
  page.seekBy(100);
  page.dispatch({ do: 'kill', node: 'S3' });
  const { chartData } = pairOf(page, PRE_VOTE).sides.without;
  const layout = layOutComparisonChart(chartData, { width: 600, height: 150 }, 16);
  const marks = layOutActionMarks(
    chartData,
    layout,
    ({ command }) => `A long label for ${command.do}`,
  );
  expect(marks.filter(({ labelX }) => labelX !== null).map(({ text }) => text)).toEqual([
    'A long label for kill',
  ]);
});

it('Steps stop at the action in both runs, and then at the news of each', () => {
  const pair = pairOf(pageWithCutLink(), PRE_VOTE);
  const text = describeComparison(pair, null, en, 'en');
  const [atAction, ...later] = [1, 2, 3, 4].map(() => {
    pair.step(1);
    return comparisonStopHeadline(pair, text, en, 'en')!;
  });
  expect([atAction!.title, atAction!.why, later.map(({ side }) => side)]).toEqual([
    expect.stringMatching(/^Your run: .*S3.*S2/),
    expect.stringMatching(/^With pre-vote: .*S3.*S2/),
    expect.arrayContaining(['with', 'without']),
  ]);
  const { without, with: changed } = pair.sides;
  expect(changed.raftarium.playhead().time - without.raftarium.playhead().time).toBe(
    pair.compared.with.offset,
  );
});

it('A fault keeps its label in a narrow chart, even beside a request with a note', () => {
  const page = newPage();
  page.seekBy(700);
  page.dispatch({ do: 'kill', node: 'S3' });
  page.seekBy(500);
  page.dispatch({ do: 'request', to: 'leader', command: 'SET x = 1' });
  const { chartData } = pairOf(page, { settings: { electionTimeout: [1000, 2000] } }).sides.with;
  const layout = layOutComparisonChart(chartData, { width: 250, height: 150 }, 16);
  const marks = layOutActionMarks(chartData, layout, () => 'A label that is this long');
  expect(marks.map(({ isNoted, labelX }) => [isNoted, labelX !== null])).toEqual([
    [false, true],
    [true, false],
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

it('Setup compares only what has changed, and a changed seed chooses the pair', () => {
  const before = setupDraftOf(createWorld({ seed: 1 }));
  expect(comparisonChoiceOf(before, { ...before, seed: 2 })).toBeNull();
  expect(comparisonChoiceOf(before, { ...before, ...PRE_VOTE, seed: 2 })).toEqual({
    ...PRE_VOTE,
    seed: 2,
  });
  const settings = { ...before.settings, loss: 0.1 };
  expect(comparisonChoiceOf(before, { ...before, ...PRE_VOTE, settings })).toEqual({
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
