import { outcomesSince } from '../../../core/history/outcomes/run-outcomes.js';
import { PAPER_SECTION_BY_RULE } from '../../../core/raft/facts.js';
import { briefPhrases } from '../../../i18n/describe/brief-forms.js';
import { endedMajorityPhrases, obstaclePhrases } from '../../../i18n/describe/obstacles.js';
import {
  changeClausePhrases,
  changeRulePhrases,
  failurePhrases,
  noNewsPhrases,
  rejectionPhrases,
  revivalPhrases,
  rivalVotePhrases,
  runningTimerPhrases,
} from '../../../i18n/describe/spans.js';
import { olderWritePhrases } from '../../../i18n/describe/side-effects.js';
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
import type { RunEvent } from '../../../teaching/annotations/annotation-types.js';
import { summarizeEvent } from '../../../teaching/explain/event-summary.js';
import { findRestraints } from '../../../teaching/explain/restraints.js';
import { listRevivedElections } from '../../../teaching/explain/revived-election.js';
import { listRefusersWithRunningTimers } from '../../../teaching/spans/running-timers.js';
import type { SpanChange } from '../../../teaching/spans/span-changes.js';
import type { SpanSummary } from '../../../teaching/spans/summarize-span.js';
import type { HeadlineContent } from './episode-headline.js';
import {
  eventContextPhrases,
  lateWinPhrasesAt,
  timerRacePhrasesAt,
} from '../../store/playback/episode-phrases.js';
import { headlineForMoment, replyPhrases } from './headline-content.js';
import { isShortTitle, withShortTitle } from './short-title.js';
import { includesEvent, isSameEvent } from '../../../teaching/annotations/same-event.js';

interface SpanHeadlineOptions {
  readonly showsCommands: boolean;
}

/** Describes a span. The title and the first sentences are about its subject, and the other decisions follow. */
export function spanHeadline(
  span: SpanSummary,
  allWords: Words,
  { showsCommands }: SpanHeadlineOptions,
): HeadlineContent {
  const words = withoutBrokenRules(allWords, span.events.at(-1)?.moment.deviations.lines ?? []);
  const others = describeOtherNews(span, words);
  const headline = withShortTitle((some) => describeSubject(span, some, showsCommands), words);
  const why = headline.why ?? '';
  const added = others.filter((sentence) => !why.includes(sentence));
  return added.length === 0
    ? headline
    : { ...headline, why: joinSentences(words.facts, [why, ...added]) };
}

/** Lists the sentences of a span's explanation that say who decided what. */
export function describeDecisions(
  { events, subject, otherChanges }: SpanSummary,
  words: Words,
): readonly string[] {
  return [
    ...formatAll(events.flatMap(lostWritePhrasesAt), words),
    ...titleOfDecision(subject?.changes ?? [], words).details,
    ...groupIntoSentences(otherChanges).flatMap((group) => formatChanges(group, words)),
  ];
}

/** Names the writes that an event's commit has overruled. */
const lostWritePhrasesAt = ({ moment: { outcomes, world } }: RunEvent): readonly Phrase[] =>
  [...outcomesSince(outcomes, world.events - 1)].flatMap((one) =>
    one.kind === 'lost-write' ? olderWritePhrases('lost', one.writes) : [],
  );

const formatAll = (phrases: readonly Phrase[], words: Words): readonly string[] =>
  phrases.map((one) => formatPhrase(words.facts, one));

function describeSubject(span: SpanSummary, words: Words, showsCommands: boolean): HeadlineContent {
  const { events, subject, obstacle } = span;
  const main = subject?.events.at(-1);
  if (subject === null || main === undefined)
    return formatHeadline(words.facts, [...noNewsPhrases(events), ...obstaclePhrases(obstacle)]);
  if (subject.failure !== null)
    return formatHeadline(words.facts, failurePhrases(subject.failure, obstacle));
  const { changes } = subject;
  const [change] = changes;
  if (change === undefined)
    return headlineForMoment(main.moment, words, main.after.event.facts, showsCommands, obstacle);

  const { title, details } = titleOfDecision(changes, words);
  const context = [
    ...runningTimerPhrases(listRefusersWithRunningTimers(changes, events)),
    ...eventContextPhrases(main.moment, main.after.event.facts),
    ...restraintPhrases(findRestraints(main.after).slice(0, 1)),
    ...obstaclePhrases(obstacle),
  ];
  const rejections = rejectionPhrases(changes);
  const reasons = rejections.length > 0 ? rejections : reasonPhrases(change, main);
  const { fact } = change;
  return {
    title: joinTitle(words.facts, [...title, ...formatAll(endedMajorityPhrases(obstacle), words)]),
    why: joinSentences(words.facts, [
      ...new Set([...details, ...formatAll([...reasons, ...context], words)]),
    ]),
    ...('rule' in fact && { section: PAPER_SECTION_BY_RULE[fact.rule] }),
  };
}

