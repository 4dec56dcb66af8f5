import type { Language } from '../../../i18n/languages.js';
import { localizeText } from '../../../i18n/localized-text.js';
import type { RecordingFinding } from '../../../teaching/scenarios/run-description.js';
import type { AppState } from '../../store/state/app-state.js';
import type { HeadlineContent } from './headline-content.js';
import { splitSentences } from './headline-text.js';

/** Returns the finding at which a recording is paused, or null. Its other branches are simulated, and have none. */
export function currentFinding(state: AppState): RecordingFinding | null {
  const { runDescription, branch, moment, playing, liveSource } = state;
  if (playing || branch.id !== 0 || liveSource !== null) return null;
  return runDescription?.findingAt?.(moment.world.events) ?? null;
}

/** Makes a finding's first sentence the title, and its other sentences the reason. */
export function findingHeadline(
  { text, rule }: RecordingFinding,
  language: Language,
): HeadlineContent {
  const [title = '', ...why] = splitSentences(localizeText(text, language));
  return { title: title.trimEnd(), why: why.join(''), rule: localizeText(rule, language) };
}
