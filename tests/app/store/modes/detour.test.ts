import { describe, expect, it } from 'vitest';
import { loadScenario } from '../../../../src/teaching/scenarios/load-scenario.js';
import { toRunDocument, openRunDocument } from '../../../../src/app/store/runs/run-document.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { detourStartOf } from '../../../../src/app/store/modes/detour.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { handleEscapeKey } from '../../../../src/app/shell/escape-key.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

const openOwnRun = () => createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);

function openScenario(): Raftarium {
  const raftarium = openOwnRun();
  const document = loadScenario('replication');
  const runDescription = { name: 'replication', title: null, watch: null, expect: null } as const;
  openRunDocument(raftarium, { ...document, runDescription });
  return raftarium;
}

function openClass(): Raftarium {
  const raftarium = openScenario();
  raftarium.setPresenting(true);
  return raftarium;
}

const positionOf = (raftarium: Raftarium) => ({
  branch: raftarium.branch().id,
  time: raftarium.playhead().time,
  events: raftarium.playhead().moment.world.events,
  tab: raftarium.store.getState().tab,
});

const step = (raftarium: Raftarium, times: number, direction: 1 | -1 = 1) => {
  for (let i = 0; i < times; i++) raftarium.stepOver(direction);
};

describe('A detour', () => {
  const exits = {
    Exit: (raftarium: Raftarium) => raftarium.exit(),
    'a step back past its start': (raftarium: Raftarium) => {
      while (raftarium.branch().parent !== null) raftarium.stepOver(-1);
    },
  };
  const runs = { 'a scenario': openScenario, 'a class': openClass };
  const cases = Object.entries(runs).flatMap(([run, open]) =>
    Object.entries(exits).map(([way, goBack]) => ({ run, open, way, goBack })),
  );

  it.each(cases)(
    'from $run ends with $way, and the run continues unchanged',
    { tags: 'slow' },
    ({ open, goBack }) => {
      const [raftarium, other] = [open(), open()];
      step(raftarium, 4);
      // Between two events
      raftarium.seekBy(0.5);
      const before = positionOf(raftarium);
      raftarium.inspect({ kind: 'node', id: 'S1' });
      raftarium.dispatch({ do: 'kill', node: 'S1' });
      step(raftarium, 3);
      raftarium.dispatch({ do: 'kill', node: 'S2' });
      step(raftarium, 2);
      goBack(raftarium);
      expect(positionOf(raftarium)).toEqual(before);

      step(raftarium, 5);
      step(other, 9);
      expect(raftarium.playhead().moment.world).toEqual(other.playhead().moment.world);
      // The detour stays.
      expect(raftarium.run().branches.map(({ actions }) => actions.length)).toEqual([0, 2]);
    },
  );

  it.each([false, true])('never starts in free play (presenting: %s)', (presenting) => {
    const raftarium = openOwnRun();
    raftarium.setPresenting(presenting);
    step(raftarium, 4);
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    expect(raftarium.run().branches).toHaveLength(1);
    step(raftarium, 2, -1);
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    expect(raftarium.run().branches).toHaveLength(2);
    expect(detourStartOf(raftarium.store.getState())).toBeNull();
    const position = positionOf(raftarium);
    handleEscapeKey(raftarium);
    raftarium.exitAll();
    expect(positionOf(raftarium)).toEqual(position);
  });

  it('can still be ended after switching to another run and back', () => {
    const raftarium = openScenario();
    step(raftarium, 4);
    const before = positionOf(raftarium);
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    raftarium.startNewRun(DEFAULT_RUN_ORIGIN);
    raftarium.returnToPreviousRun();
    handleEscapeKey(raftarium);
    expect(positionOf(raftarium)).toEqual(before);
  });

  it('ends when the branch that it would return to is deleted', () => {
    const raftarium = openScenario();
    step(raftarium, 4);
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    const { id } = raftarium.branch();
    raftarium.goToBranch(id);
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    expect(detourStartOf(raftarium.store.getState())?.branch).toBe(id);
    raftarium.removeBranch(id);
    expect(detourStartOf(raftarium.store.getState())).toBeNull();
  });

  it('is saved with its run', () => {
    const raftarium = openScenario();
    step(raftarium, 4);
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    step(raftarium, 3);
    const reopened = openOwnRun();
    expect(openRunDocument(reopened, toRunDocument(raftarium))).toEqual([]);
    expect(reopened.playhead().moment.world).toEqual(raftarium.playhead().moment.world);
    expect(reopened.run().toData()).toEqual(raftarium.run().toData());
  });
});
