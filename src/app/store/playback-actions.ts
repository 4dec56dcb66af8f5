import type { Moment } from '../../core/history/moment.js';
import type { Here } from './run-cursor.js';
import { hold, offer } from './active-tool.js';
import { lettersOf, type Looking } from './view-actions.js';
import { glide } from './playback.js';
import { differOnlyInMotion, planRedraws } from './redraws.js';
import { slice } from './time-slicing.js';
import { quietSpeed, shiftSpeed } from './speeds.js';
import type { Stop } from './state.js';

export function playing(here: Here, view: Looking, pausesAtLetters: boolean) {
  const { getState: get, setState: set } = here.store;
  const redraws = planRedraws();

  /** The time of the next bookmark at which to pause, in ms; Infinity if there is none. */
  function nextLetter(): number {
    const { subject, watched, tool } = get();
    const isLed = watched !== null || tool !== null || subject?.name == null;
    if (!pausesAtLetters || isLed) return Infinity;
    const { time: now } = here.playhead;
    const ahead = lettersOf(subject, here.branch).filter(([, time]) => time > now);
    return Math.min(...ahead.map(([, time]) => time));
  }

  const stopAt = (moment: Moment): Stop => get().tool?.stopAt?.(moment) ?? null;

  return {
    /**
     * Advances a playing run. `now` is the time of the frame in ms. The run pauses at an event that violates a
     * safety property.
     */
    tick(realMs: number, now: number): void {
      const { playing: isPlaying, speed, preferences, follows, watched } = get();
      if (!isPlaying) return;
      const { course, visible } = here;
      const letter = nextLetter();
      const end = Math.min(here.edge, letter);
      const passes = follows ? Math.max(0, end - here.playhead.time) / speed : realMs;
      const pace = { speed, quiet: preferences.skipQuiet ? quietSpeed(speed) : speed };
      let before = here.playhead.moment;
      let holds = true;
      let stop: Stop = null;
      const isOver = slice();
      here.playhead = glide(here.playhead, passes, pace, course, {
        before: (moment) => course.nextAt(moment) > letter || (stop = stopAt(moment)) === 'before',
        after(moment) {
          holds = here.absorb(moment, before);
          before = moment;
          // If there are too many events for the page to keep up, time passes more slowly.
          return !holds || stop === 'after' || isOver();
        },
      });
      const { moment, time } = here.playhead;
      if (time > end || time === letter) {
        here.playhead = { moment, time: end };
        if (watched === null) stop = 'after';
        else if (speed >= 1 && !follows) set({ follows: true });
      }
      if (!holds || stop !== null) here.pause();
      else if (differOnlyInMotion(get().moment, moment)) {
        here.hold(null);
        if (redraws.isDue(now)) here.publish();
      } else if (redraws.mayChange(now)) here.publish();
      else here.hold(visible);
    },

    /** Plays the run. This ends manual control. */
    play(): void {
      if (offer(here, (tool) => tool.goOn?.('play'))) return;
      if (get().tool?.name === 'by-hand') hold(here, null);
      view.uncover();
      set({ playing: true, stoppedUnseen: false });
    },

    pause: () => here.pause(),

    toggle(): void {
      if (get().playing) here.pause();
      else this.play();
    },

    pauseUnseen(): void {
      const { playing: isPlaying, watched } = get();
      if (!isPlaying || watched !== null) return;
      here.pause();
      set({ stoppedUnseen: true });
    },

    setSpeed(speed: number): void {
      set({ speed, follows: get().follows && speed >= 1 });
    },

    shiftSpeed(by: number): void {
      this.setSpeed(shiftSpeed(get().speed, by));
    },
  };
}
