import { PAPER_SECTION_BY_RULE } from '../../../core/raft/facts.js';
import { briefPhrases } from '../../../i18n/describe/brief-forms.js';
import { splitPhrases } from '../../../i18n/describe/election-outcomes.js';
import { endedMajorityPhrases, obstaclePhrases } from '../../../i18n/describe/obstacles.js';
import {
  changeClausePhrases,
  noNewsPhrases,
  rejectionPhrases,
} from '../../../i18n/describe/spans.js';
import { restraintPhrases } from '../../../i18n/describe/restraints.js';
import type { Words } from '../../../i18n/en/words.js';
import { factHeadlinePhrases } from '../../../i18n/format-headlines.js';
import {
  formatHeadline,
  formatPhrase,
  joinSentences,
  joinTitle,
  phrase,
  type Phrase,
} from '../../../i18n/phrases.js';
import { withoutBrokenRules } from '../../../i18n/without-broken-rules.js';
import { findCurrentSplit } from '../../../teaching/explain/current-split.js';
import { findRestraints } from '../../../teaching/explain/restraints.js';
import type { SpanChange } from '../../../teaching/spans/span-changes.js';
import { mainChangeOf, type SpanSummary } from '../../../teaching/spans/summarize-span.js';
import type { HeadlineContent } from './episode-headline.js';
import { lateWinPhrasesAt, timerRacePhrasesAt } from './episode-phrases.js';
import { headlineForMoment, replyPhrases } from './headline-content.js';

/**
 * Describes a span of events. If one event says it all, the headline is that event's own. Otherwise the title says what
 * the most important servers did, and the second line what the others did.
 */
export function spanHeadline(
  { events, mainEvents, changes, obstacle }: SpanSummary,
  allWords: Words,
  showsCommands: boolean,
): HeadlineContent {
  const words = withoutBrokenRules(allWords, events.at(-1)?.moment.deviations.lines ?? []);
  const [main, mainChange] = [mainEvents.at(-1), mainChangeOf(changes)];
  if (main === undefined)
    return formatHeadline(words.facts, [...noNewsPhrases(events), ...obstaclePhrases(obstacle)]);
  if (mainChange === undefined)
    return headlineForMoment(
      main.moment,
      allWords,
      main.after.event.facts,
      showsCommands,
      obstacle,
    );

  const format = (phrases: readonly Phrase[]) =>
    phrases.map((one) => formatPhrase(words.facts, one));
  const sentences = groupIntoSentences(changes);
  const inTitle = sentences.find((sentence) => sentence.includes(mainChange)) ?? [];
  const others = sentences.filter((sentence) => sentence !== inTitle);
  const { fact } = mainChange;
  const split = findCurrentSplit((events.at(-1) ?? main).moment);
  return {
    title: joinTitle(words.facts, [
      ...formatChanges(inTitle, words),
      ...format(endedMajorityPhrases(obstacle)),
    ]),
    why: joinSentences(words.facts, [
      ...new Set([
        ...format(rejectionPhrases(inTitle)),
        ...format(restraintPhrases(findRestraints(main.after).slice(0, 1))),
        ...format(events.flatMap(({ moment }) => lateWinPhrasesAt(moment))),
        ...format(events.flatMap(({ moment }) => timerRacePhrasesAt(moment))),
        ...format(
          split && events.some(({ after }) => after.events === split.event)
            ? splitPhrases(split)
            : [],
        ),
        ...others.flatMap((sentence) =>
          formatChanges(sentence, words).concat(format(rejectionPhrases(sentence))),
        ),
        ...format(obstaclePhrases(obstacle)),
      ]),
    ]),
    ...('rule' in fact && { section: PAPER_SECTION_BY_RULE[fact.rule] }),
  };
}

/** Puts the changes of the same servers into one sentence, if they can be written as clauses. */
function groupIntoSentences(changes: readonly SpanChange[]): readonly (readonly SpanChange[])[] {
  const sentences = new Map<string | SpanChange, readonly SpanChange[]>();
  for (const change of changes) {
    const key = changeClausePhrases(change).length > 0 ? change.nodes.join() : change;
    sentences.set(key, [...(sentences.get(key) ?? []), change]);
  }
  return [...sentences.values()];
}

function formatChanges(changes: readonly SpanChange[], words: Words): readonly string[] {
  const [first] = changes;
  if (first === undefined) return [];
  const format = (one: Phrase) => formatPhrase(words.facts, one);
  const { fact, facts, nodes } = first;
  const clauses = [...new Set(changes.flatMap<Phrase>(changeClausePhrases).map(format))];
  if (clauses.length > 0) return [words.headline.changes(words.facts.grammar.list(nodes), clauses)];
  if (fact.kind === 'client-answered') return replyPhrases(facts).map(format);
  if (fact.kind === 'message-dropped' && fact.by === 'you' && facts.length > 1)
    return [format(phrase('repeated-message-dropped', { count: facts.length }))];
  const [title = ''] = briefPhrases(fact, factHeadlinePhrases(fact)).map(format);
  const others = nodes.filter((node) => !('node' in fact && fact.node === node));
  return [others.length === 0 ? title : words.headline.several(title, others)];
}
