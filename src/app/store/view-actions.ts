import { isTask } from '../../teaching/scenarios/names.js';
import type { StoreApi } from 'zustand/vanilla';
import type { Branch } from '../../core/history/run-source.js';
import type { Subject } from '../../teaching/scenarios/document.js';
import type { Problem } from '../../core/history/schema.js';
import type { Notes } from '../../teaching/scenarios/notes.js';
import type { Trail } from '../../teaching/explain/causal-chain.js';
import type { Preferences } from './preferences.js';
import type {
  Above,
  Lecture,
  Lens,
  Opening,
  Selection,
  Sheet,
  State,
  Tab,
  View,
  Window,
} from './state.js';

export function remarkAt({ remark, branch, moment }: State): string | null {
  const isHere = remark?.branch === branch.id && remark.events === moment.world.events;
  return isHere ? remark.text : null;
}

/** The bookmarks of a scenario with their times in ms, up to the user's first action. */
export function lettersOf({ marks = {} }: Subject, { actions }: Branch): readonly Letter[] {
  const last = actions[0]?.timed.at ?? Infinity;
  return Object.entries(marks).filter(([, time]) => time <= last);
}

type Letter = readonly [letter: string, time: number];

/** The bookmark at which the run is paused, or null. */
export function letterAt({ subject, watched, playing, branch, moment }: State): string | null {
  if (playing || watched !== null || subject?.name == null) return null;
  // Its text no longer applies once the user has acted, even at the same time.
  if ((branch.actions[0]?.after ?? Infinity) < moment.world.events) return null;
  const here = lettersOf(subject, branch).find(([, time]) => time === moment.world.time);
  return here?.[0] ?? null;
}

export type Looking = ReturnType<typeof looking>;

/** Changes the view of a run, but never the run or the position in it. */
export function looking({ getState: get, setState: set }: StoreApi<State>) {
  return {
    /** Shows a part of the run on the timeline; null shows all of it. */
    look(window: Window | null): void {
      set({ window });
    },

    tellSubject(subject: Subject): void {
      set({ subject });
    },

    /** Leaving the space-time diagram resets the zoom, which it shares with the timeline. */
    show(view: View): void {
      const { view: before, window } = get();
      set({ view, window: before === 'space-time' && view !== before ? null : window });
    },

    /** Shows why something could not be opened. An empty list clears the message. */
    complain(problems: readonly Problem[]): void {
      set({ problems });
    },

    /** Shows notes on the run that was opened; null once the user has closed them. */
    note(notes: Notes | null): void {
      set({ notes });
    },

    /** Shows the progress of a run that is being opened; null if there is none, or to cancel it. */
    tellOpening(opening: Opening | null): void {
      if (get().opening !== opening) set({ opening });
    },

    /** Offers to attach the page to real nodes at some addresses; null closes the offer. */
    offer(offered: string | null): void {
      set({ offered });
    },

    /** Adds a note to the visible moment; null removes it. */
    remark(text: string | null): void {
      const { branch, moment } = get();
      const remark = text && { text, branch: branch.id, events: moment.world.events };
      set({ remark: remark === '' ? null : remark });
    },

    /** If one node's view is shown, selecting another node switches to that node's view. */
    select(selection: Selection | null): void {
      const { lens } = get();
      set({ selection });
      if (lens !== null && selection?.kind === 'node') {
        set({ lens: { ...lens, node: selection.id } });
      }
    },

    /** Selects an element and opens its details. A challenge stays in view until the second press on a node. */
    inspect(selection: Selection): void {
      const { tab, subject, selection: before } = get();
      this.select(selection);
      const isFirst =
        selection.kind === 'node' && !(before?.kind === 'node' && before.id === selection.id);
      if (isFirst && tab === 'subject' && subject !== null && isTask(subject)) return;
      this.cover('state');
    },

    /** Opens a tab but keeps `baseTab`, to return to later. */
    cover(tab: Tab): void {
      set({ tab, sheet: null, tall: false });
    },

    /** Opens a tab of the panel. The log tab closes the panel. */
    turnTo(tab: Tab): void {
      set({ tab, beneath: tab, sheet: null, tall: false });
    },

    /** Opens a sheet, or closes it if it is open already. Null closes any sheet. */
    unfold(sheet: Sheet | null): void {
      set({ sheet: get().sheet === sheet ? null : sheet, tall: false });
    },

    /** Expands the open panel or sheet over the cluster. The next one opens small again. */
    pull(tall: boolean): void {
      set({ tall });
    },

    openAbove(above: Above | null): void {
      set({ above, sheet: null });
    },

    /** Turns presenter mode on or off: large text, the cluster with the log or the lesson, and no selection. */
    present(presenting: boolean): void {
      set({ presenting, sheet: null });
      if (!presenting) {
        get().desk?.close();
        set({ desk: null });
        return;
      }
      set({ selection: null });
      this.turnTo(get().subject?.lesson === undefined ? 'log' : 'subject');
    },

    /** Null once the window is closed. */
    openDesk(desk: State['desk']): void {
      set({ desk });
    },

    teach(lecture: Lecture): void {
      set({ lecture });
    },

    /** In a lecture, a sheet or the details of an element must not cover what happens next. */
    uncover(): void {
      const { presenting, beneath } = get();
      if (presenting) this.turnTo(beneath);
    },

    /** Highlights an event and its causes. The highlight ends when the run moves on. */
    explain(explained: Trail | null): void {
      set({ explained });
    },

    /** Shows the cluster as one node sees it; null returns to the full view. */
    lookThrough(lens: Lens | null): void {
      set({ lens });
    },

    prefer(changed: Partial<Preferences>): void {
      set({ preferences: { ...get().preferences, ...changed } });
    },
  };
}
