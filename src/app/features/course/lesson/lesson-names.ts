import { localizeText } from '../../../../i18n/localized-text.js';
import { shortCommand } from '../../../../i18n/short-command-formats.js';
import { partsHiddenByLesson } from '../../../store/modes/lesson-view.js';
import { lessonGoalOf, type AppState } from '../../../store/state/app-state.js';
import { recentEntries } from '../../../ui/commands-in-text.js';
import {
  splitTextAtObjectNames,
  type NamedObject,
  type TextPiece,
} from '../../../ui/split-into-names.js';
import { activeLessonStep, type ActiveLessonStep } from './lesson-runner.js';

/**
 * Splits a lesson's text at the servers and entries that the picture shows. While a question is open, a name shows no
 * role and no commit, and a command that is also in an option stays plain.
 */
export function splitLessonText(text: string, state: AppState): readonly TextPiece[] {
  const current = activeLessonStep(state);
  // A test and a figure do not show the run.
  const showsRun =
    current === null
      ? lessonGoalOf(state.tool) !== undefined
      : !current.lesson.test && current.step.figure === undefined;
  if (!showsRun) return [{ text, object: null }];
  const hidden = partsHiddenByLesson(state);
  const isAsking = current?.phase === 'awaiting-answer';
  const planned = current === null ? [] : plannedCommandsOf(current);
  const offered = new Set(
    (isAsking ? (current.step.answers ?? []) : [])
      .flatMap(({ say }) =>
        splitTextAtObjectNames(
          localizeText(say, state.preferences.language),
          state.moment,
          planned,
        ),
      )
      .flatMap(({ object }) => (object?.name.kind === 'entry' ? object.name.command : [])),
  );

  function asTaught(object: NamedObject): NamedObject | null {
    const { name } = object;
    if (name.kind === 'term' || (name.kind === 'entry' && hidden.includes('log'))) return null;
    // Only the run's commands can be recognized, so a box would tell them apart from invented options.
    if (name.kind === 'entry' && offered.has(name.command)) return null;
    if (object.state === null || object.state === 'down') return object;
    if (isAsking) return { ...object, state: null };
    if (name.kind === 'server')
      return hidden.includes('elections') ? { ...object, state: 'follower' } : object;
    const isSolid = !hidden.includes('commit') && isKnownToBeCommitted(name.command, state);
    return { ...object, state: isSolid && object.state === 'committed' ? 'committed' : 'stored' };
  }

  return splitTextAtObjectNames(text, state.moment, planned).map((piece) => ({
    text: piece.text,
    object: piece.object && asTaught(piece.object),
  }));
}

/** True if the picture draws a copy of the entry as committed. The lessons call all other entries hollow. */
const isKnownToBeCommitted = (command: string, { moment }: AppState): boolean =>
  recentEntries(moment).some(
    ({ entry, index, commitIndex }) =>
      index <= commitIndex && shortCommand(entry.command) === command,
  );

/** Lists the requests in the script. They are styled before they are sent, so that the text does not move later. */
const plannedCommandsOf = ({ lesson, part, range }: ActiveLessonStep): readonly string[] =>
  [...(lesson.parts[part]?.run.origin.agenda ?? []), ...range.commands].flatMap(({ command }) =>
    command.do === 'request' ? command.command : [],
  );
