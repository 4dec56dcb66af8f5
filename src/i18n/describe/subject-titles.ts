/*
 * Words the subject of a headline. A title is one sentence, or an action with its question or result: "You crashed the
 * leader, S3. Who takes over?"
 */
import type { NodeId } from '../../core/raft/configuration.js';
import type { AppendExchange } from '../../core/simulation/exchange.js';
import type { HeadlineSubject, SubjectOf, Replacement } from '../../teaching/headline/subject.js';
import type { SpanChange } from '../../teaching/spans/span-changes.js';
import { phrase, type Phrase } from '../phrases.js';
import { commandInSentence } from '../short-command-formats.js';
import { actionPhrase } from './actions.js';
import { conclusionTitle, splitTitle, noOpTitle } from './conclusion-titles.js';
import { wrongStepTitle } from './deviations.js';
import { briefFactTitle, factTitle } from './fact-titles.js';
import { openQuestionPhrases } from './open-questions.js';
import { entryRangePhrase } from './phrase-parts.js';
import { readResultPhrase } from './read-results.js';
import { shownOutcomeTitle } from './shown-outcomes.js';
import { clausesOf } from './spans.js';
import { stateAfterActionPhrase, unacceptedRequestPhrase } from './state-after-action.js';
import { violationTitle } from './violations.js';

/** A title counts more servers than this instead of naming them. */
const MAX_NAMED_SERVERS = 5;
/** A title says who voted for whom only if it stays short enough to be read aloud. */
const MAX_NAMED_VOTERS = 3;

/** Returns the sentences of a subject's title. */
export function subjectTitle(subject: HeadlineSubject) {
  switch (subject.kind) {
    case 'violation':
      return [violationTitle(subject.violation)];
    case 'deviation':
      return [wrongStepTitle(subject)];
    case 'event':
      return [
        eventTitle(subject),
        ...(subject.obstacle?.kind === 'no-majority' && subject.obstacle.isNew
          ? [phrase('majority-ends')]
          : []),
        ...(subject.asks ? openQuestionPhrases(subject.asks.question, subject.asks.action) : []),
      ];
    case 'decision':
      return [decisionTitle(subject)];
    case 'failed-election': {
      const { failure, obstacle } = subject;
      if (failure.kind === 'split-election') return [splitTitle(failure)];
      const isFinal = obstacle === null && failure.absent.length === 0;
      return [phrase(isFinal ? 'cannot-win' : 'cannot-win-for-now', failure)];
    }
    case 'no-news':
      return [phrase('no-news')];
    case 'read':
      return [readResultPhrase(subject.result)];
    case 'action':
      return [
        actionPhrase(subject.action) ?? factTitle(subject.action.fact),
        ...(subject.isBare ? [] : actionSequel(subject)),
      ];
    case 'question':
      return openQuestionPhrases(subject.question, null);
    case 'outcome':
      return [shownOutcomeTitle(subject.outcome)];
    case 'no-op':
      return [noOpTitle(subject)];
    case 'conclusion':
      return [conclusionTitle(subject.episode)];
  }
}

/** Returns what follows an action in the title: where its request is, the open question, or the cluster's state. */
function actionSequel({ action, episode }: SubjectOf<'action'>) {
  const request = unacceptedRequestPhrase(action);
  if (request !== null) return [request];
  if (episode.phase === 'open') return openQuestionPhrases(episode.opening, action);
  const state = stateAfterActionPhrase(episode, action);
  return state === null ? [] : [state];
}

