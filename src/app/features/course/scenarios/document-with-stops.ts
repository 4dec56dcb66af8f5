import type { Moment } from '../../../../core/history/moment.js';
import { isNextEventPast, type RunPoint } from '../../../../core/history/run-point.js';
import type { Run } from '../../../../core/history/run.js';
import { inAllLanguages } from '../../../../i18n/catalogs/in-all-languages.js';
import { scenarioWords } from '../../../../i18n/catalogs/scenarios.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import type { ScenarioDocument } from '../../../../teaching/scenarios/scenario-document.js';
import { isBuiltInChallenge } from '../../../../teaching/scenarios/challenge-names.js';
import type {
  ScenarioEnd,
  ScenarioStop,
  StopText,
} from '../../../../teaching/scenarios/scenario-stops.js';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import { momentBeforeTime } from '../../../../teaching/story/scenario-outline.js';
import type { Raftarium } from '../../../store/store.js';
import { pictureToSave } from '../../../store/modes/authored-picture.js';

/**
 * Returns the page's current branch as a scenario with exactly these stops, which must be in time order. It starts at
 * the first of them and ends at the last. The text of a start replaces the scenario's opening text.
 */
export function documentWithStops(
  page: Raftarium,
  title: string,
  stops: readonly StoryStop[],
): ScenarioDocument {
  const [run, state] = [page.run(), page.store.getState()];
  const { id, actions } = run.branch(page.branch().id);
  const [first, last] = [stops[0], stops.at(-1)];
  if (first === undefined || last === undefined) throw new RangeError('a scenario needs a stop');
  const start = savedPointOf(first);
  const eventsAt = (point: RunPoint): number => momentAtPoint(run, id, point).world.events;
  // A script needs no recorded future, which Space-time would give away.
  const isScripted = actions.length === 0 && (run.origin.agenda ?? []).length > 0;
  const events = Math.max(eventsAt(isScripted ? start : last), (actions.at(-1)?.after ?? -1) + 1);
  const intro = { ...openingTextOf(state.runDescription), ...(first.place === 'start' && first) };
  const between = stops.slice(0, -1).filter(({ place }) => place !== 'start');
  return {
    run: {
      origin: run.origin,
      branches: [{ name: null, parent: null, fork: 0, actions: [...actions], events }],
    },
    view: {
      branch: 0,
      events: eventsAt(start),
      time: start.at,
      speed: state.speed,
      selected: null,
    },
    ...pictureToSave(state),
    ...(start.at > 0 && { from: start.at }),
    ...(start.events !== undefined && { fromEvents: start.events }),
    runDescription: {
      name: null,
      title,
      ...(intro.title !== undefined && { headline: intro.title }),
      watch: intro.why ?? null,
      expect: null,
      ...(first.place === 'start' && first.picture && { startPicture: first.picture }),
      stops: between.map(toSavedStop),
      end: toSavedEnd(last),
    },
  };
}

export function momentAtPoint(run: Run, id: number, point: RunPoint): Moment {
  let moment = momentBeforeTime(run, id, point.at);
  while (!isNextEventPast(point, moment.world, run.nextAt(id, moment)))
    moment = run.peek(id, moment);
  return moment;
}

/** Returns the text at a run's start. It has no `title` if the run's own title is shown there. */
export function openingTextOf(description: RunDescription | null): StopText {
  const { name = null, title = null, watch = null, headline } = description ?? {};
  if (name === null || isBuiltInChallenge(name))
    return {
      ...(headline !== undefined && { title: headline }),
      ...(watch !== null && { why: watch }),
    };
  const about = inAllLanguages(scenarioWords, ({ descriptions }) => descriptions[name].about);
  return {
    title: headline ?? title ?? about,
    why: watch ?? inAllLanguages(scenarioWords, ({ descriptions }) => descriptions[name].watch),
  };
}

const savedPointOf = ({ at, events }: RunPoint): RunPoint => ({
  at: Math.floor(at),
  ...(events !== undefined && { events }),
});

function toSavedStop(stop: StoryStop): ScenarioStop {
  const saved = toSavedEnd(stop);
  const name = stop.name ?? (saved.explains ? undefined : '');
  return name === undefined ? saved : { name, ...saved };
}

function toSavedEnd(stop: StoryStop): ScenarioEnd {
  const { original, title = original?.title, why = original?.why, watch, about, picture } = stop;
  const explains = stop.explains ?? (original ? undefined : 'event');
  const needsOriginal =
    original !== undefined &&
    (title === undefined || title !== original.title || why !== original.why);
  return {
    ...savedPointOf(stop),
    ...(explains && { explains }),
    ...(title !== undefined && { title }),
    ...(why !== undefined && { why }),
    ...(needsOriginal && { original }),
    ...(watch !== undefined && { watch }),
    ...(about && { about }),
    ...(picture && { picture }),
  };
}
