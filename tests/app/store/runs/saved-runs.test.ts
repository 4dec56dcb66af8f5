// @module-tag slow
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { SavedRunReplayer } from '../../../../src/core/history/saved-run-replayer.js';
import { rerunWithCorrectRaft } from '../../../../src/core/history/corrected-rerun.js';
import {
  CURRENT_LEADER_ALIAS,
  type SimulationCommand,
} from '../../../../src/core/simulation/command.js';
import { runGeneratorToEnd } from '../../../../src/core/util/progress-generators.js';
import { isInFlight } from '../../../../src/core/simulation/exchange.js';
import { decodeRunLink, encodeRunLink } from '../../../../src/formats/run-link.js';
import { toRunDocument, openRunDocument } from '../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

/** A user's actions; numbers are ms or positions, modulo the available range. */
const actions: Readonly<Record<string, (raftarium: Raftarium, n: number) => void>> = {
  play(raftarium, n) {
    raftarium.play();
    for (let frame = 0; frame < 1 + (n % 30); frame++) raftarium.tick(16 + (n % 7) / 3, frame * 16);
    raftarium.pause();
  },
  step: (raftarium) => raftarium.stepEvent(),
  stepOver: (raftarium, n) => raftarium.stepOver(n % 3 === 0 ? -1 : 1),
  stepBack: (raftarium) => raftarium.stepBackEvent(),
  moveBy: (raftarium, n) => raftarium.seekBy(n - 250),
  seekTime: (raftarium, n) => raftarium.seekTime(n + 0.5 * (n % 2)),
  toEnd: (raftarium) => raftarium.seekEnd(),
  untilNext(raftarium) {
    raftarium.setTool({ name: 'members', stopAt: () => 'before' });
    raftarium.stepEvent();
    raftarium.setTool(null);
  },
  speed: (raftarium, n) => raftarium.setSpeed([0.02, 0.2, 1, 5][n % 4]!),
  branch(raftarium, n) {
    const all = raftarium.run().branches;
    raftarium.goToBranch(all[n % all.length]!.id);
  },
  remove(raftarium, n) {
    const all = raftarium.run().branches.slice(1);
    if (all.length > 2) raftarium.removeBranch(all[n % all.length]!.id);
  },
  rerun(raftarium) {
    const branch = runGeneratorToEnd(
      rerunWithCorrectRaft(raftarium.run(), raftarium.branch().id, raftarium.playhead().moment),
    );
    if (branch !== null) raftarium.goToBranch(branch.id);
  },
  act(raftarium, n) {
    const { exchanges } = raftarium.playhead().moment.world;
    const flying = exchanges.filter(isInFlight);
    const exchange = flying[n % Math.max(1, flying.length)]?.id ?? 1;
    const node = `S${1 + (n % 3)}`;
    const commands: readonly SimulationCommand[] = [
      { do: 'request', to: CURRENT_LEADER_ALIAS, command: `SET x = ${n}` },
      { do: 'request', to: node, command: `SET y = ${n}` },
      { do: 'kill', node },
      { do: 'restart', node },
      { do: 'freeze', node },
      { do: 'thaw', node },
      { do: 'time-out', node },
      { do: 'beat', node },
      { do: 'meet' },
      { do: 'stream', to: CURRENT_LEADER_ALIAS, every: n % 2 === 0 ? 30 : null },
      { do: 'partition', groups: [[node]] },
      { do: 'heal-all' },
      { do: 'deliver', exchange },
      { do: 'drop', exchange },
      { do: 'duplicate', exchange },
      { do: 'weather', strength: (n % 3) / 4 },
      { do: 'mistake', mistake: n % 3 === 0 ? null : 'vote-forgotten', node: null },
    ];
    raftarium.dispatch(commands[n % commands.length]!);
  },
};

const agenda = [
  { at: 0, command: { do: 'mistake', mistake: 'votes-for-anyone', node: 'S1' } },
  { at: 0, command: { do: 'meet' } },
  { at: 400, command: { do: 'request', to: CURRENT_LEADER_ALIAS, command: 'SET a = 1' } },
] as const;

const sessions = fc.record({
  seed: fc.nat(),
  agenda: fc.constantFrom([], agenda),
  done: fc.array(
    fc.tuple(
      fc.oneof(
        { weight: 2, arbitrary: fc.constant('act') },
        fc.constantFrom(...Object.keys(actions)),
      ),
      fc.nat(999),
    ),
    { minLength: 10, maxLength: 40, size: 'max' },
  ),
});

it('A run reopens from its link with the same branches and playhead after any actions', async () => {
  await fc.assert(
    fc.property(sessions, async ({ done, ...origin }) => {
      const raftarium = createRaftarium(origin, returningVisitorPreferences);
      for (const [actionName, n] of done) actions[actionName]?.(raftarium, n);
      // A run that is saved before its first event opens after the commands that its script has at time 0.
      fc.pre(raftarium.playhead().moment.world.events > 0);
      const link = await encodeRunLink(toRunDocument(raftarium));
      const read = await decodeRunLink(link ?? '');
      if (!read.ok) throw new Error(JSON.stringify(read.problems));
      const other = createRaftarium({ seed: 0 }, returningVisitorPreferences);
      expect(openRunDocument(other, read.value)).toEqual([]);
      expect(other.run().toData().branches).toEqual(raftarium.run().toData().branches);
      expect(other.playhead().moment).toEqual(raftarium.playhead().moment);
      expect(Math.abs(other.playhead().time - raftarium.playhead().time)).toBeLessThan(1);
      expect(SavedRunReplayer.of(read.value.run).difference).toBeNull();
    }),
    { numRuns: Number(process.env['RUNS'] ?? 40) },
  );
});
