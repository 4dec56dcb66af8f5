import { describe, expect, it } from 'vitest';
import type { Branch } from '../../../src/core/history/run-source.js';
import { act, begin, type Moment } from '../../../src/core/history/moment.js';
import {
  cureOf,
  firstDifference,
  mistakesAt,
  repeatedBy,
  rerun as rerunning,
} from '../../../src/core/history/rerun.js';
import { Run } from '../../../src/core/history/run.js';
import { atOnce } from '../../../src/core/util/run-to-end.js';
import { originOf } from '../../../src/teaching/bug-lab/repro-builders.js';
import { runs } from '../../../src/teaching/bug-lab/repros.js';
import type { MistakeName } from '../../../src/core/edits/bugs.js';
import type { Command } from '../../../src/core/simulation/command.js';
import type { Exchange } from '../../../src/core/simulation/exchange.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import { shown } from '../../support/directed.js';

const all = Object.keys(runs) as MistakeName[];

const rerun = (...what: Parameters<typeof rerunning>) => atOnce(rerunning(...what));

/** The commands of a branch with their times, without those about bugs. */
function commandsOf(run: Run, branch: Branch): readonly (readonly [number, Command])[] {
  const commands: (readonly [number, Command])[] = [];
  for (let moment = run.at(branch.id, 0); moment.world.events < branch.tip.world.events;) {
    moment = run.next(branch.id, moment);
    const { event, time } = moment.world;
    if (event.kind !== 'command' || event.command.do === 'mistake') continue;
    commands.push([time, event.command]);
  }
  return commands;
}

/** Drops a message of a bug's run as soon as it is in flight, and returns the effect in the repetition. */
function dropped(mistake: MistakeName, isMeant: (exchange: Exchange) => boolean) {
  const { run } = shown(mistake);
  let moment = run.at(0, 0);
  while (!moment.world.exchanges.some(isMeant)) moment = run.next(0, moment);
  const { id: exchange } = moment.world.exchanges.find(isMeant)!;
  const { time: at } = moment.world;
  const { id } = run.act(0, moment, { at, command: { do: 'drop', exchange } });
  const mended = rerun(run, id, run.branch(id).tip)!;
  return { was: exchange, is: mended.tip.world.event };
}

