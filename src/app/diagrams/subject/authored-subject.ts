import { max } from 'd3';
import type { Moment } from '../../../core/history/moment.js';
import {
  textInFirstLanguage,
  type LocalizedText,
} from '../../../teaching/scenarios/localized-text.js';
import type { PictureMark, PictureNeeds } from '../../../teaching/scenarios/picture-needs.js';
import { currentLessonStep, stepsOfOpenRun } from '../../store/modes/lesson-view.js';
import { currentStop, picturedStopText } from '../../store/playback/scenario-stops.js';
import { lessonGoalOf, lessonToolOf, type AppState } from '../../store/state/app-state.js';
import { commandsBySpelling, recentEntries } from '../../ui/commands-in-text.js';
import type { TextSubject } from './headline-subject.js';

/** The marks of a step and of a stop whose author has listed none. The text may refer to any of them. */
const DEFAULT_MARKS = {
  step: ['nextIndex', 'matchIndex', 'votes', 'countdowns'],
  stop: ['votes'],
} as const;

/** A text that names one of these variables adds its mark, unless the author has listed the marks. */
const VARIABLES = ['nextIndex', 'matchIndex', 'commitIndex'] as const;

const PICTURE_OF_GOAL = { marks: ['votes'], clients: [] } as const;

/** Returns what the current step, goal or stop asks of the picture. */
export function pictureNeedsOf(state: AppState): PictureNeeds {
  if (lessonGoalOf(state.tool) !== undefined) return PICTURE_OF_GOAL;
  return (currentLessonStep(state) ?? currentStop(state))?.picture ?? {};
}

/** Returns the subject of a lesson's step or goal, or of a stop with a written title. Returns null anywhere else. */
export function authoredSubjectOf(state: AppState): TextSubject | null {
  if ((currentLessonStep(state) ?? lessonGoalOf(state.tool)) !== undefined) {
    const texts = lessonToolOf(state.tool)?.shownTexts(state) ?? [];
    return subjectOfTexts(texts, DEFAULT_MARKS.step, state);
  }
  const text = picturedStopText(state);
  return text && subjectOfTexts([text.title, text.why], DEFAULT_MARKS.stop, state);
}

/** Lists the marks of each step or stop of the open run, so that the logs can keep the room for them. */
export function marksOfAllTexts(state: AppState): readonly (readonly PictureMark[])[] {
  if (lessonGoalOf(state.tool) !== undefined) return [PICTURE_OF_GOAL.marks];
  return [
    ...stepsOfOpenRun(state).map(
      ({ picture, say, ask, seen }) =>
        picture?.marks ?? withNamedVariables(DEFAULT_MARKS.step, joinTexts([say, ask, seen])),
    ),
    ...(state.runDescription?.outline?.stops ?? []).map(
      ({ picture, original }) =>
        picture?.marks ??
        withNamedVariables(DEFAULT_MARKS.stop, joinTexts([original?.title, original?.why])),
    ),
  ];
}

/** Reads only the first language, so that the picture is the same in all languages. */
const joinTexts = (texts: readonly (LocalizedText | undefined)[]): string =>
  texts.map((one = '') => textInFirstLanguage(one)).join(' ');

const withNamedVariables = (
  marks: readonly PictureMark[],
  text: string,
): readonly PictureMark[] => [...marks, ...VARIABLES.filter((name) => text.includes(name))];

function subjectOfTexts(
  texts: readonly (LocalizedText | undefined)[],
  defaultMarks: readonly PictureMark[],
  state: AppState,
): TextSubject {
  const text = joinTexts(texts);
  const { marks, clients } = pictureNeedsOf(state);
  return {
    discussed: indexesOfCommandsIn(text, state.moment),
    marks: marks ?? withNamedVariables(defaultMarks, text),
    keepsClients: clients === undefined,
  };
}

/** Returns the latest index of each of the run's commands that a text quotes. */
function indexesOfCommandsIn(text: string, moment: Moment): readonly number[] {
  const commands = [...new Set(commandsBySpelling(text, moment).values())];
  const entries = commands.length > 0 ? recentEntries(moment) : [];
  return commands.flatMap(
    (command) =>
      max(entries, ({ entry, index }) => (entry.command === command ? index : null)) ?? [],
  );
}