/** Says who made a decision. What does not fit into the title is in the `details`. */
function titleOfDecision(
  changes: readonly SpanChange[],
  words: Words,
): Readonly<Record<'title' | 'details', readonly string[]>> {
  const sentences = changes.flatMap((change) => formatChanges([change], words));
  const titles = formatAll(rivalVotePhrases(changes), words);
  const [fullest = '', summary = fullest] = titles;
  if (titles.length === 0) return { title: sentences.slice(0, 1), details: sentences.slice(1) };
  return titles.length > 1 && isShortTitle(fullest)
    ? { title: [fullest], details: [] }
    : { title: [summary], details: sentences };
}

/** Gives Raft's rule for a change. A change without such a rule gets the first reason of its last event. */
function reasonPhrases(change: SpanChange, { moment }: RunEvent): readonly Phrase[] {
  const rules = changeRulePhrases(change);
  if (rules.length > 0) return moment.deviations.lines.length === 0 ? rules : [];
  const { facts } = moment.world.event;
  const own = facts.find(({ kind }) => kind === change.fact.kind);
  if (own === undefined || change.nodes.length > 1) return [];
  return briefPhrases(own, eventHeadlinePhrases(summarizeEvent(own, facts, moment))).slice(1, 2);
}

/** Lists the sentences about everything that is not the subject. */
function describeOtherNews(
  { events, subject, otherChanges }: SpanSummary,
  words: Words,
): readonly string[] {
  const others = events.filter((event) => !isSameEvent(event, subject?.events.at(-1)));
  const decisions = groupIntoSentences(otherChanges).flatMap((group) => [
    ...formatChanges(group, words),
    ...formatAll(rejectionPhrases(group), words),
  ]);
  const notes = [
    ...events.flatMap(lostWritePhrasesAt),
    ...runningTimerPhrases(listRefusersWithRunningTimers(otherChanges, events)),
    ...others.flatMap(({ moment }) => [...lateWinPhrasesAt(moment), ...timerRacePhrasesAt(moment)]),
    ...revivalPhrases(events.flatMap(({ before, moment }) => listRevivedElections(before, moment))),
  ];
  return [...new Set([...decisions, ...formatAll(notes, words)])];
}

const sharesEvent = (a: SpanChange, b: SpanChange): boolean =>
  a.events.some((event) => includesEvent(b.events, event));

/** True if the same servers made two changes in the same events, and both can be written as clauses. */
const canJoin = (a: SpanChange, b: SpanChange): boolean =>
  a.nodes.join() === b.nodes.join() &&
  sharesEvent(a, b) &&
  [a, b].every((change) => changeClausePhrases(change).length > 0);

function groupIntoSentences(changes: readonly SpanChange[]): readonly (readonly SpanChange[])[] {
  const groups: SpanChange[][] = [];
  for (const change of changes) {
    const group = groups.find((one) => one.some((other) => canJoin(other, change)));
    if (group === undefined) groups.push([change]);
    else group.push(change);
  }
  return groups;
}

function formatChanges(changes: readonly SpanChange[], words: Words): readonly string[] {
  const [first] = changes;
  if (first === undefined) return [];
  const { fact, facts, nodes } = first;
  const { list } = words.facts.grammar;
  const clauses = [...new Set(formatAll(changes.flatMap<Phrase>(changeClausePhrases), words))];
  if (clauses.length > 0) return [words.headline.changes(list(nodes), clauses)];
  if (fact.kind === 'client-answered') return formatAll(replyPhrases(facts), words);
  if (fact.kind === 'message-dropped' && fact.by === 'you' && facts.length > 1)
    return formatAll([phrase('repeated-message-dropped', { count: facts.length })], words);
  const [title = ''] = formatAll(briefPhrases(fact, factHeadlinePhrases(fact)), words);
  const others = nodes.filter((node) => !('node' in fact && fact.node === node));
  if (others.length === 0) return [title];
  const joined = words.headline.several(title, list(others));
  return isShortTitle(joined) ? [joined] : [title, words.headline.sameFor(list(others))];
}
