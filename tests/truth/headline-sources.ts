/* The titles and reasons that a headline can have at an event, and the claims that check them. */
import { type Moment, isAtViolation } from '../../src/core/history/moment.js';
import type { Fact } from '../../src/core/simulation/facts.js';
import { splitCountPhrase } from '../../src/i18n/describe/election-outcomes.js';
import { serverStateChangePhrases } from '../../src/i18n/describe/event-changes.js';
import { briefFactTitle, factTitle } from '../../src/i18n/describe/fact-titles.js';
import { reasonPhrase } from '../../src/i18n/describe/reasons.js';
import { subjectTitle } from '../../src/i18n/describe/subject-titles.js';
import { listTrueOutcomes } from '../../src/teaching/episodes/shown-outcome.js';
import { CHECKED_ELSEWHERE } from './checked-elsewhere.js';
import type { Scene } from './scene.js';
import { enHeadlines } from '../../src/i18n/en/headlines.js';
import { type Phrase, phrase } from '../../src/i18n/phrases.js';
import { annotateEvent } from '../../src/teaching/annotations/annotate-event.js';
import { findClusterResult } from '../../src/teaching/episodes/cluster-result.js';
import type { ClosedEpisode } from '../../src/teaching/episodes/episode-types.js';
import { reportEpisode } from '../../src/teaching/episodes/episode.js';
import { findRequestResult } from '../../src/teaching/episodes/request-result.js';
import { findCurrentSplit } from '../../src/teaching/explain/current-split.js';
import { isEntryCommitted } from '../../src/teaching/explain/entry-status.js';
import { classifySituation } from '../../src/teaching/explain/situations/classify-cluster-situation.js';
import { chooseFactReason, chooseReason } from '../../src/teaching/headline/choose-reason.js';
import type { Reason } from '../../src/teaching/headline/subject-reasons.js';
import { choosePlayingSubject } from '../../src/teaching/headline/playing-subject.js';
import { chooseStepSubject } from '../../src/teaching/headline/step-subject.js';
import type { HeadlineSubject } from '../../src/teaching/headline/subject.js';
import { summarizeSpan } from '../../src/teaching/spans/summarize-span.js';
import { actionClaims, restartClaims } from './actions.js';
import { capabilitySituationClaims } from './capability-situations.js';
import type { TextSource } from './claims.js';
import { electionCauseClaims } from './election-causes.js';
import { electionOutcomeClaims } from './election-outcomes.js';
import { episodeNoteClaims } from './episode-notes.js';
import { briefClaims } from './events/brief-headlines.js';
import { clientClaims } from './events/clients.js';
import { electionClaims } from './events/elections.js';
import { leadershipClaims } from './events/leadership.js';
import { logRepairClaims } from './events/log-repair.js';
import { membershipClaims } from './events/members.js';
import { networkClaims } from './events/network.js';
import { processClaims } from './events/processes.js';
import { replicationClaims } from './events/replication.js';
import { restraintClaims } from './events/restraints.js';
import { runSettingClaims } from './events/run-settings.js';
import { snapshotClaims } from './events/snapshots.js';
import { stepClaims, obstacleClaims } from './events/steps.js';
import { wholeEventClaims } from './events/whole-events.js';
import { openingClaims } from './openings.js';
import { outageClaims } from './outage-claims.js';
import { outcomeClaims } from './outcomes.js';
import { requestOutcomeClaims } from './request-outcomes.js';
import { shownOutcomeClaims } from './shown-outcomes.js';
import { situationClaims } from './situations.js';
import { findCycleSubject } from '../../src/teaching/headline/cycle-subject.js';
import { choosePageReason } from '../../src/teaching/headline/choose-page-reason.js';

/** These only join other sentences, which are checked one by one. */
const JOINING_KEYS = new Set(['servers-do', 'steps-down-and', 'same-for']);

function partsOf(item: Phrase): readonly Phrase[] {
  const { fates, first, second } = item.values as Record<string, Phrase>;
  if (item.text === 'write-fates') return partsOf(fates!);
  if (item.text === 'two-fates') return [first!, second!].flatMap(partsOf);
  if (!JOINING_KEYS.has(item.text)) return [item];
  const {
    clause,
    title,
    nodes = [],
  } = item.values as { clause?: Phrase; title?: Phrase; nodes?: string[] };
  const withNode = (part: Phrase): Phrase => ({
    ...part,
    values: { node: nodes[0], ...(part.values as object) },
  });
  return [
    ...(item.text === 'steps-down-and' ? [phrase('clause-steps-down')] : []),
    (clause ?? title)!,
  ].map(withNode);
}

