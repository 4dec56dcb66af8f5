import { describe, expect, it } from 'vitest';
import { createConsoleApi } from '../../../src/app/store/console-api.js';
import { openRunDocument, toRunDocument } from '../../../src/app/store/runs/run-document.js';
import type { Raftarium } from '../../../src/app/store/store.js';
import { branchDisplayName } from '../../../src/app/ui/branch-name.js';
import { findLeader } from '../../../src/core/simulation/world.js';
import { formatRunFile, parseRunFile } from '../../../src/formats/run-file.js';
import { SCRIPT_TIMINGS } from '../../../src/core/history/script-timing.js';
import { en } from '../../../src/i18n/en/words.js';
import { CASES } from '../../../src/node/check/cases.js';
import { playsOf } from '../../../src/node/check/cases/case.js';
import { simulatePlay } from '../../../src/node/check/failure-story.js';
import { createModelCluster } from '../../../src/teaching/model-check/model-cluster.js';
import { pageWith, SIMULATED_RUNS, worldOf, type RunMaker } from '../../support/kinds-of-run.js';

const agenda = [{ at: 10, command: { do: 'time-out', node: 'S1' } }] as const;

const GENERATED_RUNS: Record<string, RunMaker> = {
  'Show how': SIMULATED_RUNS['Show how'],
  'a counterexample with pre-vote'(page) {
    page.showCounterexample({ ...createModelCluster(3, {}, ['pre-vote']).origin, agenda });
    page.seekBy(100);
  },
  async 'a case of raftarium check'(page) {
    const { origin, endsAt } = (await simulatePlay(CASES[0]!.servers, playsOf(CASES[0]!)[0]!))!;
    page.startNewRun(origin);
    page.seekBy(endsAt);
  },
};

const longestTimerOf = (page: Raftarium): number =>
  Math.max(
    ...worldOf(page).servers.map(({ status, node }) =>
      status === 'up' ? (node.electionTimer?.duration ?? 0) : 0,
    ),
  );

function open(page: Raftarium, file: string): void {
  const parsed = parseRunFile(file, file.length);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  openRunDocument(page, parsed.value);
}

describe.each(Object.entries(GENERATED_RUNS))('After %s', { tags: 'slow' }, (_, makeRun) => {
  it.each<[string, (page: Raftarium) => void]>([
    [
      'a crash',
      (page) => page.dispatch({ do: 'kill', node: findLeader(worldOf(page))?.id ?? 'S1' }),
    ],
    ['a program’s command', (page) => createConsoleApi(page).dispatch({ do: 'heal-all' })],
    ['Make leader', (page) => page.makeLeader('S2')],
    ['Start over', (page) => page.startOver()],
  ])('%s continues with short timers and a leader', async (_action, act) => {
    const page = await pageWith(makeRun);
    expect(longestTimerOf(page)).toBeGreaterThan(1000);
    act(page);
    expect(longestTimerOf(page)).toBeLessThan(1000);
    page.seekBy(2000);
    expect(longestTimerOf(page)).toBeLessThan(1000);
    expect(findLeader(worldOf(page))).not.toBeNull();
  });

  it.each([
    ['with the mark', (text: string) => text],
    [
      'by a release without the mark',
      (text: string) =>
        text.replace(/,\s*"generated": true/, '').replace(/"raftarium": \d+/, '"raftarium": 7'),
    ],
  ])('a file that was saved %s gets short timers too', async (_how, convert) => {
    const page = await pageWith(makeRun);
    open(page, convert(formatRunFile(toRunDocument(page))));
    page.dispatch({ do: 'heal-all' });
    expect(longestTimerOf(page)).toBeLessThan(1000);
  });

  it('a timeout that the user chooses stays', async () => {
    const page = await pageWith(makeRun);
    page.dispatch({ do: 'configure', settings: { electionTimeout: [60_000, 60_000] } });
    page.dispatch({ do: 'heal-all' });
    expect(worldOf(page).settings.electionTimeout).toEqual([60_000, 60_000]);
  });

  it('a program’s command returns its own event', async () => {
    const command = { do: 'kill', node: 'S2' } as const;
    expect(createConsoleApi(await pageWith(makeRun)).dispatch(command)).toMatchObject({ command });
  });
});

it('A detour from Show how is named after the action of the user', async () => {
  const page = await pageWith(SIMULATED_RUNS['Show how']);
  const crash = { do: 'kill', node: 'S1' } as const;
  page.dispatch(crash);
  expect(branchDisplayName(page.branch(), en)).toBe(en.commandLabels.kill(crash));
});

it('A run keeps the long timeouts that its author chose', async () => {
  const settings = { electionTimeout: [60_000, 60_000] } as const;
  const page = await pageWith((one) => one.startNewRun({ seed: 1, settings, agenda }));
  page.dispatch({ do: 'kill', node: 'S1' });
  expect(worldOf(page).settings).toMatchObject(settings);
});

it.each([
  ['Show how', SCRIPT_TIMINGS.forcedElections.settings, 10, {}],
  ['a counterexample', SCRIPT_TIMINGS.stickyLeader.settings, 0, {}],
  [
    'Show how, and says that it is not generated',
    SCRIPT_TIMINGS.forcedElections.settings,
    40,
    { generated: false },
  ],
])(
  'A teacher’s file keeps its timeouts, although it has the timings of %s',
  async (_, settings, at, mark) => {
    const file = {
      raftarium: 1,
      seed: 1,
      cluster: { settings, ...mark },
      agenda: [{ at, do: 'time-out', node: 'S1' }],
    };
    const page = await pageWith((one) => open(one, JSON.stringify(file)));
    open(page, formatRunFile(toRunDocument(page)));
    page.dispatch({ do: 'kill', node: 'S1' });
    expect(worldOf(page).settings).toMatchObject(settings);
  },
);
