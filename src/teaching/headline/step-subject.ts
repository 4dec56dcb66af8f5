/*
 * Chooses the subject of a paused run. For example, if one press delivers S2's request to S1 and S3, and both vote for S2,
 * the subject is that decision of two servers. If a vote also breaks a safety property, the subject is the violation.
 */
import { isRefusal } from '../episodes/latest-action.js';
import { isTriggerFact, mostImportantFact } from '../../core/history/fact-priority.js';
import { isAtDuplicatedMessage, isAtViolation, type Moment } from '../../core/history/moment.js';
import { isUnnamedEntry, shownEntryOf } from '../../core/history/placeholder-command.js';
import { readResultOf } from '../../core/history/read-results.js';
import type { Entry } from '../../core/raft/log.js';
import type { NodeId } from '../../core/raft/node.js';
import type { DeviationFact } from '../../core/simulation/deviation-fact.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { updatesVoteCount } from '../annotations/annotate-event.js';
import type { RunEvent } from '../annotations/annotation-types.js';
import { findClosedEpisode, reportEpisode } from '../episodes/episode.js';
import { isCycle } from '../episodes/open-question.js';
import { findDeletion } from '../episodes/deletions.js';
import { summarizeEvent } from '../explain/event-summary.js';
import { isClientEntry } from '../explain/leader-log.js';
import { mainFactOf } from '../explain/main-fact.js';
import { isInitialSetupCrash } from '../../core/history/timed-fact.js';
import { listRevivedElections } from '../explain/revived-election.js';
import type { SpanSummary } from '../spans/summarize-span.js';
import type { HeadlineSubject, Replacement, SubjectOf, SubjectAtMoment } from './subject.js';
import { findWrongStepContext } from './wrong-step-context.js';

export function chooseStepSubject(span: SpanSummary): SubjectAtMoment {
  const { events, subject, otherChanges, obstacle } = span;
  const main = subject?.events.at(-1);
  const { moment } = events.at(-1)!;
  if (subject === null || main === undefined) return { subject: noNewsSubject(events), moment };
  const { failure, changes } = subject;
  if (failure !== null) return { subject: { kind: 'failed-election', failure, obstacle }, moment };
  const [first, ...others] = changes;
  const { facts } = main.after.event;
  const otherFacts = otherChanges.flatMap((change) => change.facts);
  if (first !== undefined) {
    const own = facts.find(({ kind }) => kind === first.fact.kind) ?? main.fact;
    const event = summarizeEvent(own, facts, main.moment);
    const replacement = findReplacement(first.facts, main.moment);
    return {
      subject: {
        kind: 'decision',
        changes: [first, ...others],
        event,
        replacement,
        otherFacts,
        obstacle,
      },
      moment: main.moment,
    };
  }
  const single = chooseEventSubject(main.moment, facts);
  if (single.kind !== 'event') return { subject: single, moment: main.moment };
  const revived = listRevivedElections(main.before, main.moment);
  const asks = findQuestionOfAction(main.moment);
  return { subject: { ...single, otherFacts, obstacle, revived, asks }, moment: main.moment };
}

/** Returns the subject of a moment's event. Without any facts, it is the last outcome or the cluster's situation. */
export function chooseEventSubject(
  moment: Moment,
  facts: readonly Fact[] = notableFactsOf(moment),
): HeadlineSubject {
  if (isAtViolation(moment))
    return { kind: 'violation', violation: moment.safety.violations.at(-1)! };
  const { current } = moment.deviations;
  const deviation = current ?? facts.find((fact) => fact.kind === 'deviated');
  if (deviation !== undefined)
    return chooseDeviationSubject(deviation, current && moment.world, moment);
  const mainFact = mainFactOf(facts);
  if (mainFact === undefined || isInitialSetupCrash(mainFact, moment.world.time))
    return { kind: 'conclusion', episode: findClosedEpisode(moment) };
  const result = facts.flatMap((fact) => readResultOf(fact) ?? []).at(-1);
  // A former leader answers an old read in passing, while it follows the new leader's AppendEntries.
  const isFollowing = facts.some(({ kind }) => kind === 'append-accepted');
  if (result !== undefined && !isFollowing) return { kind: 'read', result, facts };
  return eventSubject(mainFact, facts, moment);
}

