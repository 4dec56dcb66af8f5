import type { Moment } from '../../core/history/moment.js';
import type { Branching } from './branch-actions.js';
import { isAside, leadsOut } from './detour.js';
import type { Here } from './run-cursor.js';
import { offer } from './active-tool.js';
import { landmarkFrom, type Landmark } from './landmarks.js';
import type { Looking } from './view-actions.js';
import { runTo } from './playback.js';
import { slice } from './time-slicing.js';
import { lastBefore, stepsOn } from './stepping.js';
import { lessonProgressOf } from './state.js';

/** Actions that move the playhead, step by step or to any moment. They all pause the run. */
export function travelling(here: Here, view: Looking, branches: Branching) {
  const { getState: get, setState: set } = here.store;
  const peek = (moment: Moment) => here.peek(moment);

  const stepsFrom = (moment: Moment) =>
    get().preferences.everyEvent ? 1 : stepsOn(moment, peek, get().subject?.marks);

  /**
   * Advances to the next event, or only to its time if there is a question about it. Returns false if the run should
   * stop there.
   */
  function goOn(): boolean {
    const { moment: before, time } = here.playhead;
    set({ greets: false });
    const stop = get().tool?.stopAt?.(before) ?? null;
    if (stop === 'before') {
      here.playhead = { moment: before, time: Math.max(time, here.course.nextAt(before)) };
      return false;
    }
    const moment = here.course.next(before);
    const holds = here.absorb(moment, before);
    here.playhead = { moment, time: Math.max(time, moment.world.time) };
    return holds && stop === null;
  }

  return {
    /** Advances to the next event, or only to its time if there is a question about it. */
    step(): void {
      goOn();
      here.pause();
    },

    /** The moment to which the next step leads. */
    ahead(): Moment {
      const { moment } = here.playhead;
      let ahead = moment;
      const steps = stepsFrom(moment);
      for (let i = 0; i < steps; i++) ahead = peek(ahead);
      return ahead;
    },

    stepBack(): void {
      here.goTo(Math.max(0, here.playhead.moment.world.events - 1));
    },

    /** Steps in either direction, past heartbeats and lost messages, unless the user wants to see every event. */
    stepOver(direction: 1 | -1): void {
      if (offer(here, (tool) => (direction === 1 ? tool.goOn?.('step') : tool.goBack?.()))) return;
      const { preferences, tool, presenting, lecture } = get();
      const { everyEvent } = preferences;
      // A lesson opens the lecture's next item itself, after its last step.
      const isLed =
        lessonProgressOf(tool) !== undefined || isAside({ ...get(), branch: here.branch });
      if (presenting && !isLed && lecture?.turn(direction) === true) return;
      view.uncover();
      const { moment } = here.playhead;
      if (direction === -1) {
        const to = everyEvent ? Math.max(0, moment.world.events - 1) : lastBefore(moment);
        if (leadsOut({ ...get(), branch: here.branch }, to)) branches.endDetour();
        else here.goTo(to);
        return;
      }
      let steps = stepsFrom(moment);
      while (goOn() && steps > 1) steps--;
      here.pause();
    },

    /** Moves the playhead by this many simulated ms, but never before the start. */
    moveBy(ms: number): void {
      const { playhead, shown, branch } = here;
      const time = Math.max(0, Math.min(playhead.time + ms, here.edge));
      if (ms > 0) here.moveTo(runTo(playhead, time, here.course));
      else here.moveTo({ moment: shown.atTime(branch.id, time), time });
    },

    /** Moves the playhead towards a time in ms, as far as possible without blocking the page. */
    moveTowards(time: number): void {
      here.moveTo(runTo(here.playhead, Math.min(time, here.edge), here.course, slice()));
    },

    /** `time` is in simulated ms. */
    greet(time: number): void {
      this.moveBy(time - here.playhead.time);
      set({ greets: true });
    },

    /** Goes to a time in ms, within the existing part of the branch. */
    seekTime(ms: number): void {
      const moment = here.shown.atTime(here.branch.id, Math.max(0, ms));
      const end = Math.max(moment.world.time, here.whole.tip.world.time);
      here.moveTo({ moment, time: Math.max(moment.world.time, Math.min(ms, end)) });
    },

    /** Goes to the moment after a number of events. Throws a RangeError if this branch has fewer. */
    seek: (events: number) => here.goTo(events),

    toStart: () => here.goTo(0),

    toEnd: () => here.goTo(here.whole.tip.world.events),

    /** Goes to the next or previous landmark. Returns false if there is none. */
    jump(landmark: Landmark, direction: 1 | -1): boolean {
      const { events } = here.playhead.moment.world;
      const target = landmarkFrom(here.whole, landmark, events, direction);
      if (target !== null) here.goTo(target);
      return target !== null;
    },
  };
}
