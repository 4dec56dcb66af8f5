/* Checks what a wrong step's headline adds to the server's conduct, judging by states and messages. */
import type { Moment } from '../../src/core/history/moment.js';
import type { RaftNode } from '../../src/core/raft/node.js';
import type { ServerBehaviour } from '../../src/core/simulation/deviation-fact.js';
import { deviationTitle } from '../../src/i18n/describe/deviations.js';
import { chooseReason } from '../../src/teaching/headline/choose-reason.js';
import { chooseDeviationSubject } from '../../src/teaching/headline/step-subject.js';
import type { WrongStepContext } from '../../src/teaching/headline/wrong-step-context.js';
import { configurationIn, isLogBehind, isQuorum, termIn } from './paper-rules.js';
import type { Scene } from './scene.js';

type ContrastKey = 'in-one-step' | 'too-early' | 'not-for-commit' | 'past-limit';

interface WrongStep {
  readonly scene: Scene;
  readonly id: string;
  readonly was: RaftNode;
  readonly is: RaftNode;
  /** The values of the server's conduct and of the clause. */
  readonly said: Readonly<Record<string, unknown>>;
  /** The entry that the conduct is about. */
  readonly index: number;
}

const appendRequest = ({ scene }: WrongStep) => scene.received('/append_entries', 'request');
const appendReply = ({ scene }: WrongStep) => scene.received('/append_entries', 'reply');
const voteReply = ({ scene }: WrongStep) => scene.received('/request_vote', 'reply');
const isVoter = ({ is, id }: WrongStep): boolean => configurationIn(is).voters.flat().includes(id);

/** True unless the server's reply says the opposite. A caller that has crashed gets no reply. */
function answers({ scene }: WrongStep, answer: boolean): boolean {
  const reply = scene.after.exchanges.find(({ id }) => id === scene.input?.id)?.reply?.body;
  const body: Readonly<Record<string, unknown>> = { ...reply };
  return (body['success'] ?? body['voteGranted'] ?? answer) === answer;
}

/** Says for each entry of the received request whether the server had it, had another one, or had none. */
function compareEntries(step: WrongStep): readonly ('same' | 'conflict' | 'new')[] {
  const { prevLogIndex, entries } = appendRequest(step)!.request;
  return entries.map(({ term }, i) => {
    if (prevLogIndex + i >= step.was.log.length) return 'new';
    return (termIn(step.was.log, prevLogIndex + i + 1) ?? term) === term ? 'same' : 'conflict';
  });
}

function lastSentEntry(step: WrongStep): { readonly index: number; readonly term: number } {
  const { prevLogIndex, prevLogTerm, entries } = (appendReply(step) ?? appendRequest(step))!
    .request;
  return { index: prevLogIndex + entries.length, term: entries.at(-1)?.term ?? prevLogTerm };
}

const acceptsEntries = (step: WrongStep, hasEntries: boolean): boolean =>
  appendRequest(step)?.from === step.said['leader'] &&
  appendRequest(step)!.request.entries.length > 0 === hasEntries &&
  answers(step, true);

const CHECKS: Readonly<
  Record<
    WrongStepContext['kind'] | ContrastKey | 'entry-replaced-wrong',
    (step: WrongStep) => boolean
  >
