import { Run } from '../../core/history/run.js';
import type { Subject } from '../../teaching/scenarios/document.js';
import type { Origin } from '../../core/simulation/world.js';
import type { Here } from './run-cursor.js';
import type { Playhead } from './playback.js';
import type { Place } from './state.js';
import type { Watched } from './live-source.js';

/** Actions that open another run or real nodes, and that return to the previous run. */
export function visiting(here: Here) {
  const { getState: get, setState: set } = here.store;
  /** The position that the user left when the visible run opened. */
  let exited: Place | null = null;
  /** The position in the simulated run while real nodes are shown. */
  let aside: Place | null = null;

  function lookAway(): void {
    get().watched?.close();
    aside = null;
    set({ watched: null, follows: false });
  }

  /** The position in the simulated run, even while real nodes are shown. */
  function place(): Place {
    const { speed, subject, left } = get();
    const { run, branch, playhead } = here;
    return aside ?? { run, branch: branch.id, playhead, speed, subject, left };
  }

  /**
   * Lets the user return to the current run. Scenarios can be reopened from their list, so they are kept only if the
   * user changed them.
   */
  function makeRoom(): void {
    const left = place();
    exited = left;
    const isTouched = left.run.branches.some(({ actions }) => actions.length > 0);
    const isOwn = left.subject === null && left.playhead.moment.world.events > 0;
    const isLesson = left.subject?.lesson !== undefined;
    if (left.run.isSeen || isOwn || (isTouched && !isLesson)) set({ before: left });
  }

  return {
    place,

    /** The position that the user left when the visible run opened; null for the first run. */
    exited: (): Place | null => exited,

    begin(origin: Origin): void {
      const { watched } = get();
      if (watched !== null) {
        watched.refuse();
        return;
      }
      makeRoom();
      const run = new Run(origin);
      here.run = run;
      here.take(run, 0, { moment: run.at(0, 0), time: 0 }, null);
    },

    open(other: Run, on: number, there: Playhead, subject: Subject | null): void {
      makeRoom();
      lookAway();
      set({ playing: false });
      here.run = other;
      here.take(other, on, there, subject);
    },

    returnTo({ run, branch, playhead, subject, speed, left }: Place): void {
      this.open(run, branch, playhead, subject);
      set({ speed, left });
    },

    /** Returns to the previous run at its last position. The current one becomes the previous run. */
    comeBack(): void {
      const { before } = get();
      if (before === null) return;
      set({ before: null });
      this.returnTo(before);
    },

    /** Shows real nodes. The simulated run keeps its position. */
    watch(watched: Watched): void {
      const left = place();
      lookAway();
      aside = left;
      const { tip } = watched.chronicle.branch(0);
      here.take(watched.chronicle, 0, { moment: tip, time: tip.world.time }, get().subject);
      set({ watched });
      this.follow();
    },

    /** Returns to the run at its last position. */
    unwatch(): void {
      const left = place();
      lookAway();
      set({ playing: false, speed: left.speed });
      here.take(left.run, left.branch, left.playhead, get().subject);
      set({ left: left.left });
    },

    follow(): void {
      set({ playing: true, speed: 1, follows: true, asked: null });
    },

    /** Updates the panels after a live or recorded run has grown. */
    grown(): void {
      here.branch = here.whole;
      set({ branch: here.branch });
    },
  };
}
