import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { contradictionOf } from '../../../../src/teaching/annotations/contradiction-annotations.js';
import { RecordedRun } from '../../../../src/external/trace-replay/recorded-run.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import {
  goToTraceCluster,
  goToTraceStep,
  openTraceFiles,
  judgeTraceAgain,
} from '../../../../src/app/store/runs/open-traces.js';
import { openCorrectedBranch } from '../../../../src/app/features/real-systems/recordings/open-corrected-branch.js';
import { traceFilesToStore } from '../../../../src/app/store/runs/stored-trace-files.js';
import { openUserFiles } from '../../../../src/app/features/explore/open-files/open-files.js';
import { BrowserTabRestorer } from '../../../../src/app/navigation/restore-browser-tab.js';
import type { SavedBrowserTab } from '../../../../src/app/store/runs/saved-browser-tab.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { FIRST_TEST, SECOND_TEST, toRecording } from '../../../support/recording-lines.js';
import { recordedRunOf } from '../../../support/recorded-run.js';

const createStore = () => createRaftarium({ seed: 1 }, returningVisitorPreferences);
const savedTab = (run: SavedBrowserTab['run']) => ({
  playing: false,
  run,
  url: '',
  previousRun: null,
  modes: [],
});

const sample = (name: string) =>
  readFileSync(`tests/external/judge/samples/${name}.ndjson`, 'utf8');

/** Opens these texts on a page, and returns the recorded run. */
async function openTexts(...texts: readonly string[]) {
  const raftarium = createStore();
  const files = texts.map((text, i) => ({ name: `${i}.ndjson`, text }));
  const problems = await openTraceFiles(raftarium, files);
  const run = raftarium.run();
  if (!(run instanceof RecordedRun)) throw new Error(JSON.stringify(problems));
  const world = () => raftarium.playhead().moment.world;
  return { raftarium, run, world };
}

const SAMPLES = readdirSync('tests/external/judge/samples').flatMap(
  (file) => /.*(?=\.ndjson$)/.exec(file) ?? [],
);

