import { isEntryCommitted } from '../../src/teaching/explain/entry-status.js';
import { findClusterResult } from '../../src/teaching/episodes/cluster-result.js';
import { reportEpisode } from '../../src/teaching/episodes/episode.js';
import { findRequestResult } from '../../src/teaching/episodes/request-result.js';
import { findLatestAction } from '../../src/teaching/episodes/latest-action.js';
import { findRecentReads } from '../../src/teaching/episodes/recent-reads.js';
import { episodePhrases } from '../../src/app/store/playback/episode-phrases.js';
import { enActionHeadlines } from '../../src/i18n/en/headlines/actions.js';
import { enEpisodeNoteHeadlines } from '../../src/i18n/en/headlines/episode-notes.js';
import { enOpeningHeadlines } from '../../src/i18n/en/headlines/openings.js';
import { enPanicHeadlines } from '../../src/i18n/en/headlines/panics.js';
import { enSideEffectHeadlines } from '../../src/i18n/en/headlines/side-effects.js';
import { PSEUDOCODE_PROCEDURES } from '../../src/teaching/explain/pseudocode/pseudocode-procedures.js';
import { lineExecutionForFacts } from '../../src/teaching/explain/pseudocode/pseudocode-line.js';
import { findCapabilityDecision } from '../../src/teaching/explain/predictions/capability-predictions.js';
import { expectedReplyOutcome } from '../../src/teaching/explain/reply-outcome.js';
import { classifySituation } from '../../src/teaching/explain/situations/classify-cluster-situation.js';
import { listRpcRuleChecks } from '../../src/teaching/explain/rpc-rule-checks.js';
import { explainClickedEntry } from '../../src/teaching/explain/clicked-entry.js';
import { enPseudocode } from '../../src/i18n/en/pseudocode.js';
import { enHeadlines } from '../../src/i18n/en/headlines.js';
import { enVerdicts } from '../../src/i18n/en/verdicts.js';
import {
  rpcCheckPhrase,
  expectedReplyPhrase,
} from '../../src/i18n/describe/rpc-checks-and-replies.js';
import { enClickedEntry } from '../../src/i18n/en/clicked-entry.js';
import { clickedEntryPhrases } from '../../src/i18n/describe/clicked-entry.js';
import {
  factHeadlinePhrases,
  outcomeHeadlinePhrases,
  situationHeadlinePhrases,
} from '../../src/i18n/format-headlines.js';
import type { Phrase, PhraseTemplates } from '../../src/i18n/phrases.js';
import { PAPER_SECTION_BY_RULE } from '../../src/core/raft/facts.js';
import type { Claim } from './claims.js';
import { pseudocodeClaims } from './pseudocode.js';
import { capabilityPseudocodeClaims } from './capability-pseudocode.js';
import { clientClaims } from './events/clients.js';
import { leadershipClaims } from './events/leadership.js';
import { runSettingClaims } from './events/run-settings.js';
import { electionClaims } from './events/elections.js';
import { logRepairClaims } from './events/log-repair.js';
import { membershipClaims } from './events/members.js';
import { networkClaims } from './events/network.js';
import { processClaims } from './events/processes.js';
import { replicationClaims } from './events/replication.js';
import { snapshotClaims } from './events/snapshots.js';
import { restraintClaims } from './events/restraints.js';
import { wholeEventClaims } from './events/whole-events.js';
import { serverStateChangePhrases } from '../../src/i18n/describe/event-changes.js';
import { latestReadPhrases } from '../../src/i18n/describe/read-results.js';
import { rpcCheckClaims, expectedReplyClaims } from './message-details.js';
import { inspectorTexts, inspectorClaims } from './inspector.js';
import { verdictClaims, verdictsIn } from './verdicts.js';
import { actionClaims } from './actions.js';
import { sideEffectClaims } from './side-effects.js';
import { episodeNoteClaims } from './episode-notes.js';
import { openingClaims } from './openings.js';
import { requestOutcomeClaims } from './request-outcomes.js';
import { electionOutcomeClaims, electionOutcomeTexts } from './election-outcomes.js';
import { electionCauseClaims } from './election-causes.js';
import { outcomeClaims } from './outcomes.js';
import { headlinePhrasesOf, overviewClaims, overviewsOf } from './overviews.js';
import { predictionClaims } from './predictions.js';
import { refutationClaims, wrongAnswers } from './refutations.js';
import type { Scene } from './scene.js';
import { copyCountClaims, capabilitySituationClaims } from './capability-situations.js';
import { situationClaims } from './situations.js';
import { clickedEntryClaims, riskChecksOf } from './clicked-entry.js';

/** A part of the page with text about events, and its claims. */
export interface TextSource {
  readonly name: string;
  readonly claims: readonly Claim[];
  /** The wording for texts that are identified by keys. */
  readonly texts?: PhraseTemplates;
  readonly textsOf: (scene: Scene) => readonly (string | readonly Phrase[])[];
}

/** The page's own description of a request's result, at its arrival. */
const arrivalIn = ({ input, after }: Scene) => {
  if (input?.leg !== 'request') return null;
  const { leg: _, ...exchange } = input;
  return {
    exchange,
    now: after.exchanges.find(({ id }) => id === input.id),
    facts: after.event.facts,
  };
};

const LINES = PSEUDOCODE_PROCEDURES.flatMap(({ id, lines }) => lines.map((line) => ({ id, line })));
const linesOf = Object.fromEntries(
  Object.keys(PAPER_SECTION_BY_RULE).map((rule) => [
    rule,
    LINES.filter(({ line }) => line.rules.some((one) => one === rule)),
  ]),
);

