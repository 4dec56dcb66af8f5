import { describe, expect, it } from 'vitest';
import type { Branch } from '../../../src/core/history/run-source.js';
import {
  momentAfterCommand,
  createFirstMoment,
  type Moment,
} from '../../../src/core/history/moment.js';
import {
  findCorrectionForRerun,
  firstRerunDifference,
  activeBugsAt,
  findOriginalOfRerun,
  rerunWithCorrectRaft as rerunSteps,
} from '../../../src/core/history/corrected-rerun.js';
import { Run } from '../../../src/core/history/run.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { runSetupOfRepro } from '../../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../../src/teaching/bug-lab/repros.js';
import type { BugName } from '../../../src/core/edits/bugs.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import type { Exchange } from '../../../src/core/simulation/exchange.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import { RUN_FILE_DEFAULTS } from '../../../src/core/history/run-validators.js';
import { SavedRunReplayer } from '../../../src/core/history/saved-run-replayer.js';
import { formatRunFile, parseRunFile } from '../../../src/formats/run-file.js';
import { documentOf } from '../../compat/stored-samples.js';
import { playBugRepro } from '../../support/bug-repros.js';

const allBugs = Object.keys(BUG_REPROS) as BugName[];

const rerunToEnd = (...args: Parameters<typeof rerunSteps>) =>
  runGeneratorToEnd(rerunSteps(...args));

/** The commands of a branch with their times, without those about bugs. */
function commandsOf(run: Run, branch: Branch): readonly (readonly [number, SimulationCommand])[] {
  const commands: (readonly [number, SimulationCommand])[] = [];
  for (let moment = run.at(branch.id, 0); moment.world.events < branch.tip.world.events;) {
    moment = run.next(branch.id, moment);
    const { event, time } = moment.world;
    if (event.kind !== 'command' || event.command.do === 'mistake') continue;
    commands.push([time, event.command]);
  }
  return commands;
}

/** Drops a message of a bug's run as soon as it is in flight, and returns the effect in the repetition. */
function dropAndRerun(mistake: BugName, isTarget: (exchange: Exchange) => boolean) {
  const { run } = playBugRepro(mistake);
  let moment = run.at(0, 0);
  while (!moment.world.exchanges.some(isTarget)) moment = run.next(0, moment);
  const { id: exchange } = moment.world.exchanges.find(isTarget)!;
  const { time: at } = moment.world;
  const { id } = run.addAction(0, moment, { at, command: { do: 'drop', exchange } });
  const corrected = rerunToEnd(run, id, run.branch(id).tip)!;
  return { was: exchange, is: corrected.tip.world.event };
}

