import { createContext, useCallback, useContext, useRef, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { sentencesIn, type Language } from '../../i18n/languages.js';
import type { Messages } from '../../i18n/en/messages.js';
import { unexplainedAt, type PagePart } from '../../teaching/scenarios/hidden-parts.js';
import type { World } from '../../core/simulation/world.js';
import { lessonProgressOf, choosingOf, type State } from '../store/state.js';
import type { Raftarium } from '../store/store.js';
import type { Announcer } from './announcer.js';
import { looksTheSame } from '../store/equal-ignoring-timers.js';
import type { Frames } from './frame-loop.js';

/** Available to every component: the store, the frame loop, and the announcer for screen readers. */
export interface App {
  readonly raftarium: Raftarium;
  readonly frames: Frames;
  readonly announcer: Announcer;
  /** The element whose text size defines 1 rem. */
  readonly root: HTMLElement;
}

const AppContext = createContext<App | null>(null);

export const AppProvider = AppContext.Provider;

export function useApp(): App {
  const app = useContext(AppContext);
  if (app === null) throw new Error('a panel stands outside the page');
  return app;
}

/** Selects a part of the state. The component renders again when that part changes, as compared by `isSame`. */
export function useSlice<Slice>(
  selector: (state: State) => Slice,
  isSame: (before: Slice, now: Slice) => boolean = Object.is,
): Slice {
  const last = useRef<Slice>(undefined);
  return useStore(useApp().raftarium.store, (state) => {
    const now = selector(state);
    if (last.current === undefined || !isSame(last.current, now)) last.current = now;
    return last.current;
  });
}

/** The world, for panels that show neither timers nor messages, so they render less often. */
export function useStill(): World {
  return useSlice((state) => state.moment.world, looksTheSame);
}

/** The nodes' names, starting with S1. The list keeps its identity while the names stay the same. */
export function useIds(): readonly string[] {
  return useSlice(
    (state) => state.moment.world.servers.map(({ id }) => id),
    (before, now) => before.join() === now.join(),
  );
}

/** Minimum time between updates for screen readers while the run plays, in ms. */
const TELL_EVERY = 1000;

/** The state for screen readers: at most a second old while the run plays, otherwise current. */
export function useTold(): State {
  const { store } = useApp().raftarium;
  const subscribe = useCallback(
    (tell: () => void) => {
      let told = -Infinity;
      return store.subscribe(({ playing }) => {
        const now = performance.now();
        if (playing && now - told < TELL_EVERY) return;
        told = now;
        tell();
      });
    },
    [store],
  );
  return useSyncExternalStore(subscribe, store.getState, store.getState);
}

/** A lesson hides the parts that it has not explained yet. Opening one of them shows the whole page. */
export function unexplainedIn({ subject, tool, tab }: State): readonly PagePart[] {
  const taking = lessonProgressOf(tool);
  if (subject?.lesson === undefined || taking === undefined) return [];
  const parts = unexplainedAt(subject.lesson, taking.step);
  const isOpen = tab !== 'subject' && parts.includes(tab === 'log' ? 'log' : 'details');
  return isOpen ? [] : parts;
}

/** True if the page shows real processes instead of its own run. */
export function useWatched(): boolean {
  return useSlice((state) => state.watched !== null);
}

/** True if the run was recorded by another Raft. */
export function useIsSeen(): boolean {
  const { raftarium } = useApp();
  return useSlice(({ watched }) => watched === null && raftarium.run().isSeen);
}

/** The fields that a recorded run does not contain. The page marks them as unknown. */
export function useUntold(): ReadonlySet<string> {
  const { raftarium } = useApp();
  return useSlice(({ watched, branch }) =>
    watched === null ? raftarium.run().untoldOn(branch.id) : NOTHING,
  );
}

const NOTHING: ReadonlySet<string> = new Set();

/** The active tool's name, if that tool has a tab in the panel. */
export function useChoosing(): ReturnType<typeof choosingOf> {
  return useSlice(choosingOf);
}

export function useMessages(): Messages {
  return sentencesIn(useLanguage());
}

/** The text in the current language, for text that is loaded together with its component. */
export function useWordsOf<Words>(catalogue: Readonly<Record<Language, Words>>): Words {
  return catalogue[useLanguage()];
}

function useLanguage(): Language {
  return useSlice((state) => state.preferences.language);
}
