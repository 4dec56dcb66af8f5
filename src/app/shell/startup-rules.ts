import type { ScenarioStopOptions } from '../store/playback/stop-policy.js';
import type { AppState } from '../store/state/app-state.js';
import type { UrlOptions } from '../store/state/url-options.js';

/** What the page knows about a visit before it opens anything. */
export interface Visit {
  readonly options: UrlOptions;
  /** True if the address has `?parts=`, even one that hides nothing. */
  readonly choosesParts: boolean;
  readonly isEmbedded: boolean;
  readonly isNewcomer: boolean;
  readonly hasRunInUrl: boolean;
  /** True if the address names a run, or the browser tab has saved one. */
  readonly hasRunToOpen: boolean;
  readonly wasPresenting: boolean;
  readonly prefersReducedMotion: boolean;
}

/** What to do with playback. With `keep`, a run that was saved while it played goes on playing. */
export type StartupPlayback = 'play' | 'pause' | 'keep';

export interface StartupPlan extends ScenarioStopOptions {
  readonly greets: boolean;
  readonly offersFirstLesson: boolean;
  readonly presenting: boolean;
  readonly embedding: AppState['embedding'];
  readonly savesSettings: boolean;
  /** Playback if the address or the tab has opened a run, and if the default run is shown. */
  readonly playback: Readonly<Record<'openedRun' | 'defaultRun', StartupPlayback>>;
}

/** Decides how the page starts. */
export function planStartup(visit: Visit): StartupPlan {
  const { options, isEmbedded } = visit;
  const presenting = options.presenting ?? (!isEmbedded && visit.wasPresenting);
  const hasRunOptions =
    presenting ||
    options.speed !== null ||
    options.autoplay !== null ||
    options.hiddenParts.length > 0;
  const inFrame = isEmbedded ? 'frame' : 'none';
  const playsByDefault = !isEmbedded && !presenting;
  const isHomePage = !isEmbedded && !visit.hasRunInUrl && !hasRunOptions;
  return {
    greets: isHomePage && visit.isNewcomer && !visit.hasRunToOpen,
    offersFirstLesson: isHomePage,
    presenting,
    embedding: visit.choosesParts ? 'parts' : inFrame,
    savesSettings: !isEmbedded,
    // Waiting at a stop makes sense only with a headline to read, and a host page decides itself when to stop.
    lingersAtStops: !isEmbedded || !options.hiddenParts.includes('sentence'),
    pausesAtEnd: !isEmbedded,
    playback: {
      openedRun: playbackOf(visit, false),
      defaultRun: playbackOf(visit, playsByDefault),
    },
  };
}

function playbackOf(
  { options, isEmbedded, prefersReducedMotion }: Visit,
  playsByDefault: boolean,
): StartupPlayback {
  if (!(options.autoplay ?? !isEmbedded)) return 'pause';
  return (options.autoplay ?? playsByDefault) && !prefersReducedMotion ? 'play' : 'keep';
}