> = {
  'without-new-term': ({ was, is }) => is.currentTerm === was.currentTerm,
  'although-already-voted': ({ was, is, said }) =>
    was.votedFor === said['votedFor'] &&
    is.votedFor !== was.votedFor &&
    is.currentTerm === was.currentTerm,
  'although-log-behind': ({ scene, was }) =>
    isLogBehind(scene.received('/request_vote', 'request')!.request, was.log),
  'as-non-voter': (step) => !isVoter(step),
  'by-counting-twice': (step) =>
    voteReply(step)?.to === step.said['voter'] &&
    step.was.candidacy!.granted.includes(voteReply(step)!.to),
  'by-old-vote': (step) =>
    voteReply(step)?.request.term === step.said['requestTerm'] &&
    voteReply(step)!.request.term < step.was.currentTerm,
  'by-pre-vote': ({ scene }) => scene.received('/pre_vote', 'reply') !== null,
  'without-majority': (step) => {
    const { scene, id, was, is, said, index } = step;
    const voters = [
      id,
      ...(was.candidacy?.granted ?? []),
      voteReply(step)?.reply.voteGranted ? voteReply(step)!.to : id,
    ];
    const supporters = said['does'] === 'win' ? voters : scene.holders(id, index);
    return [was, is].some((node) => !isQuorum(configurationIn(node), supporters));
  },
  'although-no-match': (step) => {
    const { prevLogIndex, prevLogTerm } = appendRequest(step)!.request;
    return termIn(step.was.log, prevLogIndex) !== prevLogTerm;
  },
  'after-duplicates': (step) =>
    compareEntries(step).includes('same') && step.is.log.length > lastSentEntry(step).index,
  'although-no-conflict': (step) => !compareEntries(step).includes('conflict'),
  'although-tail-kept': ({ was, is, said }) =>
    Number(said['to']) < was.log.length && is.log.length >= was.log.length,
  'although-other-term': ({ is, index }) => termIn(is.log, index) !== is.currentTerm,
  'although-transferring': ({ was }) => !!was.leadership?.beyond?.transfer,
  'stores-but': ({ was, is, said }) =>
    was.log.length < Number(said['index']) && Number(said['index']) <= is.log.length,
  'although-unconfirmed': (step) => lastSentEntry(step).index < step.index,
  'although-refused': (step) =>
    appendReply(step)?.to === step.said['follower'] && !appendReply(step)!.reply.success,
  'by-reply-from': (step) =>
    appendReply(step)?.request.term === step.said['term'] &&
    appendReply(step)!.request.term < step.was.currentTerm,
  'by-old-reply': (step) => appendReply(step)!.request.term < step.was.currentTerm,
  'although-confirmed': ({ scene, id, said, index }) =>
    scene.received('/append_entries', 'reply')?.reply.success === false &&
    scene.matchOf(id, String(said['peer'])) >= index,
  'although-earlier-term': ({ is, index }) => termIn(is.log, index)! < is.currentTerm,
  'although-behind': ({ scene, id, is, said }) =>
    scene.matchOf(id, String(said['to'])) < is.log.length,
  'although-higher-term': ({ scene: { input }, is, said }) =>
    input?.leg === 'reply' &&
    'term' in input.reply &&
    input.reply.term === said['term'] &&
    input.reply.term > is.currentTerm,
  'although-non-voter': (step) => !isVoter(step),
  'in-one-step': ({ was, is }) =>
    [was, is].every((node) => configurationIn(node).voters.length === 1),
  'too-early': ({ was }) =>
    termIn(was.log, was.commitIndex) !== was.currentTerm ||
    was.log.slice(was.commitIndex + 1).some(({ configuration }) => configuration),
  'not-for-commit': ({ is }) => termIn(is.log, is.commitIndex) !== is.currentTerm,
  'past-limit': ({ scene, was }) =>
    !!was.leadership?.beyond?.transfer && scene.command('transfer') === null,
  'as-it-crashes': ({ scene, id }) =>
    scene.processWas(id).status !== 'down' && scene.processIs(id).status === 'down',
  'as-it-restarts': ({ scene, id }) =>
    scene.processWas(id).status === 'down' && scene.processIs(id).status === 'up',
  'as-it-wins': ({ was, is }) => !was.leadership && !!is.leadership,
  'as-it-campaigns': ({ id, was, is }) => is.votedFor === id && is.candidacy !== was.candidacy,
  'as-it-installs': ({ scene, was, is }) =>
    scene.received('/install_snapshot', 'request') !== null && is.log !== was.log,
  'as-it-steps-down': ({ was, is }) =>
    !!(was.leadership ?? was.candidacy) && !(is.leadership ?? is.candidacy),
  'as-it-denies': (step) =>
    step.scene.received('/request_vote', 'request')?.from === step.said['candidate'] &&
    answers(step, false),
  'as-it-supports': (step) =>
    step.scene.received('/pre_vote', 'request')?.from === step.said['candidate'] &&
    answers(step, true),
  'as-it-rejects': (step) =>
    appendRequest(step)?.from === step.said['leader'] && answers(step, false),
  'as-it-hears': (step) => acceptsEntries(step, false),
  'as-it-accepts': (step) => acceptsEntries(step, true),
  'entry-replaced-wrong': (step) => {
    const [{ is, said }, { index, term }] = [step, lastSentEntry(step)];
    const ownTerm = termIn(is.log, index);
    return (
      index === said['index'] &&
      term === said['oldTerm'] &&
      ownTerm === said['term'] &&
      ownTerm !== term
    );
  },
};

export const WRONG_STEP_CLAUSES: readonly string[] = Object.keys(CHECKS);

/** Returns the key of each clause in the headline of a scene's wrong step, and whether it is true. */
export function checkWrongStepClauses(
  scene: Scene,
  moment: Moment,
): readonly (readonly [string, boolean])[] {
  const { current } = moment.deviations;
  const subject = current && chooseDeviationSubject(current, scene.after, moment);
  if (subject?.kind !== 'deviation') return [];
  const { node: id, actual } = subject.deviation;
  const reason = chooseReason(subject, moment);
  const { values: parts } = deviationTitle(subject.deviation);
  const contrast = 'clause' in parts ? { kind: parts.clause.text, values: {} } : null;
  const clauses = [
    subject.context,
    contrast,
    reason?.kind === 'entry-replaced-wrong' ? reason : null,
  ];
  return clauses
    .filter((clause) => clause !== null)
    .map(({ kind, values }) => {
      const step = { scene, id, was: scene.was(id), is: scene.is(id), index: indexOf(actual) };
      return [kind, CHECKS[kind]({ ...step, said: { ...actual, ...values } })];
    });
}

const indexOf = (conduct: ServerBehaviour): number => ('index' in conduct ? conduct.index : 0);