/** The other sentences of a playing headline are those of facts, outcomes and situations. */
const PLAYING_TEXTS = {
  ...enActionHeadlines,
  ...enOpeningHeadlines,
  ...enSideEffectHeadlines,
  ...enEpisodeNoteHeadlines,
};

/** `panics.test.ts` checks these texts, on runs in which servers crash in every way. */
const isAboutPanic = (phrases: readonly Phrase[]): boolean =>
  phrases.some(({ text }) => text in enPanicHeadlines);

export const TEXT_SOURCES: readonly TextSource[] = [
  { name: 'verdicts', claims: verdictClaims, texts: enVerdicts, textsOf: verdictsIn },
  {
    name: 'facts',
    claims: [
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
    ],
    texts: enHeadlines,
    textsOf: (scene) =>
      [
        ...scene.after.event.facts.map(factHeadlinePhrases),
        ...scene.after.event.facts.map(serverStateChangePhrases),
        headlinePhrasesOf(scene),
      ].filter((phrases) => !isAboutPanic(phrases)),
  },
  { name: 'a whole run', claims: overviewClaims, textsOf: overviewsOf },
  {
    name: 'situations',
    claims: [...situationClaims, ...capabilitySituationClaims],
    texts: enHeadlines,
    textsOf: ({ after, moment }) => [
      situationHeadlinePhrases(
        classifySituation(
          after,
          (index, entry) => moment !== null && isEntryCommitted(moment, index, entry) === true,
        ),
      ),
    ],
  },
  {
    name: 'outcomes',
    claims: [...outcomeClaims, ...electionCauseClaims],
    texts: enHeadlines,
    textsOf({ moment }) {
      const outcome = moment && findClusterResult(moment);
      return outcome === null ? [] : [outcomeHeadlinePhrases(outcome)];
    },
  },
  {
    name: 'split votes and late wins',
    claims: electionOutcomeClaims,
    texts: enHeadlines,
    textsOf: electionOutcomeTexts,
  },
  {
    name: 'the outcomes of requests',
    claims: requestOutcomeClaims,
    texts: enHeadlines,
    textsOf({ moment }) {
      if (moment === null) return [];
      const outcome = findRequestResult(moment);
      const reads = latestReadPhrases(findRecentReads(moment, findLatestAction(moment)));
      return outcome === null ? [reads] : [outcomeHeadlinePhrases(outcome), reads];
    },
  },
  {
    name: 'actions, their questions and their side effects',
    claims: [...actionClaims, ...openingClaims, ...sideEffectClaims, ...episodeNoteClaims],
    texts: enHeadlines,
    textsOf({ moment }) {
      if (moment === null) return [];
      const { title, why } = episodePhrases(reportEpisode(moment), false);
      return [[...title, ...why].filter(({ text }) => text in PLAYING_TEXTS)];
    },
  },
  {
    name: 'a clicked entry',
    claims: [...clickedEntryClaims, ...copyCountClaims],
    texts: enClickedEntry,
    textsOf: (scene) => [
      ...riskChecksOf(scene),
      ...scene.after.servers.flatMap(({ id, node }) =>
        [...new Set([node.commitIndex + 1, node.log.length])].flatMap((index) => {
          const entry = scene.moment && explainClickedEntry(scene.moment, id, index);
          return entry === null ? [] : [clickedEntryPhrases(entry)];
        }),
      ),
    ],
  },
  {
    name: 'the rules that decided a request',
    claims: rpcCheckClaims,
    textsOf(scene) {
      const arrival = arrivalIn(scene);
      if (arrival === null) return [];
      return listRpcRuleChecks(arrival.exchange, arrival.facts).map((check) => {
        const { text, values } = rpcCheckPhrase(check);
        return [{ text, values: { ...values, holds: check.holds } }];
      });
    },
  },
  {
    name: 'a reply that has not arrived yet',
    claims: expectedReplyClaims,
    textsOf(scene) {
      const arrival = arrivalIn(scene);
      if (arrival?.now === undefined) return [];
      const { from, to } = arrival.exchange;
      return [[expectedReplyPhrase(expectedReplyOutcome(arrival.now, arrival.facts), from, to)]];
    },
  },
  {
    name: 'the right answer to a question',
    claims: predictionClaims,
    textsOf({ before, after }) {
      const decided = findCapabilityDecision(before, after);
      return decided === null
        ? []
        : [[{ text: decided.decision, values: { ...decided.given, outcome: decided.outcome } }]];
    },
  },
  { name: 'a wrong answer to a question', claims: refutationClaims, textsOf: wrongAnswers },
  {
    name: 'a node’s capabilities in the inspector',
    claims: inspectorClaims,
    textsOf: inspectorTexts,
  },
  {
    name: 'the executed lines of pseudocode',
    claims: [...pseudocodeClaims, ...capabilityPseudocodeClaims],
    textsOf: ({ after }) =>
      [
        ...new Set(
          after.event.facts.flatMap((fact) => ('rule' in fact ? (linesOf[fact.rule] ?? []) : [])),
        ),
      ].flatMap(({ id, line }) => {
        const mark = lineExecutionForFacts(line, after.event.facts);
        if (mark === null) return [];
        const lineText = mark.asWritten ? line.text : `${line.text} ${enPseudocode.otherwise}`;
        return mark.values
          .split('; ')
          .map((values) => `${id}: ${lineText}${values === '' ? '' : ` [${values}]`}`);
      }),
  },
];
