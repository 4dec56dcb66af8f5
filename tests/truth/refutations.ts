import {
  OUTCOMES,
  questionOf,
  type Outcome,
  type Question,
} from '../../src/teaching/explain/question.js';
import { refutationOf } from '../../src/teaching/explain/refutation.js';
import { say, type Saying } from '../../src/i18n/texts.js';
import { timing } from '../../src/core/simulation/world.js';
import type { Claim } from './claims.js';
import { objections } from './events/members.js';
import { offered } from './events/snapshots.js';
import { hasOwnCommit } from './inspector.js';
import { configurationIn, isQuorum, tallies, termIn } from './paper.js';
import { claimOn } from './said.js';
import type { Scene } from './scene.js';
import { inContact } from './shares.js';

type Refuted = Saying<'refuted', { readonly question: Question; readonly answer: Outcome }>;

/** Every wrong answer that capabilities add to an event's question. */
export function wrongAnswers({ before, after }: Scene): readonly (readonly Saying[])[] {
  const question = after.capabilities.length === 0 ? null : questionOf(before, after);
  if (question === null || question.byPaper !== question.outcome) return [];
  return OUTCOMES[question.decision]
    .filter(
      (answer) => answer !== question.outcome && ('given' in question || answer === 'has-leader'),
    )
    .map((answer) => [say('refuted', { question, answer })]);
}

/** The servers that count towards a decision. */
function supporters(scene: Scene, question: Question): readonly string[] {
  if (!('given' in question)) return [];
  const { given, node } = question;
  if ('askedAt' in given) return inContact(scene, node, given.askedAt);
  if ('ms' in given) return inContact(scene, node, scene.now - given.ms + 1e-6);
  return 'index' in given ? scene.holders(node, given.index) : scene.ballots(node);
}

function isTrue(scene: Scene, { question, answer }: Refuted['values']): boolean {
  const { before, now } = scene;
  const [was, is] = [scene.was(question.node), scene.is(question.node)];
  const r = refutationOf(question, before, answer);
  switch (r?.kind) {
    case undefined:
    case 'commits-in-order':
    case 'needs-votes':
      return true;
    case 'counts':
    case 'counts-both': {
      const [configuration, ids] = [configurationIn(was), supporters(scene, question)];
      const old = r.kind === 'counts' ? [] : [r.oldCount, r.oldSize];
      return (
        String(tallies(configuration, ids)) === String([...old, r.count, r.size]) &&
        isQuorum(configuration, ids) === (answer === 'resigns')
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
      return !objections(scene)['under-way'];
    case 'small-change':
      return !objections(scene)['too-many'];
    case 'only-single-server':
      return !before.capabilities.includes('single-server');
    case 'still-in-log':
      return is.log.start < r.index && r.index <= is.log.length;
    case 'not-that-far':
      return was.commitIndex < r.index;
    case 'nothing-after':
      return was.log.length <= r.index;
    case 'ends-differ':
      return termIn(was.log, r.index) !== offered(scene)?.lastIncludedTerm;
    case 'not-over':
      return r.term === offered(scene)?.term && r.own === was.currentTerm && r.own <= r.term;
    case 'only-higher-term':
      return scene.taken('/request_vote', 'request')?.request.term === was.currentTerm;
    case 'invited':
      return before.capabilities.includes('transfer');
    case 'no-recent-leader': {
      const at = timing(before.seed, before.settings, 0, now, before.oddities.clocks[was.id] ?? 1);
      return (
        was.leadership === null &&
        now - (was.leaderHeardAt ?? -Infinity) >= (at.electionTimeouts?.[0] ?? NaN)
      );
    }
    case 'too':
      return answer === 'ignores'
        ? (offered(scene)?.lastIncludedIndex ?? NaN) <= was.commitIndex
        : Reflect.get(objections(scene), answer) === true;
    default:
      return false;
  }
}

export const refutations: readonly Claim[] = [claimOn<Refuted>()('refuted', isTrue)];
