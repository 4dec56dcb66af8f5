import type { Words } from '../../i18n/en/words.js';
import { lessonNumberOf } from '../../teaching/scenarios/lesson-names.js';
import { hasChallengeGoal } from '../../teaching/scenarios/challenge-names.js';
import type { AppState } from '../store/state/app-state.js';
import { currentPageMode } from '../store/modes/page-modes.js';

/** The name of the innermost mode; null in free play. For a run with a title, this is its kind, such as "Lesson". */
export function pageModeLabel(state: AppState, { modes, sheets, top }: Words): string | null {
  const { sheet, tool, viewpoint, runDescription } = state;
  const mode = currentPageMode(state);
  switch (mode) {
    case 'sheet':
      return sheet && sheets[sheet];
    case 'tool':
    case 'predict':
      if (tool?.name === 'members' && tool.isQuiz === true) return modes.quiz;
      return tool && modes[tool.name];
    case 'viewpoint':
      return viewpoint && modes.viewpoint(viewpoint.node);
    case 'presenting':
      return top.present;
    case 'demonstration':
      return runDescription?.lesson === undefined ? modes.demonstration : modes.lesson;
    case 'content':
      if (runDescription === null) return modes.detour;
      if (runDescription.lesson !== undefined) return lessonKind(runDescription.lesson.name, modes);
      if (hasChallengeGoal(runDescription)) return modes.challenge;
      return runDescription.recording === undefined ? modes.scenario : modes.recording;
    default:
      return mode && modes[mode];
  }
}

function lessonKind(name: string | null | undefined, modes: Words['modes']): string {
  const number = lessonNumberOf(name);
  return number === undefined ? modes.lesson : modes.numberedLesson(number);
}
