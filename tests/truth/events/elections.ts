import { enFacts } from '../../../src/i18n/en/facts.js';
import { zhFacts } from '../../../src/i18n/zh/facts.js';
import type { Claim } from '../claims.js';
import { configurationIn, isBehind, isQuorum, majorityOf, tallies, termIn } from '../paper.js';
import { claim } from '../said.js';
import type { Scene } from '../scene.js';

/** The voters of a candidate in its term, according to the replies so far. */
const votersOf = ({ past, is, input }: Scene, candidate: string): readonly string[] => {
  const term = is(candidate).currentTerm;
  const voters = new Set([candidate, ...past.votersOf(candidate, term)]);
  if (input?.leg === 'reply' && input.path === '/request_vote' && input.from === candidate) {
    if (input.reply.voteGranted && input.request.term === term) voters.add(input.to);
  }
  return [...voters];
};

const hasMajority = (scene: Scene) =>
  isQuorum(configurationIn(scene.was(scene.it)), votersOf(scene, scene.it));

/** The votes that a candidate counts among its voters. */
const counted = ({ was, ballots }: Scene, id: string) =>
  tallies(configurationIn(was(id)), ballots(id))[0]?.[0];

const standsIn = ({ is }: Scene, candidate: string, term: number) => {
  const { currentTerm, candidacy, leadership } = is(candidate);
  return currentTerm === term && (candidacy !== null || leadership !== null);
};

/** Checks a node's latest reply to a candidate's RequestVote. */
const hasAnswered = (scene: Scene, voter: string, candidate: string, voteGranted: boolean) => {
  const asked = scene.taken('/request_vote', 'request');
  const answered = scene.after.exchanges.find(({ id }) => id === asked?.id);
  return (
    asked?.to === voter &&
    asked.request.candidateId === candidate &&
    // Without a waiting caller, there is no visible reply.
    (asked.abandoned ||
      (answered?.path === '/request_vote' && answered.reply?.body?.voteGranted === voteGranted))
  );
};

/** The candidate's log in the request that is being decided. */
const askedWith = (scene: Scene) => {
  const asked = scene.taken('/request_vote', 'request') ?? scene.taken('/pre_vote', 'request');
  if (asked === null) throw new Error('no vote request arrives in this event');
  return asked.request;
};

const votedForAnother = ({ past, was }: Scene, voter: string, candidate: string, term: number) =>
  past.votesOf(voter, term).some((other) => other !== candidate) ||
  (was(voter).currentTerm === term && ![null, candidate].includes(was(voter).votedFor));

/** Compares the ends of both logs at the time of the request. */
const logsAre = (scene: Scene, said: LogsCompared) => {
  const { candidateId, lastLogIndex, lastLogTerm } = askedWith(scene);
  const { log } = scene.is(said.node);
  return (
    candidateId === said.candidate &&
    lastLogIndex === said.lastLogIndex &&
    lastLogTerm === said.lastLogTerm &&
    log.length === said.ownLastLogIndex &&
    termIn(log, log.length) === said.ownLastLogTerm
  );
};

type LogsCompared = Readonly<
  Record<'node' | 'candidate', string> &
    Record<'lastLogIndex' | 'lastLogTerm' | 'ownLastLogIndex' | 'ownLastLogTerm', number>
>;

/** Time in ms since an election timer was set. */
export const timerRan = ({ was, now }: Scene, node: string) => {
  const timer = was(node).electionTimer;
  return timer === null ? NaN : now - timer.deadline + timer.duration;
};

/** True if a candidate had too few votes until now. */
const isShortOfVotes = ({ it, was }: Scene) =>
  was(it).candidacy !== null &&
  !isQuorum(configurationIn(was(it)), was(it).candidacy?.granted ?? []);

/** True if a text names its node in every language, so it makes no statement about the whole cluster. */
const namesNode = (key: keyof typeof enFacts) =>
  [enFacts, zhFacts].every((texts) => texts[key].includes('{node}'));

