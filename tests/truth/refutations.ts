import {
  OUTCOMES_BY_DECISION,
  predictionQuestionFor,
  type DecisionOutcome,
  type PredictionQuestion,
} from '../../src/teaching/explain/predictions/prediction-question.js';
import { refutePrediction } from '../../src/teaching/explain/predictions/prediction-refutation.js';
import { phrase, type Phrase } from '../../src/i18n/phrases.js';
import { stepClockAndTimeoutsFor } from '../../src/core/simulation/world.js';
import type { Claim } from './claims.js';
import { applicableRefusals } from './events/members.js';
import { snapshotRequest } from './events/snapshots.js';
import { hasOwnCommit } from './inspector.js';
import { configurationIn, isQuorum, countPerVoterSet, termIn } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';
import { readConfirmers, serversInContact } from './quorum-counts.js';

type WrongAnswerPhrase = Phrase<
  'refuted',
  { readonly question: PredictionQuestion; readonly answer: DecisionOutcome }
>;

/** Every wrong answer that capabilities add to an event's question. */
export function wrongAnswers({ before, after }: Scene): readonly (readonly Phrase[])[] {
  const question = after.capabilities.length === 0 ? null : predictionQuestionFor(before, after);
  if (question === null || question.byPaper !== question.outcome) return [];
  return OUTCOMES_BY_DECISION[question.decision]
    .filter(
      (answer) => answer !== question.outcome && ('given' in question || answer === 'has-leader'),
    )
    .map((answer) => [phrase('refuted', { question, answer })]);
}

/** The servers that count towards a decision. */
function supporters(scene: Scene, question: PredictionQuestion): readonly string[] {
  if (!('given' in question)) return [];
  const { given, node } = question;
  if ('isSentAfterRead' in given) return readConfirmers(scene, node)[0] ?? [];
  if ('ms' in given) return serversInContact(scene, node, scene.now - given.ms + 1e-6);
  return 'index' in given ? scene.holders(node, given.index) : scene.countedVoters(node);
}

function isTrue(scene: Scene, { question, answer }: WrongAnswerPhrase['values']): boolean {
  const { before, now } = scene;
  const [was, is] = [scene.was(question.node), scene.is(question.node)];
  const refutation = refutePrediction(question, before, answer);
  switch (refutation?.kind) {
    case undefined:
    case 'commits-in-order':
    case 'needs-votes':
      return true;
    case 'counts':
    case 'counts-both': {
      const [configuration, ids] = [configurationIn(was), supporters(scene, question)];
      const old = refutation.kind === 'counts' ? [] : [refutation.oldCount, refutation.oldSize];
      return (
        String(countPerVoterSet(configuration, ids)) ===
          String([...old, refutation.count, refutation.size]) &&
        isQuorum(configuration, ids) === (answer === 'steps-down')
      );
    }
    case 'no-election-timer':
      return was.electionTimer === null;
    case 'read-changes-nothing':
      return is.log === was.log;
    case 'has-own-commit':
      return hasOwnCommit(was);
    case 'no-own-commit':
      return !hasOwnCommit(is);
    case 'no-open-change':
      return !applicableRefusals(scene)['under-way'];
    case 'small-change':
      return !applicableRefusals(scene)['too-many'];
    case 'only-single-server':
      return !before.capabilities.includes('single-server');
    case 'still-in-log':
      return is.log.start < refutation.index && refutation.index <= is.log.length;
    case 'not-that-far':
      return was.commitIndex < refutation.index;
    case 'nothing-after':
      return was.log.length <= refutation.index;
    case 'ends-differ':
      return termIn(was.log, refutation.index) !== snapshotRequest(scene)?.lastIncludedTerm;
    case 'not-over':
      return (
        refutation.term === snapshotRequest(scene)?.term &&
        refutation.own === was.currentTerm &&
        refutation.own <= refutation.term
      );
    case 'only-higher-term':
      return scene.received('/request_vote', 'request')?.request.term === was.currentTerm;
    case 'invited':
      return before.capabilities.includes('transfer');
    case 'no-recent-leader': {
      const at = stepClockAndTimeoutsFor(
        before.seed,
        before.settings,
        0,
        now,
        before.oddities.clocks[was.id] ?? 1,
      );
      return (
        was.leadership === null &&
        now - (was.leaderHeardAt ?? -Infinity) >= (at.electionTimeouts?.[0] ?? NaN)
      );
    }
    default:
      return false;
  }
}

export const refutationClaims: readonly Claim[] = [
  createPhraseClaimer<WrongAnswerPhrase>()('refuted', isTrue),
];