describe('a rerun with correct Raft', () => {
  it.each(all)('has no violation and leaves the original branch alone, for the bug %s', (name) => {
    const { run, moment } = shown(name);
    const before = run.branch(0);
    const mended = rerun(run, 0, moment)!;
    expect(mended.tip.safety.violations).toEqual([]);
    expect(mended).toMatchObject({ parent: 0, fork: 0 });
    expect(run.branch(0)).toEqual(before);
    expect(mistakesAt(mended.tip)).toEqual([]);
  });

  it.each(['at the start', 'during the run'])('restores lines that were edited %s', (when) => {
    const { agenda: [, ...deeds] = [], ...origin } = originOf(
      'votes-for-anyone',
      runs['votes-for-anyone'],
    );
    const edits = { vote: 'true' };
    const edit = { at: 0, command: { do: 'edit', edits } } as const;
    const run = new Run(
      when === 'at the start'
        ? { ...origin, edits, agenda: deeds }
        : { ...origin, agenda: [edit, ...deeds] },
    );
    let moment = run.at(0, 0);
    while (moment.safety.violations.length === 0) moment = run.next(0, moment);
    const mended = rerun(run, 0, moment)!;
    expect(mended.tip.safety.violations).toEqual([]);
    expect(mended.tip.world.edits).toEqual({});
    expect(repeatedBy(run, mended.id)).toBe(0);
  });

  it('leaves no branch when it is cancelled', () => {
    const { run, moment } = shown('votes-for-anyone');
    const playing = rerunning(run, 0, moment);
    const { value: share } = playing.next();
    expect(share).toBeGreaterThan(0);
    expect(run.branches).toHaveLength(2);
    playing.return(null);
    expect(run.branches).toHaveLength(1);
  });

  it.each(all)('repeats all commands at the same times, for the bug %s', (name) => {
    const { run, moment } = shown(name);
    const mended = rerun(run, 0, moment)!;
    expect(commandsOf(run, mended)).toEqual(commandsOf(run, run.branch(0)));
    // Not longer than the run itself, apart from one more event in its last ms.
    expect(mended.tip.world.time).toBeLessThanOrEqual(moment.world.time);
  });

  it('returns null when no bug is active', () => {
    const run = new Run({ seed: 1 });
    expect(rerun(run, 0, run.at(0, 0))).toBeNull();
    const on = run.act(0, run.at(0, 0), { at: 5, command: put('one-timer') });
    const off = run.act(on.id, on.tip, { at: 9, command: put(null) });
    expect(rerun(run, off.id, off.tip)).toBeNull();
  });

  it('forks just before the user switched the bug on', () => {
    const run = new Run({ seed: 1 });
    const until = (ms: number) => {
      let { tip } = run.branch(0);
      while (run.nextAt(0, tip) <= ms) tip = run.next(0, tip);
      return tip;
    };
    const before = until(400);
    run.act(0, before, { at: 410, command: put('vote-forgotten') });
    run.act(0, until(450), { at: 450, command: { do: 'kill', node: 'S3' } });
    run.act(0, until(480), { at: 480, command: { do: 'restart', node: 'S3' } });
    const mended = rerun(run, 0, until(600))!;
    expect(run.at(mended.id, mended.fork)).toEqual(before);
    const vote = (branch: number) =>
      run.atTime(branch, 470).world.servers.find(({ id }) => id === 'S3')?.node.votedFor;
    expect([vote(0), vote(mended.id)]).toEqual([null, before.world.servers[2]?.node.votedFor]);
    expect(commandsOf(run, mended)).toEqual(commandsOf(run, run.branch(0)));
  });

  it('drops the corresponding message, although it has another id', () => {
    // With correct Raft, S1 no longer leads by then, and has sent less.
    const { was, is } = dropped(
      'reply-term-ignored',
      ({ from, to, sentAt }) => from === 'S2' && to === 'S3' && sentAt > 290,
    );
    expect(is.facts).toMatchObject([{ kind: 'message-dropped', from: 'S2', to: 'S3' }]);
    expect(is).not.toMatchObject({ command: { exchange: was } });
  });

  it('refuses to drop a message that correct Raft never sent', () => {
    const { is } = dropped('half-is-majority', ({ path }) => path === '/append_entries');
    expect(is.facts).toMatchObject([{ kind: 'command-refused', reason: 'no-such-message' }]);
  });
});

/** Memory-only nodes that elect two leaders in one term, present from the start or from 50 ms on. */
function forgetful(start: 0 | 50, more: Partial<Origin> = {}) {
  const { agenda = [] } = runs['vote-forgotten'];
  const scripted = agenda.map(({ at, ...command }) => ({ at: at + start, command }));
  const begun = { do: 'cluster', nodes: 3, preset: 'memory-only' } as const;
  const run = new Run({
    seed: 1,
    settings: { latency: [10, 10] },
    ...(start === 0 && { preset: 'memory-only' }),
    agenda: start === 0 ? scripted : [{ at: start, command: begun }, ...scripted],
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
      const { run, moment } = forgetful(start);
      const mended = rerun(run, 0, moment)!;
      expect(mended).toMatchObject({ parent: 0, forkAt: start });
      expect(mended.tip.world.preset).toBe('figure-2');
      expect(mended.tip.safety.violations).toEqual([]);
      expect(moment.world.time).toBe(start + 90);
      const [begun, ...others] = commandsOf(run, mended);
      expect(begun).toEqual([start, { do: 'cluster', nodes: 3, preset: 'figure-2' }]);
      expect(others).toEqual(
        commandsOf(run, run.branch(0)).filter(([, one]) => one.do !== 'cluster'),
      );
      expect(firstDifference(run, 0, mended.id)).toMatchObject({
        isInRerun: true,
        timedFact: { at: start + 80, fact: { kind: 'vote-refused', reason: 'already-voted' } },
      });
      expect(repeatedBy(run, mended.id)).toBe(0);
    },
  );

  it('removes an active bug before it changes the preset', () => {
    const { run, moment } = forgetful(0);
    const branch = run.act(0, run.at(0, 0), { at: 0, command: put('half-is-majority') });
    expect(cureOf(run, branch.tip)?.command).toEqual(put(null));
    expect(cureOf(run, moment)?.command.do).toBe('cluster');
  });

  it('returns null when the nodes began with data on their disks', () => {
    const { run, moment } = forgetful(0, { disks: [{ currentTerm: 0, votedFor: null, log: [] }] });
    expect(rerun(run, 0, moment)).toBeNull();
  });

  it('is not detected when the user chose Figure 2 later, or when nothing broke', () => {
    const figure2 = { do: 'cluster', nodes: 3, preset: 'figure-2' } as const;
    const { run } = forgetful(0);
    const later = run.act(0, run.at(0, 4), { at: 40, command: figure2 });
    expect(repeatedBy(run, later.id)).toBeNull();
    const fine = new Run({ seed: 1, preset: 'memory-only' });
    for (let i = 0; i < 9; i++) fine.next(0, fine.branch(0).tip);
    const { id } = fine.act(0, fine.at(0, 0), { at: 0, command: figure2 });
    expect(repeatedBy(fine, id)).toBeNull();
  });
});

