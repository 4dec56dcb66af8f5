import { scenarioWords } from '../../../../i18n/catalogs/scenarios.js';
import type { Words } from '../../../../i18n/en/words.js';
import type { Language } from '../../../../i18n/languages.js';
import { localizeText } from '../../../../i18n/localized-text.js';
import type { Headline } from '../../../../i18n/phrases.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { isBuiltInChallenge } from '../../../../teaching/scenarios/challenge-names.js';
import { currentHeadline } from '../../../diagrams/headline/current-headline.js';
import type { HeadlineContent } from '../../../diagrams/headline/headline-content.js';
import { headlineKindOf } from '../../../diagrams/headline/headline-source.js';
import { stopHeadlineOf } from '../../../diagrams/headline/stop-headline.js';
import { hasOpenQuestion } from '../../../store/modes/is-awaiting-quiz-answer.js';
import type { AppState } from '../../../store/state/app-state.js';
import { titleOfRunDescription } from './words.js';

/**
 * Returns the headline as text, for the page, pictures, the lecturer's window and embeds. A notice or a tool has no such
 * text, so this returns the text that it covers.
 */
export function shownHeadlineOf(state: AppState, words: Words): HeadlineContent {
  const { runDescription, tool } = state;
  const kind = headlineKindOf(state);
  if (kind === 'lesson' || (kind !== 'broken' && hasOpenQuestion(state)))
    return (
      tool?.headlineAt?.(state) ?? { title: titleOfRunDescription(runDescription, words.language) }
    );
  if (kind === 'stop' || kind === 'description')
    return stopHeadlineOf(state, words) ?? openingTextOf(runDescription, words.language);
  return (kind !== 'broken' && stopHeadlineOf(state, words)) || currentHeadline(state, words);
}

/** Introduces a scenario, a challenge or a recording until it is played or stepped. */
function openingTextOf(description: RunDescription | null, language: Language): Headline {
  const { descriptions, challengeDescriptions, recorded } = scenarioWords[language];
  const { name = null, title = null, recording, headline, challenge, watch } = description ?? {};
  if (recording !== undefined) return { title: recorded.descriptions[recording].about };
  if (name !== null && isBuiltInChallenge(name))
    return { title: challengeDescriptions[name].title, why: challengeDescriptions[name].goal };
  // A built-in scenario supplies only the texts that the file lacks.
  const defaults = name === null ? undefined : descriptions[name];
  const about = title ?? defaults?.about ?? titleOfRunDescription(description, language);
  return {
    title: localizeText(headline ?? about, language),
    why: localizeText(challenge?.goal ?? watch ?? defaults?.watch ?? '', language),
  };
}
