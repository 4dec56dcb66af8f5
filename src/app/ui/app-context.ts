import { createContext, useCallback, useContext, useRef, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { loadedWords, type Language } from '../../i18n/languages.js';
import type { Words } from '../../i18n/en/words.js';
import type { World } from '../../core/simulation/world.js';
import { activePanelToolName, type AppState } from '../store/state/app-state.js';
import type { Raftarium } from '../store/store.js';
import type { ScreenReaderAnnouncer } from './screen-reader-announcer.js';
import { areWorldsEqualIgnoringTimers } from '../store/util/equal-ignoring-timers.js';
import type { FrameLoop } from './frame-loop.js';

/** Available to every component: the store, the frame loop, and the announcer for screen readers. */
export interface AppContextValue {
  readonly raftarium: Raftarium;
  readonly frames: FrameLoop;
  readonly announcer: ScreenReaderAnnouncer;
  /** The element whose text size defines 1 rem. */
  readonly root: HTMLElement;
}

const AppContext = createContext<AppContextValue | null>(null);

export const AppProvider = AppContext.Provider;

export function useApp(): AppContextValue {
  const app = useContext(AppContext);
  if (app === null) throw new Error('a panel stands outside the page');
  return app;
}

/** True around the diagrams that show each message's effect as it arrives, while a step is animated. */
export const FollowsArrivals = createContext(false);

/** Returns the store whose state a component shows. */
export function useShownStore(): Omit<Raftarium['store'], 'setState'> {
  const { store, drawnStore } = useApp().raftarium;
  return useContext(FollowsArrivals) ? drawnStore : store;
}

/** Selects a part of the state. The component renders again when that part changes, as compared by `isSame`. */
export function useAppState<Slice>(
  selector: (state: AppState) => Slice,
  isSame: (before: Slice, next: Slice) => boolean = Object.is,
): Slice {
  const last = useRef<{ state: AppState; selector: typeof selector; slice: Slice }>(null);
  return useStore(useShownStore(), (state) => {
    const before = last.current;
    // Reuse the last result, because React calls the selector several times for each change.
    if (before?.state === state && before.selector === selector) return before.slice;
    const next = selector(state);
    const slice = before?.slice !== undefined && isSame(before.slice, next) ? before.slice : next;
    last.current = { state, selector, slice };
    return slice;
  });
}

/** The world, for panels that show neither timers nor messages, so they render less often. */
export function useWorldIgnoringTimers(): World {
  return useAppState((state) => state.moment.world, areWorldsEqualIgnoringTimers);
}

/** The nodes' names, starting with S1. The list keeps its identity while the names stay the same. */
export function useNodeIds(): readonly string[] {
  return useAppState(
    (state) => state.moment.world.servers.map(({ id }) => id),
    (before, next) => before.join() === next.join(),
  );
}

/** Minimum time between updates for screen readers while the run plays, in ms. */
const SCREEN_READER_UPDATE_MS = 1000;

/** The state for screen readers: at most a second old while the run plays, otherwise current. */
export function useScreenReaderState(): AppState {
  const { store } = useApp().raftarium;
  const subscribe = useCallback(
    (onChange: () => void) => {
      let timer: ReturnType<typeof setTimeout> | undefined;
      function notify(): void {
        clearTimeout(timer);
        timer = undefined;
        onChange();
      }
      const unsubscribe = store.subscribe(({ playing }) => {
        if (playing) timer ??= setTimeout(notify, SCREEN_READER_UPDATE_MS);
        else notify();
      });
      return () => {
        unsubscribe();
        clearTimeout(timer);
      };
    },
    [store],
  );
  return useSyncExternalStore(subscribe, store.getState, store.getState);
}

/** True if the page shows real processes instead of its own run. */
export function useIsLive(): boolean {
  return useAppState((state) => state.liveSource !== null);
}

/** True if the run was recorded by another Raft. */
export function useIsRecorded(): boolean {
  const { raftarium } = useApp();
  return useAppState(({ liveSource }) => liveSource === null && raftarium.run().isRecorded);
}

/** True if the servers are live or recorded, and not simulated. */
export function useShowsRealServers(): boolean {
  const isRecorded = useIsRecorded();
  return useAppState(
    ({ liveSource, branch }) => liveSource !== null || (isRecorded && branch.parent === null),
  );
}

/** The time in ms from which a branch of a recorded run is simulated; null on the recording itself, and in other runs. */
export function useSimulationStartMs(): number | null {
  const isRecorded = useIsRecorded();
  return useAppState(({ branch }) =>
    isRecorded && branch.parent !== null ? (branch.actions[0]?.timed.at ?? 0) : null,
  );
}

/** The fields that a recorded run does not contain. The page marks them as unknown. */
export function useUnrecordedFields(): ReadonlySet<string> {
  const { raftarium } = useApp();
  return useAppState(({ liveSource, branch }) => {
    if (liveSource === null) return raftarium.run().unknownFieldsOn(branch.id);
    return liveSource.isInferred ? FIELDS_THAT_CANNOT_BE_INFERRED : NO_FIELDS;
  });
}

/** True if the servers are known only from their log files, which may omit any vote, winner or server. */
export const useIsServerLog = (): boolean =>
  useAppState(({ moment }) => moment.world.servers.some(({ unrecorded }) => unrecorded));

const NO_FIELDS: ReadonlySet<string> = new Set();
const FIELDS_THAT_CANNOT_BE_INFERRED: ReadonlySet<string> = new Set(['promises', 'lastApplied']);

/** The active tool's name, if that tool has a tab in the panel. */
export function useActivePanelToolName(): ReturnType<typeof activePanelToolName> {
  return useAppState(activePanelToolName);
}

export function useWords(): Words {
  return loadedWords(useLanguage());
}

/** The text in the current language, for text that is loaded together with its component. */
export function useLocalizedCatalog<CatalogWords>(
  catalog: Readonly<Record<Language, CatalogWords>>,
): CatalogWords {
  return catalog[useLanguage()];
}

const languageOf = ({ preferences }: AppState): Language => preferences.language;

function useLanguage(): Language {
  return useStore(useApp().raftarium.store, languageOf);
}
