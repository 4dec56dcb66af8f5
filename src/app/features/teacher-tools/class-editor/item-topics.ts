/* Names a drafted run after what is particular to it. */
import type { Moment } from '../../../../core/history/moment.js';
import type { RunOutcome } from '../../../../core/history/outcomes/outcome-types.js';
import { outcomesSince } from '../../../../core/history/outcomes/run-outcomes.js';
import { keyReadBy } from '../../../../core/history/read-results.js';
import type { Fact } from '../../../../core/simulation/facts.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { commandLabel } from '../../../../i18n/command-labels.js';
import { loadedWords } from '../../../../i18n/languages.js';
import { isEntryCommitted } from '../../../../teaching/explain/entry-status.js';
import { recentFacts } from '../../../../teaching/explain/recent-facts.js';
import type { Raftarium } from '../../../store/store.js';
import { distinctTitle } from './distinct-title.js';
import { momentsAtEnds } from './scratch-item.js';

/** The topics after which a run can be named, the most particular first. */
const TOPICS = [
  'deviated',
  'snapshot-installed',
  'snapshot-taken',
  'duplicate-skipped',
  'configured',
  'transfer-started',
  'dropped-reply',
  'dropped-request',
  'message-delayed',
  'message-duplicated',
  'uncommitted-majority',
  'lost-write',
  'entries-deleted',
  'split-election',
  'outdated-candidate',
  'pre-vote-refused',
  'read',
  'stuck-write',
  'step-down',
  'new-leader',
  'lost-election',
  'log-repair',
  'client-forwarded',
] as const;

type Topic = (typeof TOPICS)[number] | 'committed-write' | 'won-election';

function topicOfFact(fact: Fact, last: Moment): string {
  if (fact.kind === 'message-dropped') return `dropped-${fact.leg}`;
  if (fact.kind === 'client-asked' && keyReadBy(fact.command) !== null) return 'read';
  // A new leader also waits with entries that an earlier leader has committed, which is nothing special.
  if (fact.kind === 'commit-withheld' && !isEntryCommitted(last, fact.index, fact))
    return 'uncommitted-majority';
  return fact.kind;
}

function topicOfOutcome(outcome: RunOutcome): string {
  if (outcome.kind === 'won-election' && outcome.term > 1) return 'new-leader';
  const isOutdated = outcome.kind === 'lost-election' && outcome.reason === 'log-behind';
  return isOutdated ? 'outdated-candidate' : outcome.kind;
}

function listTopics(first: Moment, last: Moment): ReadonlySet<string> {
  const { events } = first.world;
  return new Set([
    ...[...recentFacts(last, events)].map(({ fact }) => topicOfFact(fact, last)),
    ...[...outcomesSince(last.outcomes, events)].map(topicOfOutcome),
  ]);
}

/**
 * Returns the most particular topic of an open item that is not yet a title in the class. A run without one is named
 * after its last fault, or else after its write or election.
 */
export function titleOfDraft(item: Raftarium, taken: readonly string[]): string {
  const { language } = item.store.getState().preferences;
  const { topics, untitled } = presenterWords[language].editor;
  const ends = momentsAtEnds(item);
  const found = ends === null ? new Set() : listTopics(...ends);
  const titlesOf = (some: readonly Topic[]): readonly string[] =>
    some.filter((topic) => found.has(topic)).map((topic) => topics[topic]);
  const particular = titlesOf(TOPICS);
  const fault = item
    .branch()
    .actions.map(({ timed }) => timed.command)
    .findLast(
      (command) => !['request', 'deliver', 'time-out', 'set-timer', 'cluster'].includes(command.do),
    );
  const title =
    particular.find((one) => !taken.includes(one)) ??
    particular[0] ??
    (fault && commandLabel(loadedWords(language).commandLabels, fault)) ??
    titlesOf(['committed-write', 'won-election'])[0];
  return distinctTitle(title ?? untitled, taken);
}
