import { Run } from '../../core/history/run.js';
import type { Subject } from '../../teaching/scenarios/document.js';
import type { Origin } from '../../core/simulation/world.js';
import type { Here } from './run-cursor.js';
import type { Playhead } from './playback.js';
import type { Place } from './state.js';
import type { Watched } from './live-source.js';

/** Opens other runs and real processes, and leads back to the earlier run. */
export function visiting(here: Here) {
  const { getState: get, setState: set } = here.store;
  /** The place that the user left when the visible run opened. */
  let exited: Place | null = null;
  /** The place in the page's own run while real processes are shown. */
  let aside: Place | null = null;

  function lookAway(): void {
    get().watched?.close();
    aside = null;
    set({ watched: null, follows: false });
  }

  /** The place in the page's own run, even while real processes are shown. */
  function place(): Place {
    const { speed, subject, left } = get();
    const { run, branch, playhead } = here;
    return aside ?? { run, branch: branch.id, playhead, speed, subject, left };
  }

  /**
   * Keeps the current run, so the user can return to it. Prepared runs are always at hand, so they are kept only if
   * the user acted in them.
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

    /** The place that the user left when the visible run opened; null for the first one. */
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

    /** Opens another run at a place in it. */
    open(other: Run, on: number, there: Playhead, subject: Subject | null): void {
      makeRoom();
      lookAway();
      set({ playing: false });
      here.run = other;
      here.take(other, on, there, subject);
    },

    /** Opens a run as it was left. */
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

    /** Shows real processes instead of the run, which stays where it is. */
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

    /** Follows the real processes live. */
    follow(): void {
      set({ playing: true, speed: 1, follows: true, asked: null });
    },

    /** Publishes events of real processes. */
    grown(): void {
      here.branch = here.whole;
      set({ branch: here.branch });
    },
  };
}