function eventTitle({ event, others, stepsDown, replacement }: SubjectOf<'event'>) {
  const { mainFact: fact, copies, sentWithNews } = event;
  const [clause] = replacement
    ? [replacementClause(replacement, 1)]
    : clausesOf({ fact, facts: [fact], nodes: [''], refusesSecondVotes: false }).slice(-1);
  if ('node' in fact && clause !== undefined && (stepsDown || replacement))
    return phrase(stepsDown ? 'steps-down-and' : 'servers-do', { nodes: [fact.node], clause });
  if (fact.kind === 'append-acknowledged' && copies)
    return phrase(copies.isCommitted ? 'counts-extra-copy' : 'counts-copy', { ...fact, ...copies });
  if (fact.kind === 'heartbeat-sent' && sentWithNews?.length)
    return heartbeatTitle(fact.node, sentWithNews);
  return withOthers(briefFactTitle(fact), others);
}

const withOthers = <Title extends Phrase>(title: Title, others: readonly NodeId[]) =>
  others.length === 0 ? title : phrase('same-for', { title, others });

const replacementClause = ({ old, next }: Replacement, servers: number) =>
  phrase('clause-replaces', {
    old: commandInSentence(old),
    next: commandInSentence(next),
    servers,
  });

/** Describes the entries or the new commit index that a leader's heartbeats carry. */
function heartbeatTitle(node: NodeId, requests: readonly AppendExchange[]) {
  const followers = requests.map(({ to }) => to);
  const { prevLogIndex, entries, leaderCommit } = requests[0]!.request;
  if (entries.length === 0)
    return phrase('heartbeats-with-commit', { node, index: leaderCommit, followers });
  const range = entryRangePhrase(prevLogIndex + 1, prevLogIndex + entries.length);
  const isOneRange = requests.every(
    ({ request }) =>
      request.prevLogIndex === prevLogIndex && request.entries.length === entries.length,
  );
  return isOneRange && followers.length < MAX_NAMED_SERVERS
    ? phrase('heartbeats-with-range', { node, followers, range })
    : phrase('heartbeats-with-entries', { node, followers });
}

const serversOf = (changes: readonly SpanChange[]): readonly NodeId[] =>
  changes.flatMap(({ nodes }) => nodes).toSorted();

/** False if the title of a decision leaves out who voted for whom. */
export const namesEachChoice = (changes: readonly SpanChange[]): boolean =>
  changes.length < 2 || (changes.length === 2 && serversOf(changes).length <= MAX_NAMED_VOTERS);

function decisionTitle({ changes, replacement }: SubjectOf<'decision'>) {
  const votes = changes.flatMap(({ fact, nodes }) =>
    fact.kind === 'vote-granted' ? { ...fact, servers: nodes, count: nodes.length } : [],
  );
  const [first, second] = votes;
  if (first === undefined || second === undefined) return changeTitle(changes[0], replacement);
  return namesEachChoice(changes)
    ? phrase('votes-for-two', {
        term: first.term,
        first: phrase('vote-for', first),
        second: phrase('vote-for', second),
      })
    : phrase('votes-for-several', { term: first.term, nodes: namesOf(serversOf(changes)) });
}

const namesOf = (nodes: readonly NodeId[]) =>
  nodes.length > MAX_NAMED_SERVERS
    ? phrase('so-many-servers', { nodes, count: nodes.length })
    : nodes;

/** Says what one or more servers did, such as "S2 and S3 vote for S1 in term 2." */
export function changeTitle(change: SpanChange, replacement: Replacement | null = null) {
  const { fact, facts, nodes } = change;
  const [clause, next] = replacement
    ? [replacementClause(replacement, nodes.length)]
    : clausesOf(change);
  if (clause !== undefined)
    return next === undefined
      ? phrase('servers-do', { nodes: namesOf(nodes), clause })
      : phrase('servers-do-both', { nodes: namesOf(nodes), clause, next });
  if (fact.kind === 'message-dropped' && fact.by === 'you' && facts.length > 1)
    return phrase('repeated-message-dropped', { count: facts.length });
  if (fact.kind === 'client-answered' && facts.length > 1)
    return phrase('replies-to-several', { node: fact.node, count: facts.length });
  const others = nodes.filter((node) => !('node' in fact && fact.node === node));
  return withOthers(briefFactTitle(fact), others);
}