/**
 * Returns the subject of an event in which a bug or an edited rule has changed what a server does. `world` is the one
 * after that event, if it is known. `moment` can be later.
 */
export function chooseDeviationSubject(
  deviation: DeviationFact,
  world: World | null,
  moment: Moment,
): HeadlineSubject {
  const facts = world?.event.facts ?? [];
  const panic = facts.find((fact) => fact.kind === 'panicked');
  if (panic !== undefined) return eventSubject(panic, facts, moment);
  const context = world && findWrongStepContext(deviation, world);
  return { kind: 'deviation', deviation, world, context };
}

const nodeOf = (fact: Fact): NodeId | null => ('node' in fact ? fact.node : null);

function eventSubject(mainFact: Fact, facts: readonly Fact[], moment: Moment): SubjectOf<'event'> {
  const alike = facts.flatMap((fact) => (fact.kind === mainFact.kind ? (nodeOf(fact) ?? []) : []));
  return {
    kind: 'event',
    event: summarizeEvent(mainFact, facts, moment),
    others: [...new Set(alike)].filter((node) => node !== nodeOf(mainFact)),
    stepsDown: facts.some(
      (fact) => fact !== mainFact && fact.kind === 'term-adopted' && fact.role === 'leader',
    ),
    replacement: findReplacement([mainFact], moment),
    otherFacts: [],
    obstacle: null,
    revived: [],
    asks: null,
  };
}

/** Returns the two commands, if all the facts replace one entry of a client with another. */
function findReplacement(facts: readonly Fact[], moment: Moment): Replacement | null {
  const [fact] = facts;
  const isAlike = (one: Fact): boolean =>
    one.kind === 'entries-deleted' && fact?.kind === one.kind && one.ownTerm === fact.ownTerm;
  if (fact?.kind !== 'entries-deleted' || fact.from < fact.to || !facts.every(isAlike)) return null;
  const log = findServer(moment.world, fact.node)?.node.log;
  const [old, next] = [findDeletion(moment, fact)?.first, log?.has(fact.from) && log.at(fact.from)];
  const isNamed = (entry: Entry): boolean =>
    isClientEntry(entry) &&
    !isUnnamedEntry(shownEntryOf(entry, fact.from, moment.initialDisks), fact.from);
  return old && next && old.command !== next.command && [old, next].every(isNamed)
    ? { old: old.command, next: next.command }
    : null;
}

/** Returns the question that playback asks at a moment, if the moment's event is an action. */
function findQuestionOfAction(moment: Moment): SubjectOf<'event'>['asks'] {
  const { event, events } = moment.world;
  if (event.kind !== 'command' || moment.record.actions.last()?.event !== events) return null;
  const { episode, action } = reportEpisode(moment);
  if (episode.phase !== 'open' || action === null) return null;
  if (isRefusal(action) || action.request?.takenBy === null) return null;
  const question = episode.opening;
  return isCycle(question) || question.kind === 'random-faults'
    ? null
    : { question, action: { ...action, repeats: action.repeats.slice(-1) } };
}

function noNewsSubject(events: readonly RunEvent[]): SubjectOf<'no-news'> {
  const resets = events.flatMap(({ fact, before, after }) => {
    if (fact.kind !== 'append-accepted') return [];
    const [was, is] = [before, after].map((one) => findServer(one, fact.node)?.node.electionTimer);
    return was === is ? [] : fact.node;
  });
  const undelivered = events.filter(({ fact }) =>
    ['message-lost', 'message-held', 'call-refused'].includes(fact.kind),
  );
  return {
    kind: 'no-news',
    resets: [...new Set(resets)].toSorted(),
    undelivered: undelivered.length,
  };
}

const isNotable = (fact: Fact): boolean => updatesVoteCount(fact) || isTriggerFact(fact);

/** Returns the facts of the last event, or none for a routine heartbeat or a message to a crashed server. */
function notableFactsOf(moment: Moment): readonly Fact[] {
  const { facts } = moment.world.event;
  if (isAtDuplicatedMessage(moment) || facts.some(isNotable)) return facts;
  const fact = mostImportantFact(facts);
  return fact === null || fact.kind === 'call-refused' ? [] : facts;
}