describe('A trace of another Raft implementation', () => {
  it(
    'shows both conflicting actions of a violation, even without safety checker state',
    { tags: 'slow' },
    async () => {
      const halves = new Set<string>();
      for (const name of SAMPLES) {
        const { raftarium, run } = await openTexts(sample(name));
        for (const { event } of run.branch(0).tip.safety.violations) {
          raftarium.seekEvent(event);
          const { latest } = raftarium.store.getState().highlight!;
          halves.add(
            `${contradictionOf(latest)
              ?.acts.map(({ did }) => did)
              .join()}`,
          );
        }
      }
      expect([...halves]).toMatchInlineSnapshot(`
      [
        "marked-committed,won-without",
        "applied-entry,applied-entry",
        "won-term,won-term",
      ]
    `);
    },
  );

  it(
    'opens at its first wrong step, and plays to its end but no further',
    { tags: 'slow' },
    async () => {
      const { raftarium, run, world } = await openTexts(sample('always-truncates'));
      expect(world().event.facts).toContainEqual(
        expect.objectContaining({ kind: 'entries-deleted', node: 'S0', despite: 'no-conflict' }),
      );
      const atWrongStep = world();
      raftarium.stepBackEvent();
      raftarium.stepEvent();
      expect(world()).toEqual(atWrongStep);

      const { tip } = run.branch(0);
      raftarium.setSpeed(20);
      for (let now = 0; now < 20_000 && world().events < tip.world.events; now += 1000) {
        // It pauses where a safety property breaks.
        raftarium.play();
        raftarium.tick(1000, now);
      }
      raftarium.tick(1000, Infinity);
      expect([world(), raftarium.playhead().time]).toEqual([tip.world, tip.world.time]);
      raftarium.stepEvent();
      expect(world()).toEqual(tip.world);
    },
  );

  it(
    'continues as a simulated branch after a command, and the recording stays unchanged',
    { tags: 'slow' },
    async () => {
      const { raftarium, run, world } = await openTexts(sample('right'));
      raftarium.seekEnd();
      const { tip } = run.branch(0);
      raftarium.dispatch({ do: 'kill', node: 'S2' });
      expect(world().servers[2]).toMatchObject({ id: 'S2', status: 'down' });
      raftarium.seekBy(3000);
      // Unrecorded timers run too.
      expect(world().events).toBeGreaterThan(tip.world.events + 20);
      expect(run.branch(0).tip).toBe(tip);
      expect(run.at(1, tip.world.events)).toEqual(tip);
    },
  );

  it(
    'replays a wrong step correctly on a branch, with the same message',
    { tags: 'slow' },
    async () => {
      const { raftarium, run, world } = await openTexts(sample('always-truncates'));
      const { step } = run.worstFinding!;
      const [recordedServer] = world().servers;
      openCorrectedBranch(raftarium, run, step, 'right');
      const { event, servers, time } = world();
      expect(event).toMatchObject({ kind: 'message', exchange: { to: 'S0', from: step.peer } });
      expect(time).toBe(run.at(0, run.eventNumberOf(step)!).world.time);
      expect(servers[0]!.node.log.length).toBeGreaterThan(recordedServer!.node.log.length);
      // The second time, it is the same branch.
      openCorrectedBranch(raftarium, run, step, 'right');
      expect(run.branches).toHaveLength(2);
    },
  );

  it(
    'judges the run again when the user says whether the servers have a disk',
    { tags: 'slow' },
    async () => {
      const { raftarium, run } = await openTexts(sample('vote-forgotten'));
      const worstRule = () => recordedRunOf(raftarium).worstFinding?.rule;
      await judgeTraceAgain(raftarium, run, { noDisk: true });
      expect(worstRule()).toBeUndefined();
      await judgeTraceAgain(raftarium, run, { noDisk: false });
      expect(worstRule()).toBe('persistent-state');
    },
  );

  it('delivers that message in the corrected replay even when its sending was not recorded', async () => {
    const [, text = ''] =
      /```json\n(.*?)```/s.exec(readFileSync('docs/reference/recordings.md', 'utf8')) ?? [];
    const { raftarium, run, world } = await openTexts(text);
    openCorrectedBranch(raftarium, run, run.worstFinding!.step, 'right');
    expect(world().event.facts).toContainEqual(
      expect.objectContaining({ kind: 'vote-refused', node: 'S3', candidate: 'S1' }),
    );
  });

  it('repeats the later client requests in the corrected replay, whatever their commands are', async () => {
    const { raftarium, run } = await openTexts(sample('always-truncates'));
    openCorrectedBranch(raftarium, run, run.worstFinding!.step, 'right');
    const { servers } = raftarium.branch().tip.world;
    const logs = servers.map(({ node }) => [...node.log].map(({ command }) => command));
    expect(logs).toEqual(servers.map(() => ['101', '102', '103', '105']));
  });

  it('repeats the later crashes and restarts in the corrected replay', async () => {
    const { raftarium, run } = await openTexts(sample('always-truncates'));
    openCorrectedBranch(raftarium, run, run.worstFinding!.step, 'right');
    const { feed, safety } = raftarium.branch().tip;
    // A restarted server applies entries again that others have applied before.
    expect(safety.violations).toEqual([]);
    const crashesAndRestarts = [...feed].flatMap(({ at, fact }) =>
      fact.kind === 'killed' || fact.kind === 'restarted' ? [[at, fact.kind, fact.node]] : [],
    );
    expect(crashesAndRestarts).toEqual([
      [500, 'killed', 'S1'],
      [729, 'restarted', 'S1'],
    ]);
  });

  it('restarts a server with its persistent state in the corrected replay', async () => {
    const { raftarium, run, world } = await openTexts(sample('vote-forgotten'));
    const { step, rule } = run.worstFinding!;
    expect(rule).toBe('persistent-state');
    const votedFor = () => world().servers.find(({ id }) => id === step.node)!.node.votedFor;
    const forgotten = votedFor();
    openCorrectedBranch(raftarium, run, step, 'right');
    expect(world().event.facts).toContainEqual(expect.objectContaining({ kind: 'restarted' }));
    expect([forgotten, votedFor()]).toEqual([null, expect.any(String)]);
  });

  it('goes to a step of another cluster in the same file', async () => {
    const twoClusters = `${sample('half')}${sample('right')}`;
    const { raftarium, run } = await openTexts(twoClusters);
    const [, other] = run.report.trace.recordings;
    await goToTraceStep(raftarium, run, other!.steps.at(-1)!);
    expect(raftarium.run()).toMatchObject({ recording: other });
    raftarium.returnToPreviousRun();
    expect(raftarium.run()).toBe(run);
  });

  it(
    'is restored after a reload with its cluster, position and branches',
    { tags: 'slow' },
    async () => {
      const before = createStore();
      const text = `${sample('half')}${sample('right')}`;
      expect(await openUserFiles(before, [new File([text], 'two.ndjson')])).toBe(true);
      const cluster = 1;
      await goToTraceCluster(before, recordedRunOf(before), cluster);
      before.seekEvent(7);
      before.dispatch({ do: 'kill', node: 'S2' });
      before.seekBy(500);
      const tried = before.branch().tip.world;
      before.seekEvent(tried.events - 3);
      await expect.poll(() => traceFilesToStore(before)?.packed).toHaveLength(1);

      const saved = traceFilesToStore(before)!;
      const after = createStore();
      expect(await new BrowserTabRestorer(after, savedTab(saved)).restoreOpenRun()).toBe(true);
      expect(traceFilesToStore(after)).toMatchObject({
        packed: saved.packed,
        cluster,
        branch: 1,
        events: tried.events - 3,
      });
      expect(after.branch().tip.world).toEqual(tried);

      const other = new BrowserTabRestorer(createStore(), savedTab({ ...saved, packed: null }));
      expect(await other.restoreOpenRun()).toBe(false);
      expect(other.problems).toEqual([{ kind: 'not-kept', files: 'two.ndjson' }]);
    },
  );

  it('keeps the answer about a new cluster in a reload, even for servers with long names', async () => {
    const before = createStore();
    const text = toRecording(...FIRST_TEST, ...SECOND_TEST).replaceAll(
      /("(?:node|peer|votedFor|candidateId|leaderId)":)(\d)/g,
      '$1"member-$2"',
    );
    await openUserFiles(before, [new File([text], 'run.ndjson')]);
    expect(recordedRunOf(before).report.verdict.outcome).toBe('undecided');
    expect(before.store.getState().isPanelExpanded).toBe(true);
    await judgeTraceAgain(before, recordedRunOf(before), { split: false });
    await expect.poll(() => traceFilesToStore(before)?.packed).toHaveLength(1);
    const after = createStore();
    await new BrowserTabRestorer(after, savedTab(traceFilesToStore(before)!)).restoreOpenRun();
    expect(recordedRunOf(after).worstFinding?.rule).toBe('persistent-state');
  });

  it('marks the fields that the file lacks as unrecorded', async () => {
    const { run } = await openTexts('000100 TERM S1 Converting to Leader at T1\n000200 TERM S2 T1');
    expect([...run.unknownFieldsOn(0)]).toEqual(
      expect.arrayContaining(['log', 'votedFor', 'promises']),
    );
  });
});