/** Claims about elections, votes and terms (§5.1, §5.2, §5.4.1). */
export const elections: readonly Claim[] = [
  claim(
    'starts-election',
    (scene, { node, term }) =>
      standsIn(scene, node, term) &&
      (scene.others(node, 'voters').length === 0 || scene.hasAskedAll(node, '/request_vote')) &&
      scene.sentBy(node, '/request_vote').every(({ request }) => request.term === term),
  ),
  claim(
    'no-majority-within',
    (scene, { ms }) => isShortOfVotes(scene) && Math.abs(timerRan(scene, scene.it) - ms) <= 0.5,
  ),
  claim('no-majority-so-far', (scene) => isShortOfVotes(scene) && timerRan(scene, scene.it) <= 0.5),
  claim('timer-ran-out', (scene, { ms }) => Math.abs(timerRan(scene, scene.it) - ms) <= 0.5),
  claim('timer-ran-out-at-once', (scene) => timerRan(scene, scene.it) <= 0.5),
  claim(
    'new-term-alone',
    ({ it, was, is }) => is(it).currentTerm > was(it).currentTerm && is(it).votedFor === it,
  ),
  claim(
    'new-term',
    (scene) =>
      scene.is(scene.it).currentTerm > scene.was(scene.it).currentTerm &&
      scene.is(scene.it).votedFor === scene.it &&
      scene.hasAskedAll(scene.it, '/request_vote'),
  ),
  claim('same-term', ({ it, was, is }) => is(it).currentTerm === was(it).currentTerm),
  claim('asks-again', (scene, { node, from: voters, term }) => {
    const asked = scene.sentBy(node, '/request_vote');
    return (
      standsIn(scene, node, term) &&
      String(asked.map(({ to }) => to).toSorted()) === String(voters.toSorted()) &&
      asked.every(({ request }) => request.term === term)
    );
  }),
  claim(
    'no-answer-yet',
    ({ past, is }, { node: candidate, from, term }) =>
      is(candidate).candidacy?.term === term &&
      // Another node may have won long ago. Then only a sentence about the candidate is true.
      (past.leadersOf(term).length === 0 || namesNode('no-answer-yet')) &&
      from.every(
        (voter) =>
          past.timesAsked(candidate, voter, term) > 0 &&
          !past.answeredTo(candidate, term).includes(voter),
      ),
  ),

  claim(
    'votes-for',
    (scene, { node: voter, candidate, term }) =>
      hasAnswered(scene, voter, candidate, true) &&
      scene.is(voter).currentTerm === term &&
      scene.is(voter).votedFor === candidate &&
      // It votes now, and had not done so before, or lost that vote.
      (scene.was(voter).currentTerm < term || scene.was(voter).votedFor !== candidate),
  ),
  claim(
    'confirms-vote',
    (scene, { node: voter, candidate, term }) =>
      hasAnswered(scene, voter, candidate, true) &&
      scene.was(voter).currentTerm === term &&
      scene.was(voter).votedFor === candidate,
  ),
  claim(
    'had-asked',
    ({ it, is, past }, { candidate }) => past.timesAsked(candidate, it, is(it).currentTerm) > 0,
  ),
  claim('vote-was-free', (scene, { candidate }) => {
    const { currentTerm, votedFor } = scene.was(scene.it);
    return (
      (currentTerm < scene.is(scene.it).currentTerm || votedFor === null) &&
      askedWith(scene).candidateId === candidate &&
      !isBehind(askedWith(scene), scene.is(scene.it).log)
    );
  }),
  claim('timer-reset', ({ it, is, now }) => {
    const timer = is(it).electionTimer;
    return timer !== null && timer.deadline - timer.duration === now;
  }),
  claim('timer-reset-wrong', ({ it, is, now, input }) => {
    const timer = is(it).electionTimer;
    const refused = input?.leg === 'request' && input.path !== '/request';
    return refused && timer !== null && timer.deadline - timer.duration === now;
  }),
  claim(
    'voted-already-wrong',
    (scene, { votedFor: other }) =>
      other !== askedWith(scene).candidateId &&
      scene.past.votesOf(scene.it, scene.is(scene.it).currentTerm).includes(other),
  ),
  claim(
    'log-behind-wrong',
    (scene, { candidate }) =>
      askedWith(scene).candidateId === candidate &&
      isBehind(askedWith(scene), scene.is(scene.it).log),
  ),

  claim(
    'vote-term-over',
    (scene, { node: voter, candidate, term }) =>
      hasAnswered(scene, voter, candidate, false) &&
      askedWith(scene).term === term &&
      scene.was(voter).currentTerm > term,
  ),
  claim('is-in-term', ({ was }, { node, currentTerm: term }) => was(node).currentTerm === term),
  claim(
    'voted-for-another',
    (scene, { node: voter, candidate, votedFor: other, term }) =>
      hasAnswered(scene, voter, candidate, false) &&
      other !== candidate &&
      other !== voter &&
      scene.was(voter).currentTerm === term &&
      scene.was(voter).votedFor === other,
  ),
  claim(
    'voted-for-itself',
    (scene, { node: voter, candidate, term }) =>
      hasAnswered(scene, voter, candidate, false) &&
      scene.was(voter).currentTerm === term &&
      scene.was(voter).votedFor === voter,
  ),
  // A general rule given as the reason, so it must be the actual reason.
  claim('one-vote', (scene) => {
    const { currentTerm, votedFor } = scene.was(scene.it);
    const { term, candidateId } = askedWith(scene);
    return currentTerm === term && votedFor !== null && votedFor !== candidateId;
  }),
  claim(
    'log-behind',
    (scene, { node: voter, candidate }) =>
      hasAnswered(scene, voter, candidate, false) &&
      isBehind(askedWith(scene), scene.is(voter).log),
  ),
  claim(
    'log-up-to-date-wrong',
    (scene, { node: voter, candidate }) =>
      hasAnswered(scene, voter, candidate, false) &&
      !isBehind(askedWith(scene), scene.is(voter).log),
  ),
  claim('logs-ended', logsAre),
  claim(
    'logs-ended-wrong',
    (scene, said) =>
      logsAre(scene, said) &&
      !isBehind(askedWith(scene), scene.is(said.node).log) &&
      !votedForAnother(scene, said.node, said.candidate, askedWith(scene).term),
  ),
  claim('later-log', (scene) => isBehind(askedWith(scene), scene.is(scene.it).log)),

  claim('counts-vote', (scene, { node: candidate, voter, votes, needed }) => {
    const heard = scene.taken('/request_vote', 'reply');
    const before = scene.was(candidate).candidacy?.granted ?? [];

    return (
      heard?.from === candidate &&
      heard.to === voter &&
      heard.reply.voteGranted &&
      votes === counted(scene, candidate) &&
      scene.ballots(candidate).length > before.length &&
      majorityOf(scene.size()) === needed
    );
  }),
  claim(
    'hears-vote-again',
    (scene, { node: candidate, voter, votes, needed }) =>
      scene.taken('/request_vote', 'reply')?.reply.voteGranted === true &&
      scene.was(candidate).candidacy?.granted.includes(voter) === true &&
      counted(scene, candidate) === votes &&
      majorityOf(scene.size()) === needed,
  ),
  claim('hears-refusal', (scene, { node: candidate, voter, votes, needed }) => {
    const heard = scene.taken('/request_vote', 'reply');
    return (
      heard?.from === candidate &&
      heard.to === voter &&
      !heard.reply.voteGranted &&
      counted(scene, candidate) === votes &&
      majorityOf(scene.size()) === needed
    );
  }),
  claim(
    'counted-twice-wrong',
    ({ it, was, input }) => was(it).candidacy?.granted.includes(input?.to ?? '') === true,
  ),
  claim(
    'old-vote-wrong',
    (scene, { requestTerm: term }) =>
      scene.taken('/request_vote', 'reply')?.request.term === term &&
      term < scene.was(scene.it).currentTerm,
  ),
  claim(
    'wins',
    (scene, { node: leader, term, votes, clusterSize: size }) =>
      scene.was(leader).leadership === null &&
      scene.is(leader).leadership !== null &&
      scene.is(leader).currentTerm === term &&
      votersOf(scene, leader).length === votes &&
      scene.after.servers.length === size,
  ),
  claim(
    'wins-wrong',
    (scene, { node: leader, term, votes, clusterSize: size }) =>
      scene.was(leader).leadership === null &&
      scene.is(leader).leadership !== null &&
      scene.is(leader).currentTerm === term &&
      scene.ballots(leader).length === votes &&
      scene.after.servers.length === size,
  ),
  claim('is-majority', hasMajority),
  claim(
    'late-vote-wrong',
    ({ input, is }, { node }) =>
      input?.leg === 'reply' &&
      Math.min(input.request.term, input.reply.term) < is(node).currentTerm,
  ),
  claim(
    'too-few-votes-wrong',
    ({ was, ballots }, { node }) => !isQuorum(configurationIn(was(node)), ballots(node)),
  ),

  claim(
    'learns-term',
    ({ was, is }, { node, to: term }) =>
      was(node).currentTerm < term &&
      is(node).currentTerm === term &&
      was(node).leadership === null &&
      was(node).candidacy === null,
  ),
  claim(
    'steps-down',
    ({ was, is }, { node, to: term }) =>
      was(node).currentTerm < term &&
      is(node).currentTerm === term &&
      was(node).leadership !== null &&
      is(node).leadership === null,
  ),
  claim(
    'gives-up-candidacy',
    ({ was, is }, { node, to: term }) =>
      was(node).currentTerm < term &&
      is(node).currentTerm === term &&
      was(node).candidacy !== null &&
      is(node).candidacy === null,
  ),
  claim('was-in-term', ({ it, was }, { from: term }) => was(it).currentTerm === term),
  claim(
    'higher-term-wins',
    ({ it, was, is }) =>
      is(it).currentTerm > was(it).currentTerm &&
      is(it).leadership === null &&
      is(it).candidacy === null,
  ),
  claim(
    'follows',
    ({ is }, { node, leader, term }) =>
      is(node).currentTerm === term &&
      is(node).leaderId === leader &&
      is(node).leadership === null &&
      is(node).candidacy === null,
  ),
  claim('is-leader', (scene, { leader }) => {
    const taken = scene.taken('/append_entries', 'request');
    const { currentTerm: term } = scene.is(scene.it);
    return (
      taken?.from === leader &&
      taken.request.term === term &&
      scene.past.leadersOf(term).includes(leader)
    );
  }),

  claim(
    'ignores-late-reply',
    ({ input, was, isUnchanged }, { node, from, requestTerm: term }) =>
      input?.leg === 'reply' &&
      input.from === node &&
      input.to === from &&
      input.request.term === term &&
      was(node).currentTerm > term &&
      isUnchanged(),
  ),
  claim('reply-of-older-term', ({ it, is }, { currentTerm: term }) => is(it).currentTerm === term),
  claim(
    'no-longer-needs-vote',
    (scene, { node, from }) =>
      scene.taken('/request_vote', 'reply')?.to === from &&
      scene.was(node).candidacy?.term !== scene.was(node).currentTerm,
  ),
  claim('late-vote', ({ isUnchanged, input }) => isUnchanged() && input?.leg === 'reply'),
];