const phrasesOf = (title: readonly Phrase[], reason: Reason | null): readonly Phrase[] =>
  [...title, ...(reason === null ? [] : [reasonPhrase(reason)])]
    .flatMap(partsOf)
    .filter(({ text }) => !CHECKED_ELSEWHERE.includes(text));

const headlineOf = (subject: HeadlineSubject, moment: Moment) =>
  phrasesOf(subjectTitle(subject), chooseReason(subject, moment));

/** `panics.test.ts`, `deviations.test.ts` and `evidence.test.ts` check these, on runs that are made for them. */
const isMisbehaviour = (fact: Fact): boolean =>
  fact.kind === 'panicked' && fact.cause !== undefined;

function factTextsOf({ after, moment }: Scene): readonly (readonly Phrase[])[] {
  return after.event.facts
    .filter((fact) => !isMisbehaviour(fact))
    .flatMap((fact) => [
      phrasesOf([factTitle(fact)], moment && chooseFactReason(fact, moment)),
      [briefFactTitle(fact)],
      serverStateChangePhrases(fact),
    ]);
}

function stepTextsOf({ before, moment }: Scene): readonly (readonly Phrase[])[] {
  const event = moment && annotateEvent(before, moment);
  if (!event || moment.deviations.current || isAtViolation(moment) || isMisbehaviour(event.fact))
    return [];
  const { subject } = chooseStepSubject(summarizeSpan([event]));
  if (subject.kind === 'conclusion') return [];
  const title = subjectTitle(subject);
  return [headlineOf(subject, moment), phrasesOf(title, choosePageReason(subject, moment))];
}

/** Includes the conclusions that a newer subject covers, because a pause between events can show them. */
function stateTextsOf({ after, moment }: Scene): readonly (readonly Phrase[])[] {
  if (moment === null) return [];
  const situation = classifySituation(
    after,
    (index, entry) => isEntryCommitted(moment, index, entry) === true,
  );
  const split = findCurrentSplit(moment);
  const episodes: readonly ClosedEpisode[] = [
    { phase: 'waiting', situation, canAnyLead: true },
    ...[findClusterResult(moment), findRequestResult(moment), split].flatMap((outcome) =>
      outcome === null ? [] : ({ phase: 'decided', outcome } as const),
    ),
  ];
  const deletion = listTrueOutcomes(moment, after.events - 1).find((one) => one.kind === 'deleted');
  const playing = choosePlayingSubject(reportEpisode(moment), false);
  const cycle = findCycleSubject(moment);
  // An action's own sentences were checked at its event.
  const own: readonly unknown[] =
    playing.kind === 'action'
      ? [factTitle(playing.action.fact).text, chooseFactReason(playing.action.fact, moment)?.kind]
      : [];
  return [
    ...episodes.flatMap((episode) => {
      const subject = { kind: 'conclusion', episode } as const;
      const onPage = choosePageReason(subject, moment);
      const isOwn = onPage?.kind === 'have-rejoined';
      return [headlineOf(subject, moment), isOwn ? phrasesOf(subjectTitle(subject), onPage) : []];
    }),
    cycle === null ? [] : headlineOf(cycle, moment),
    split === null ? [] : [splitCountPhrase(split)],
    deletion === undefined ? [] : headlineOf({ kind: 'outcome', outcome: deletion }, moment),
    headlineOf(playing, moment).filter(({ text }) => !own.includes(text)),
  ];
}

const factClaims = [
  ...electionClaims,
  ...replicationClaims,
  ...logRepairClaims,
  ...processClaims,
  ...networkClaims,
  ...clientClaims,
  ...runSettingClaims,
  ...leadershipClaims,
  ...snapshotClaims,
  ...membershipClaims,
  ...wholeEventClaims,
  ...restraintClaims,
  ...briefClaims,
  ...stepClaims,
];

const stateClaims = [
  ...situationClaims,
  ...capabilitySituationClaims,
  ...outcomeClaims,
  ...electionCauseClaims,
  ...electionOutcomeClaims,
  ...requestOutcomeClaims,
  ...actionClaims,
  ...restartClaims,
  ...openingClaims,
  ...shownOutcomeClaims,
  ...episodeNoteClaims,
  ...outageClaims,
];

export const HEADLINE_SOURCES: readonly TextSource[] = [
  {
    name: 'facts and steps',
    claims: factClaims,
    sharedClaims: stateClaims,
    texts: enHeadlines,
    textsOf: (scene) => [...factTextsOf(scene), ...stepTextsOf(scene)],
  },
  {
    name: 'a playing run and its conclusions',
    claims: stateClaims,
    sharedClaims: obstacleClaims,
    texts: enHeadlines,
    textsOf: stateTextsOf,
  },
];
