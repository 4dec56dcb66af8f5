import { describe, expect, it } from 'vitest';
import { scenarioCalled } from '../../../src/teaching/scenarios/library.js';
import { documentOf, openDocument } from '../../../src/app/store/run-document.js';
import { opening } from '../../../src/app/store/default-run.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { leave } from '../../../src/app/shell/escape-key.js';
import { preferences } from '../../support/preferences.js';

const own = () => createRaftarium(opening, preferences);

function scenario(): Raftarium {
  const raftarium = own();
  const document = scenarioCalled('replication');
  const subject = { name: 'replication', title: null, watch: null, expect: null } as const;
  openDocument(raftarium, { ...document, subject });
  return raftarium;
}

function lecture(): Raftarium {
  const raftarium = own();
  raftarium.present(true);
  return raftarium;
}

const place = (raftarium: Raftarium) => ({
  branch: raftarium.branch().id,
  time: raftarium.playhead().time,
  events: raftarium.playhead().moment.world.events,
  tab: raftarium.store.getState().tab,
});

const step = (raftarium: Raftarium, times: number, direction: 1 | -1 = 1) => {
  for (let i = 0; i < times; i++) raftarium.stepOver(direction);
};

describe('A detour', () => {
  const ways = {
    Escape: (raftarium: Raftarium) => leave(raftarium),
    'a step back past its start': (raftarium: Raftarium) => {
      while (raftarium.branch().parent !== null) raftarium.stepOver(-1);
    },
  };
  const runs = { 'a scenario': scenario, 'a lecture': lecture };
  const all = Object.entries(runs).flatMap(([run, open]) =>
    Object.entries(ways).map(([way, goBack]) => ({ run, open, way, goBack })),
  );

  it.each(all)('from $run ends with $way, and the run continues unchanged', ({ open, goBack }) => {
    const [raftarium, other] = [open(), open()];
    step(raftarium, 4);
    // Between two events
    raftarium.moveBy(0.5);
    const before = place(raftarium);
    raftarium.inspect({ kind: 'node', id: 'S1' });
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    step(raftarium, 3);
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    step(raftarium, 2);
    goBack(raftarium);
    expect(place(raftarium)).toEqual(before);

    step(raftarium, 5);
    step(other, 9);
    expect(raftarium.playhead().moment.world).toEqual(other.playhead().moment.world);
    // The detour stays.
    expect(raftarium.run().branches.map(({ actions }) => actions.length)).toEqual([0, 2]);
  });

  it('from the past of the user’s own run returns to its start on Escape', () => {
    const raftarium = own();
    step(raftarium, 4);
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    expect(raftarium.store.getState().left).toBeNull();
    step(raftarium, 4);
    step(raftarium, 6, -1);
    const before = place(raftarium);
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    // Stepping back shows your own run again, not the one before.
    step(raftarium, 2, -1);
    expect(raftarium.branch().id).not.toBe(before.branch);
    leave(raftarium);
    expect(place(raftarium)).toEqual(before);
  });

  it('can still be ended after switching to another run and back', () => {
    const raftarium = scenario();
    step(raftarium, 4);
    const before = place(raftarium);
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    raftarium.begin(opening);
    raftarium.comeBack();
    leave(raftarium);
    expect(place(raftarium)).toEqual(before);
  });

  it('is saved with its run', () => {
    const raftarium = scenario();
    step(raftarium, 4);
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    step(raftarium, 3);
    const again = own();
    expect(openDocument(again, documentOf(raftarium))).toEqual([]);
    expect(again.playhead().moment.world).toEqual(raftarium.playhead().moment.world);
    expect(again.run().data()).toEqual(raftarium.run().data());
  });
});