describe('a rerun with correct Raft', () => {
  it.each(allBugs)(
    'has no violation and leaves the original branch alone, for the bug %s',
    { tags: 'slow' },
    (name) => {
      const { run, moment } = playBugRepro(name);
      const before = run.branch(0);
      const corrected = rerunToEnd(run, 0, moment)!;
      expect(corrected.tip.safety.violations).toEqual([]);
      expect(corrected).toMatchObject({ parent: 0, fork: 0 });
      expect(run.branch(0)).toEqual(before);
      expect(activeBugsAt(corrected.tip)).toEqual([]);
    },
  );

  it.each(['at the start', 'during the run'])('restores lines that were edited %s', (when) => {
    const { agenda: [, ...commands] = [], ...origin } = runSetupOfRepro(
      'votes-for-anyone',
      BUG_REPROS['votes-for-anyone'],
    );
    const edits = { vote: 'true' };
    const edit = { at: 0, command: { do: 'edit', edits } } as const;
    const run = new Run(
      when === 'at the start'
        ? { ...origin, edits, agenda: commands }
        : { ...origin, agenda: [edit, ...commands] },
    );
    let moment = run.at(0, 0);
    while (moment.safety.violations.length === 0) moment = run.next(0, moment);
    const corrected = rerunToEnd(run, 0, moment)!;
    expect(corrected.tip.safety.violations).toEqual([]);
    expect(corrected.tip.world.edits).toEqual({});
    expect(findOriginalOfRerun(run, corrected.id)).toBe(0);
  });

  it('credits the user with their own actions only, also after saving', () => {
    const run = new Run({
      seed: 1,
      agenda: [
        { at: 0, command: { do: 'mistake', mistake: 'votes-for-anyone', node: null } },
        { at: 50, command: { do: 'kill', node: 'S1' } },
      ],
    });
    while (run.nextAt(0, run.branch(0).tip) <= 60) run.next(0, run.branch(0).tip);
    const restart = { at: 60, command: { do: 'restart', node: 'S1' } } as const;
    const { id } = rerunToEnd(run, 0, run.addAction(0, run.branch(0).tip, restart).tip)!;
    const file = formatRunFile({ run: run.toData(), view: RUN_FILE_DEFAULTS.view });
    const reopened = SavedRunReplayer.of(documentOf(parseRunFile(file, 0)).run).run;
    for (const one of [run, reopened])
      expect([...one.branch(id).tip.feed].slice(-2).map(({ fact }) => fact)).toMatchObject([
        { kind: 'killed', by: 'script' },
        { kind: 'restarted', by: 'you' },
      ]);
  });

  it('leaves no branch when it is cancelled', () => {
    const { run, moment } = playBugRepro('votes-for-anyone');
    const steps = rerunSteps(run, 0, moment);
    const { value: progress } = steps.next();
    expect(progress).toBeGreaterThan(0);
    expect(run.branches).toHaveLength(2);
    steps.return(null);
    expect(run.branches).toHaveLength(1);
  });

  it.each(allBugs)(
    'repeats all commands at the same times, for the bug %s',
    { tags: 'slow' },
    (name) => {
      const { run, moment } = playBugRepro(name);
      const corrected = rerunToEnd(run, 0, moment)!;
      expect(commandsOf(run, corrected)).toEqual(commandsOf(run, run.branch(0)));
      // Not longer than the run itself, apart from one more event in its last ms.
      expect(corrected.tip.world.time).toBeLessThanOrEqual(moment.world.time);
    },
  );

  it('returns null when no bug is active', () => {
    const run = new Run({ seed: 1 });
    expect(rerunToEnd(run, 0, run.at(0, 0))).toBeNull();
    const on = run.addAction(0, run.at(0, 0), { at: 5, command: setBug('one-timer') });
    const off = run.addAction(on.id, on.tip, { at: 9, command: setBug(null) });
    expect(rerunToEnd(run, off.id, off.tip)).toBeNull();
  });

  it('forks just before the user switched the bug on', () => {
    const run = new Run({ seed: 1 });
    const until = (ms: number) => {
      let { tip } = run.branch(0);
      while (run.nextAt(0, tip) <= ms) tip = run.next(0, tip);
      return tip;
    };
    const before = until(400);
    run.addAction(0, before, { at: 410, command: setBug('vote-forgotten') });
    run.addAction(0, until(450), { at: 450, command: { do: 'kill', node: 'S3' } });
    run.addAction(0, until(480), { at: 480, command: { do: 'restart', node: 'S3' } });
    const corrected = rerunToEnd(run, 0, until(600))!;
    expect(run.at(corrected.id, corrected.fork)).toEqual(before);
    const vote = (branch: number) =>
      run.atTime(branch, 470).world.servers.find(({ id }) => id === 'S3')?.node.votedFor;
    expect([vote(0), vote(corrected.id)]).toEqual([null, before.world.servers[2]?.node.votedFor]);
    expect(commandsOf(run, corrected)).toEqual(commandsOf(run, run.branch(0)));
  });

  it('drops the corresponding message, although it has another id', () => {
    // With correct Raft, S1 no longer leads by then, and has sent less.
    const { was, is } = dropAndRerun(
      'reply-term-ignored',
      ({ from, to, sentAt }) => from === 'S2' && to === 'S3' && sentAt > 290,
    );
    expect(is.facts).toMatchObject([{ kind: 'message-dropped', from: 'S2', to: 'S3' }]);
    expect(is).not.toMatchObject({ command: { exchange: was } });
  });

  it('refuses to drop a message that correct Raft never sent', () => {
    const { is } = dropAndRerun('half-is-majority', ({ path }) => path === '/append_entries');
    expect(is.facts).toMatchObject([{ kind: 'command-refused', reason: 'no-such-message' }]);
  });
});

