import { PSEUDOCODE_PROCEDURES } from '../../src/teaching/explain/pseudocode/pseudocode-procedures.js';
import { lineExecutionForFacts } from '../../src/teaching/explain/pseudocode/pseudocode-line.js';
import { findCapabilityDecision } from '../../src/teaching/explain/predictions/capability-predictions.js';
import { expectedReplyOutcome } from '../../src/teaching/explain/reply-outcome.js';
import { listRpcRuleChecks } from '../../src/teaching/explain/rpc-rule-checks.js';
import { explainClickedEntry } from '../../src/teaching/explain/clicked-entry.js';
import { enPseudocode } from '../../src/i18n/en/pseudocode.js';
import { enVerdicts } from '../../src/i18n/en/verdicts.js';
import {
  rpcCheckPhrase,
  expectedReplyPhrase,
} from '../../src/i18n/describe/rpc-checks-and-replies.js';
import { enClickedEntry } from '../../src/i18n/en/clicked-entry.js';
import { clickedEntryPhrases } from '../../src/i18n/describe/clicked-entry.js';
import { PAPER_SECTION_BY_RULE } from '../../src/core/raft/facts.js';
import type { TextSource } from './claims.js';
import { HEADLINE_SOURCES } from './headline-sources.js';
import { pseudocodeClaims } from './pseudocode.js';
import { capabilityPseudocodeClaims } from './capability-pseudocode.js';
import { rpcCheckClaims, expectedReplyClaims } from './message-details.js';
import { inspectorTexts, inspectorClaims } from './inspector.js';
import { verdictClaims, verdictsIn } from './verdicts.js';
import { overviewClaims, overviewsOf } from './overviews.js';
import { predictionClaims } from './predictions.js';
import { refutationClaims, wrongAnswers } from './refutations.js';
import type { Scene } from './scene.js';
import { copyCountClaims } from './capability-situations.js';
import { clickedEntryClaims, riskChecksOf } from './clicked-entry.js';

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

export const TEXT_SOURCES: readonly TextSource[] = [
  { name: 'verdicts', claims: verdictClaims, texts: enVerdicts, textsOf: verdictsIn },
  ...HEADLINE_SOURCES,
  { name: 'a whole run', claims: overviewClaims, textsOf: overviewsOf },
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
