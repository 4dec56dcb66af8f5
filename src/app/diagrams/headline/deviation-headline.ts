import { representativeFact } from '../../../core/history/fact-priority.js';
import type { ServerBehaviour, DeviationFact } from '../../../core/simulation/deviation-fact.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { briefPhrases } from '../../../i18n/describe/brief-forms.js';
import { countedRejectionPhrases } from '../../../i18n/describe/deviations.js';
import type { Words } from '../../../i18n/en/words.js';
import { factHeadlinePhrases, formatFactHeadline } from '../../../i18n/format-headlines.js';
import {
  formatHeadline,
  formatPhrase,
  joinSentences,
  type Headline,
  type Phrase,
} from '../../../i18n/phrases.js';

/**
 * Server actions that are side effects of an event, such as adopting a term. If an edited rule changes such an action,
 * the headline still describes the event's main fact first.
 */
const SIDE_EFFECTS: ReadonlySet<ServerBehaviour['does']> = new Set([
  'lose-term',
  'adopt-term',
  'lose',
  'forget-vote',
  'delete',
  'remember-copies',
  'report-match',
  'hint',
  'give-no-hint',
  'send-entries',
  'hold-value',
  'lack-value',
  'save-value',
  'omit-value',
  'save-sessions',
  'record-no-request',
  'set-timer',
  'keep-timer',
  'set-heartbeat',
  'date-contact',
  'track-no-contact',
  'assume-no-leader',
] as const);

/**
 * Describes what a server did because of an edited rule, and what it would have done without the edit. `facts` are the
 * event's facts.
 */
export function editedRuleEffectHeadline(
  deviation: DeviationFact,
  facts: readonly Fact[],
  words: Words,
): Headline {
  const { title, why = '' } = formatFactHeadline(words.facts, deviation);
  const panic = facts.find((fact) => fact.kind === 'panicked');
  if (panic !== undefined) {
    const phrases = factHeadlinePhrases(panic);
    // The last phrase is Raft's general rule. It is not needed if the deviation says more than "keep running".
    const crash = formatHeadline(
      words.facts,
      deviation.correct.does === 'run' ? phrases : phrases.slice(0, -1),
    );
    return {
      title: crash.title,
      why: joinSentences(words.facts, crash.why ? [crash.why, why] : [why]),
    };
  }
  const occasion = occasionPhrases(deviation, facts);
  if (occasion.length === 0) {
    const rejections = countedRejectionPhrases(facts).map((one) => formatPhrase(words.facts, one));
    return { title, why: joinSentences(words.facts, [...rejections, why]) };
  }
  return {
    title: formatHeadline(words.facts, occasion).title,
    why: joinSentences(words.facts, [title, why]),
  };
}

/**
 * Returns phrases about the event in which the deviation occurred, or none if the deviation describes the whole event.
 */
function occasionPhrases(deviation: DeviationFact, facts: readonly Fact[]): readonly Phrase[] {
  const { does } = deviation.actual;
  const commit = facts.find((fact) => fact.kind === 'committed');
  if (commit && does === 'count-copies')
    return factHeadlinePhrases({ ...deviation, actual: { does: 'commit', index: commit.to } });
  // A leader checks the commit rule for every new entry, but the entry is the news.
  const write = facts.find((fact) => fact.kind === 'entry-stored');
  if (write && !commit && does !== 'store') return briefPhrases(write, factHeadlinePhrases(write));
  const main = representativeFact(facts.filter((fact) => fact !== deviation)) ?? deviation;
  const isSame = main === deviation || (does === 'delete' && main.kind === 'entries-deleted');
  return SIDE_EFFECTS.has(does) && !isSame ? briefPhrases(main, factHeadlinePhrases(main)) : [];
}