/** Memory-only nodes that elect two leaders in one term, present from the start or from 50 ms on. */
function memoryOnlyRun(start: 0 | 50, more: Partial<Origin> = {}) {
  const { agenda = [] } = BUG_REPROS['vote-forgotten'];
  const scripted = agenda.map(({ at, ...command }) => ({ at: at + start, command }));
  const newCluster = { do: 'cluster', nodes: 3, preset: 'memory-only' } as const;
  const run = new Run({
    seed: 1,
    settings: { latency: [10, 10] },
    ...(start === 0 && { preset: 'memory-only' }),
    agenda: start === 0 ? scripted : [{ at: start, command: newCluster }, ...scripted],
    ...more,
  });
  let moment = run.at(0, 0);
  while (moment.safety.violations.length === 0) moment = run.next(0, moment);
  return { run, moment };
}

describe('a rerun of memory-only nodes', () => {
  it.each([0, 50] as const)(
    'repeats the run with disks, for a cluster that began at %d ms',
    (start) => {
      const { run, moment } = memoryOnlyRun(start);
      const corrected = rerunToEnd(run, 0, moment)!;
      expect(corrected).toMatchObject({ parent: 0, forkAt: start });
      expect(corrected.tip.world.preset).toBe('figure-2');
      expect(corrected.tip.safety.violations).toEqual([]);
      expect(moment.world.time).toBe(start + 90);
      const [newCluster, ...others] = commandsOf(run, corrected);
      expect(newCluster).toEqual([start, { do: 'cluster', nodes: 3, preset: 'figure-2' }]);
      expect(others).toEqual(
        commandsOf(run, run.branch(0)).filter(([, one]) => one.do !== 'cluster'),
      );
      expect(firstRerunDifference(run, 0, corrected.id)).toMatchObject({
        isInRerun: true,
        timedFact: { at: start + 80, fact: { kind: 'vote-refused', reason: 'already-voted' } },
      });
      expect(findOriginalOfRerun(run, corrected.id)).toBe(0);
    },
  );

  it('removes an active bug before it changes the preset', () => {
    const { run, moment } = memoryOnlyRun(0);
    const branch = run.addAction(0, run.at(0, 0), { at: 0, command: setBug('half-is-majority') });
    expect(findCorrectionForRerun(run, branch.tip)?.command).toEqual(setBug(null));
    expect(findCorrectionForRerun(run, moment)?.command.do).toBe('cluster');
  });

  it('returns null when the nodes began with data on their disks', () => {
    const { run, moment } = memoryOnlyRun(0, {
      disks: [{ currentTerm: 0, votedFor: null, log: [] }],
    });
    expect(rerunToEnd(run, 0, moment)).toBeNull();
  });

  it('is not detected when the user chose Figure 2 later, or when nothing broke', () => {
    const figure2 = { do: 'cluster', nodes: 3, preset: 'figure-2' } as const;
    const { run } = memoryOnlyRun(0);
    const later = run.addAction(0, run.at(0, 4), { at: 40, command: figure2 });
    expect(findOriginalOfRerun(run, later.id)).toBeNull();
    const fine = new Run({ seed: 1, preset: 'memory-only' });
    for (let i = 0; i < 9; i++) fine.next(0, fine.branch(0).tip);
    const { id } = fine.addAction(0, fine.at(0, 0), { at: 0, command: figure2 });
    expect(findOriginalOfRerun(fine, id)).toBeNull();
  });
});

/** A new cluster after these commands. */
function momentAfter(...commands: readonly SimulationCommand[]): Moment {
  let moment = createFirstMoment({ seed: 1 });
  for (const command of commands) moment = momentAfterCommand(moment, { at: 0, command });
  return moment;
}