/** A new cluster after these commands. */
function after(...commands: readonly Command[]): Moment {
  let moment = begin({ seed: 1 });
  for (const command of commands) moment = act(moment, { at: 0, command });
  return moment;
}

function names(...commands: readonly Command[]) {
  return mistakesAt(after(...commands)).map(({ mistake, node }) => [mistake, node]);
}

describe('the active bugs', () => {
  it('include the event that switched them on', () => {
    expect(mistakesAt(after({ do: 'meet' }, put('one-timer')))).toEqual([
      { mistake: 'one-timer', node: null, event: 2 },
    ]);
  });

  it('are one per node, and a cluster-wide bug replaces them all', () => {
    expect(names(put('one-timer'), put('tail-kept', 'S2'))).toEqual([
      ['one-timer', null],
      ['tail-kept', 'S2'],
    ]);
    expect(names(put('tail-kept', 'S2'), put('log-forgotten', 'S2'))).toEqual([
      ['log-forgotten', 'S2'],
    ]);
    expect(names(put('tail-kept', 'S2'), put('one-timer'))).toEqual([['one-timer', null]]);
    expect(names(put('tail-kept', 'S2'), put(null))).toEqual([]);
  });

  it('are cleared when the cluster is replaced', () => {
    expect(names(put('one-timer'), { do: 'cluster', nodes: 5, preset: 'figure-2' })).toEqual([]);
  });
});

function differenceIn(name: MistakeName) {
  const { run, moment } = shown(name);
  return firstDifference(run, 0, rerun(run, 0, moment)!.id);
}

describe('the first difference of a rerun', () => {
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

function put(mistake: MistakeName | null, node: string | null = null): Command {
  return { do: 'mistake', mistake, node };
}

describe('the original of a rerun', () => {
  it('is found when the rerun forks just before the bug', () => {
    const { run, moment } = shown('vote-forgotten');
    const { id } = rerun(run, 0, moment)!;
    expect(repeatedBy(run, id)).toBe(0);
    expect(repeatedBy(run, 0)).toBeNull();
  });

  it('is null when the user only switched the bug off later', () => {
    const { run } = shown('vote-forgotten');
    const { id } = run.act(0, run.at(0, 5), { at: 30, command: put(null) });
    expect(repeatedBy(run, id)).toBeNull();
  });

  it('is the branch with a violation when several have the bug', () => {
    const { run } = shown('vote-forgotten');
    // Another branch, on which S3 does not return.
    const early = run.at(0, 5);
    const other = run.act(0, early, { at: early.world.time, command: { do: 'kill', node: 'S3' } });
    const { id } = rerun(run, other.id, other.tip)!;
    expect(repeatedBy(run, id)).toBe(0);
  });
});
