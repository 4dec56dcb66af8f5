import { PAPER_SECTION_BY_RULE } from '../../../core/raft/facts.js';
import type { Moment } from '../../../core/history/moment.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { isRefusedVote } from '../../../core/history/news.js';
import { briefPhrases } from '../../../i18n/describe/brief-forms.js';
import { splitPhrases } from '../../../i18n/describe/election-outcomes.js';
import { endedMajorityPhrases, obstaclePhrases } from '../../../i18n/describe/obstacles.js';
import {
  changeClausePhrases,
  changeRulePhrases,
  failurePhrases,
  noNewsPhrases,
  rejectionPhrases,
  revivalPhrases,
} from '../../../i18n/describe/spans.js';
import { restraintPhrases } from '../../../i18n/describe/restraints.js';
import type { Words } from '../../../i18n/en/words.js';
import { eventHeadlinePhrases, factHeadlinePhrases } from '../../../i18n/format-headlines.js';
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
import { summarizeEvent } from '../../../teaching/explain/event-summary.js';
import { findRestraints } from '../../../teaching/explain/restraints.js';
import { listRevivedElections } from '../../../teaching/explain/revived-election.js';
import {
  hasMajorNews,
  listSpanChanges,
  type SpanChange,
} from '../../../teaching/spans/span-changes.js';
import { mainChangeOf, type SpanSummary } from '../../../teaching/spans/summarize-span.js';
import type { HeadlineContent } from './episode-headline.js';
import { eventContextPhrases, lateWinPhrasesAt, timerRacePhrasesAt } from './episode-phrases.js';
import { headlineForMoment, replyPhrases } from './headline-content.js';

/** Describes a span of events. If it has settled a failed election, that outcome comes before its other news. */
export function spanHeadline(
  span: SpanSummary,
  words: Words,
  showsCommands: boolean,
): HeadlineContent {
  const { events, obstacle } = span;
  const failure = span.subject?.failure ?? null;
  const format = (one: Phrase): string => formatPhrase(words.facts, one);
  if (failure === null) {
    const headline = describeChanges(span, words, showsCommands);
    const revivals = events.flatMap(({ before, moment }) => listRevivedElections(before, moment));
    if (revivals.length === 0) return headline;
    const reasons = [headline.why || [], revivalPhrases(revivals).map(format)].flat();
    return { ...headline, why: joinSentences(words.facts, reasons) };
  }
  const [title = '', ...reasons] = failurePhrases(failure, obstacle).map(format);
  const [main, ...others] = events.some(hasMajorNews) ? listSentences(span, words) : [];
  return {
    title: joinTitle(words.facts, [title, ...(main?.changes ?? [])]),
    why: joinSentences(words.facts, [...reasons, ...others.flatMap(({ changes }) => changes)]),
  };
}

/**
 * Describes what the servers did. If one event says it all, the headline is that event's own. Otherwise the title says
 * what the most important servers did, and the second line what the others did.
 */
function describeChanges(
  span: SpanSummary,
  allWords: Words,
  showsCommands: boolean,
): HeadlineContent {
  const { events, subject, changes, obstacle } = span;
  const words = withoutBrokenRules(allWords, events.at(-1)?.moment.deviations.lines ?? []);
  const [main, mainChange] = [subject?.events.at(-1), mainChangeOf(changes)];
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
  const [inTitle, ...others] = listSentences(span, words);
  const { fact } = mainChange;
  const split = findCurrentSplit((events.at(-1) ?? main).moment);
  return {
    title: joinTitle(words.facts, [...inTitle.changes, ...format(endedMajorityPhrases(obstacle))]),
    why: joinSentences(words.facts, [
      ...new Set([
        ...inTitle.reasons,
        ...format(commitCountPhrases(fact, main.moment)),
        ...format(eventContextPhrases(main.moment, main.after.event.facts)),
        ...format(events.flatMap(({ moment }) => lateWinPhrasesAt(moment))),
        ...format(events.flatMap(({ moment }) => timerRacePhrasesAt(moment))),
        ...format(
          split && events.some(({ after }) => after.events === split.event)
            ? splitPhrases(split)
            : [],
        ),
        ...others.flatMap((other) => other.changes.concat(other.reasons)),
        ...format(restraintPhrases(findRestraints(main.after).slice(0, 1))),
        ...format(obstaclePhrases(obstacle)),
      ]),
    ]),
    ...('rule' in fact && { section: PAPER_SECTION_BY_RULE[fact.rule] }),
  };
}

/** Says which copies a commit has counted. The other servers in its round may have stored the entry too late for that. */
function commitCountPhrases(fact: Fact, moment: Moment): readonly Phrase[] {
  const { facts } = moment.world.event;
  const own = facts.find(({ kind }) => kind === 'committed');
  if (fact.kind !== 'committed' || own === undefined) return [];
  return briefPhrases(own, eventHeadlinePhrases(summarizeEvent(own, facts, moment))).slice(1, 2);
}

/** Gives Raft's rule for what several servers did, if their headline has no other explanation. */
export function withRuleOfSpan(
  headline: HeadlineContent,
  { events, changes }: SpanSummary,
  words: Words,
): HeadlineContent {
  const main = mainChangeOf(changes);
  const hasEditedRules = events.some(({ moment }) => moment.deviations.lines.length > 0);
  if (headline.why || main === undefined || hasEditedRules) return headline;
  const rules = changeRulePhrases(main).map((one) => formatPhrase(words.facts, one));
  return { ...headline, why: joinSentences(words.facts, rules) };
}

/** The sentences that say what some servers did, and those that say why they rejected a request. */
interface ChangeSentences {
  readonly changes: readonly string[];
  readonly reasons: readonly string[];
}

/** Lists the sentences for the title, and then those for the other changes. A server that decided differently leads. */
function listSentences(
  { events, changes, dissent }: SpanSummary,
  words: Words,
): readonly [ChangeSentences, ...ChangeSentences[]] {
  const all = changes.length > 0 ? changes : listSpanChanges(events);
  const groups = groupIntoSentences(all);
  const main = mainChangeOf(all);
  // The votes for rival candidates belong together.
  const isRivalVote = ({ fact }: SpanChange): boolean =>
    fact.kind === 'vote-granted' && main?.fact.kind === fact.kind && main.fact.term === fact.term;
  const leading = new Set([
    ...(dissent === null ? [main] : [dissent.exception, dissent.others]),
    ...all.filter(isRivalVote),
  ]);
  const inTitle = [
    ...new Set([...leading].flatMap((one) => groups.filter((group) => one && group.includes(one)))),
  ];
  const describe = (some: typeof groups): ChangeSentences => ({
    changes: some.flatMap((group) => formatChanges(group, words)),
    reasons: rejectionPhrases(some.flat()).map((one) => formatPhrase(words.facts, one)),
  });
  const others = groups.filter((group) => !inTitle.includes(group));
  return [describe(inTitle), ...others.map((group) => describe([group]))];
}

const sharesEvent = (a: SpanChange, b: SpanChange): boolean =>
  a !== b && a.events.some((event) => b.events.includes(event));

/**
 * Puts the changes of the same servers into one sentence, if they can be written as clauses. A refused vote that changed
 * nothing else gets a sentence of its own.
 */
function groupIntoSentences(changes: readonly SpanChange[]): readonly (readonly SpanChange[])[] {
  const sentences = new Map<string | SpanChange, readonly SpanChange[]>();
  for (const change of changes) {
    const isAside =
      isRefusedVote(change.fact) && !changes.some((other) => sharesEvent(change, other));
    const key = changeClausePhrases(change).length > 0 && !isAside ? change.nodes.join() : change;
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