function activeBugsAfter(...commands: readonly SimulationCommand[]) {
  return activeBugsAt(momentAfter(...commands)).map(({ mistake, node }) => [mistake, node]);
}

describe('the active bugs', () => {
  it('include the event that switched them on', () => {
    expect(activeBugsAt(momentAfter({ do: 'meet' }, setBug('one-timer')))).toEqual([
      { mistake: 'one-timer', node: null, event: 2 },
    ]);
  });

  it('are one per node, and a cluster-wide bug replaces them all', () => {
    expect(activeBugsAfter(setBug('one-timer'), setBug('tail-kept', 'S2'))).toEqual([
      ['one-timer', null],
      ['tail-kept', 'S2'],
    ]);
    expect(activeBugsAfter(setBug('tail-kept', 'S2'), setBug('log-forgotten', 'S2'))).toEqual([
      ['log-forgotten', 'S2'],
    ]);
    expect(activeBugsAfter(setBug('tail-kept', 'S2'), setBug('one-timer'))).toEqual([
      ['one-timer', null],
    ]);
    expect(activeBugsAfter(setBug('tail-kept', 'S2'), setBug(null))).toEqual([]);
  });

  it('are cleared when the cluster is replaced', () => {
    expect(
      activeBugsAfter(setBug('one-timer'), { do: 'cluster', nodes: 5, preset: 'figure-2' }),
    ).toEqual([]);
  });
});

function differenceIn(name: BugName) {
  const { run, moment } = playBugRepro(name);
  return firstRerunDifference(run, 0, rerunToEnd(run, 0, moment)!.id);
}

describe('the first difference between a rerun and its original', () => {
  it.each([
    ['vote-forgotten', 80, { kind: 'vote-refused', node: 'S3', reason: 'already-voted' }],
    ['no-bounds-check', 50, { kind: 'append-refused', node: 'S3', reason: 'no-entry' }],
    ['late-votes-counted', 90, { kind: 'reply-ignored', node: 'S1' }],
    ['log-from-zero', 80, { kind: 'committed', node: 'S1', to: 1 }],
    ['commits-old-terms', 180, { kind: 'commit-withheld', node: 'S1', copies: 2 }],
  ] as const)('is a fact that only the rerun has, for the bug %s', (name, at, fact) => {
    expect(differenceIn(name)).toMatchObject({ isInRerun: true, timedFact: { at, fact } });
  });

  it.each([['half-is-majority', 40, { kind: 'became-leader', node: 'S1' }]] as const)(
    'is a fact that only the original has, for the bug %s',
    (name, at, fact) => {
      expect(differenceIn(name)).toMatchObject({ isInRerun: false, timedFact: { at, fact } });
    },
  );
});

function setBug(mistake: BugName | null, node: string | null = null): SimulationCommand {
  return { do: 'mistake', mistake, node };
}

describe('the original of a rerun', () => {
  it('is found when the rerun forks just before the bug', () => {
    const { run, moment } = playBugRepro('vote-forgotten');
    const { id } = rerunToEnd(run, 0, moment)!;
    expect(findOriginalOfRerun(run, id)).toBe(0);
    expect(findOriginalOfRerun(run, 0)).toBeNull();
  });

  it('is null when the user only switched the bug off later', () => {
    const { run } = playBugRepro('vote-forgotten');
    const { id } = run.addAction(0, run.at(0, 5), { at: 30, command: setBug(null) });
    expect(findOriginalOfRerun(run, id)).toBeNull();
  });

  it('is the branch with a violation when several have the bug', () => {
    const { run } = playBugRepro('vote-forgotten');
    // Another branch, on which S3 does not return.
    const early = run.at(0, 5);
    const other = run.addAction(0, early, {
      at: early.world.time,
      command: { do: 'kill', node: 'S3' },
    });
    const { id } = rerunToEnd(run, other.id, other.tip)!;
    expect(findOriginalOfRerun(run, id)).toBe(0);
  });
});
