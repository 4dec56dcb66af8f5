/*
 * In a file, a stop inherits its view from the stops before it. In the editor, each stop has its own, so that changing
 * or deleting one leaves the others as they are.
 */
import type { PictureStyle, StopView } from '../../../../teaching/scenarios/picture-needs.js';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import { showsTermsAlone, stopViewOf } from '../../../store/modes/authored-picture.js';
import type { AppState } from '../../../store/state/app-state.js';

type Stops = readonly StoryStop[];

export const viewOfStop = ({ picture }: StoryStop): StopView => picture?.view ?? 'cluster';

export const withStyle = (stop: StoryStop, style: PictureStyle): StoryStop =>
  Object.keys(style).length === 0 ? stop : { ...stop, picture: { ...stop.picture, ...style } };

/** Returns how a page draws its run, without the fields that have their default. */
export function shownStyleOf(state: AppState): PictureStyle {
  const view = stopViewOf(state);
  return {
    ...(view !== 'cluster' && { view }),
    ...(showsTermsAlone(state) && { entries: 'terms' }),
  };
}

/** Gives each stop the style in which a page shows it, whether it is inherited or was chosen for the whole run. */
export function withShownStyles(stops: Stops, state: AppState): Stops {
  return withDefaultStyles(
    stops.map((stop) => {
      const {
        view = stop.picture?.view && 'cluster',
        entries = stop.picture?.entries && 'commands',
      } = shownStyleOf({ ...state, lastStop: stop, isAtStop: true });
      return withStyle(stop, {
        ...(view && viewOfStop(stop) !== 'text' && { view }),
        ...(entries && { entries }),
      });
    }),
  );
}

/** Writes out a default where a stop could otherwise inherit another stop's choice. */
export function withDefaultStyles(stops: Stops): Stops {
  const defaults: PictureStyle = {
    ...(stops.some(({ picture }) => picture?.view) && { view: 'cluster' }),
    ...(stops.some(({ picture }) => picture?.entries) && { entries: 'commands' }),
  };
  return stops.map((stop) => withStyle(stop, { ...defaults, ...stop.picture }));
}
