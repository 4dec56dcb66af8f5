import { claimSentence, type Claim } from './claims.js';
import {
  logsAgree,
  configurationIn,
  entryIn,
  hasSameIds,
  isLogBehind,
  isQuorum,
  isSameEntry,
  countPerVoterSet,
  termIn,
} from './paper-rules.js';
import type { Scene } from './scene.js';
import { formatVoteComparison } from './quorum-counts.js';

/** The acting node before and after its step. */
export const actorStates = ({ actor, was, is }: Scene) => ({
  before: was(actor),
  after: is(actor),
});

const voteRequest = (scene: Scene) => scene.received('/request_vote', 'request')?.request;
const appendRequest = (scene: Scene) => scene.received('/append_entries', 'request')?.request;

/** A node's latest reply to a request. */
const replyBody = ({ after, input }: Scene): unknown =>
  after.exchanges.find(({ id }) => id === input?.id)?.reply?.body;

/** Checks a reply. A caller that is gone gets none. */
const hasReplied = (scene: Scene, expected: Readonly<Record<string, unknown>>) => {
  const body = replyBody(scene) as Readonly<Record<string, unknown>> | undefined;
  const { currentTerm: term } = actorStates(scene).after;
  return (
    scene.input?.abandoned === true ||
    Object.entries({ term, ...expected }).every(([field, value]) => body?.[field] === value)
  );
};

/**
 * A candidate's number of votes after a reply, including its own, and whether this voter's vote was already
 * among them.
 */
const voteCount = (scene: Scene) => {
  const granted = actorStates(scene).before.candidacy?.granted ?? [];
  return {
    votes: countPerVoterSet(
      configurationIn(actorStates(scene).before),
      scene.countedVoters(scene.actor),
    ).at(-1)?.[0],
    isCounted: granted.includes(scene.input?.to ?? ''),
  };
};

/** A leader's knowledge of a follower before and after its reply, and the index that the reply confirms. */
const followerProgress = (scene: Scene) => {
  const { before, after } = actorStates(scene);
  const { to = '', request } = scene.received('/append_entries', 'reply') ?? {};
  const of = ({ leadership }: typeof before) => ({
    match: leadership?.matchIndex[to] ?? NaN,
    next: leadership?.nextIndex[to] ?? NaN,
  });
  const vouched = (request?.prevLogIndex ?? NaN) + (request?.entries.length ?? 0);
  return {
    was: of(before),
    is: {
      match: scene.matchOf(scene.actor, to),
      next: after.leadership?.nextIndex[to] ?? Infinity,
    },
    vouched,
  };
};

const hasReset = ({ is, actor, now }: Scene) => {
  const timer = is(actor).electionTimer;
  return timer !== null && timer.deadline - timer.duration === now;
};

const waited = ({ was, actor, now }: Scene) => {
  const timer = was(actor).electionTimer;
  return timer === null ? NaN : now - timer.deadline + timer.duration;
};

/** The entries that a leader had not committed before, with their known copies. */
const commitCandidates = (scene: Scene) => {
  const { before, after } = actorStates(scene);
  return after.log.slice(before.commitIndex + 1, after.log.length).flatMap(({ term }, i) => {
    const index = before.commitIndex + 1 + i;
    const holders = scene.holders(scene.actor, index);
    return scene.configurations(scene.actor).map((item) => ({
      index,
      term,
      copies: String(countPerVoterSet(item, holders).at(-1)),
      isEnough: isQuorum(item, holders),
    }));
  });
};

/** Claims about lines of pseudocode that are marked as executed: the node must have done what they say. */
export const pseudocodeClaims: readonly Claim[] = [
  claimSentence(
    'election: convert to candidate [{number} ms]',
    (scene, ms) => actorStates(scene).before.candidacy === null && waited(scene) === ms,
  ),
  claimSentence(
    'election: already a candidate: start a new election [{number} ms]',
    (scene, ms) => actorStates(scene).before.candidacy !== null && waited(scene) === ms,
  ),
  claimSentence(
    'election: currentTerm ← currentTerm + 1 [currentTerm = {number}]',
    (scene, term) => {
      const { before, after } = actorStates(scene);
      return after.currentTerm === term && term === before.currentTerm + 1;
    },
  ),
  claimSentence(
    'election: currentTerm ← currentTerm + 1 not as written [currentTerm = {number}]',
    (scene, term) => {
      const { before, after } = actorStates(scene);
      return after.currentTerm === term && term !== before.currentTerm + 1;
    },
  ),
  claimSentence(
    'election: votedFor ← self [votedFor = {node}]',
    (scene, node) => node === scene.actor && actorStates(scene).after.votedFor === node,
  ),
  // A candidate that wins at once no longer has any.
  claimSentence(
    'election: reset election timer',
    (scene) => hasReset(scene) || actorStates(scene).after.leadership !== null,
  ),
  claimSentence('election: send RequestVote to all other servers', (scene) =>
    scene.hasAskedAll(scene.actor, '/request_vote'),
  ),
  claimSentence('election: no reply yet: send RequestVote again [{nodes}]', (scene, nodes) =>
    hasSameIds(
      scene.sentBy(scene.actor, '/request_vote').map(({ to }) => to),
      nodes,
    ),
  ),

  claimSentence(
    'request-vote: if term < currentTerm: [{number} < {number}]',
    (scene, term, own) =>
      voteRequest(scene)?.term === term &&
      actorStates(scene).before.currentTerm === own &&
      term < own,
  ),
  claimSentence('request-vote: return (currentTerm, false)', (scene) =>
    hasReplied(scene, { voteGranted: false }),
  ),
  claimSentence(
    'request-vote: if votedFor ∉ {null, candidateId}: [{node} ∉ {null, {node}}]',
    (scene, votedFor, candidate) =>
      actorStates(scene).after.votedFor === votedFor &&
      voteRequest(scene)?.candidateId === candidate &&
      votedFor !== candidate,
  ),
  claimSentence(
    'request-vote: if (lastLogTerm, lastLogIndex) < own last: [({number}, {number}) < ({number}, {number})]',
    (scene, term, index, ownTerm, ownIndex) => {
      const { log } = actorStates(scene).after;
      const request = voteRequest(scene);
      return (
        request !== undefined &&
        request.lastLogTerm === term &&
        request.lastLogIndex === index &&
        termIn(log, ownIndex) === ownTerm &&
        log.length === ownIndex &&
        isLogBehind(request, log)
      );
    },
  ),
  claimSentence(
    'request-vote: if (lastLogTerm, lastLogIndex) < own last: not as written [({number}, {number}) ≥ ({number}, {number})]',
    (scene, term, index, ownTerm, ownIndex) => {
      const { log } = actorStates(scene).after;
      const request = voteRequest(scene);
      return (
        request !== undefined &&
        request.lastLogTerm === term &&
        request.lastLogIndex === index &&
        termIn(log, ownIndex) === ownTerm &&
        log.length === ownIndex &&
        !isLogBehind(request, log)
      );
    },
  ),
  claimSentence(
    'request-vote: votedFor ← candidateId [votedFor = {node}]',
    (scene, candidate) =>
      voteRequest(scene)?.candidateId === candidate &&
      actorStates(scene).after.votedFor === candidate,
  ),
  claimSentence('request-vote: reset election timer', hasReset),
  claimSentence('request-vote: return (currentTerm, true)', (scene) =>
    hasReplied(scene, { voteGranted: true }),
  ),

  claimSentence(
    'vote-reply: if no longer candidate: return',
    (scene) =>
      actorStates(scene).before.candidacy?.term !== actorStates(scene).before.currentTerm &&
      scene.isUnchanged(),
  ),
  claimSentence(
    'vote-reply: if voteGranted for the first time: votes ← votes + 1 [votes = {number}]',
    (scene, votes) => !voteCount(scene).isCounted && votes === voteCount(scene).votes,
  ),
  claimSentence(
    'vote-reply: if voteGranted for the first time: votes ← votes + 1 [false]',
    (scene) =>
      scene.received('/request_vote', 'reply')?.reply.voteGranted === false ||
      voteCount(scene).isCounted,
  ),
  claimSentence(
    'vote-reply: if voteGranted for the first time: votes ← votes + 1 not as written [votes = {number}]',
    (scene, votes) => voteCount(scene).isCounted && votes === voteCount(scene).votes,
  ),
  claimSentence(
    'vote-reply: if votes ≥ majority: become leader [{counts}]',
    (scene, counts) =>
      counts === formatVoteComparison(scene) &&
      counts.includes('<') === (actorStates(scene).after.candidacy !== null),
  ),
  claimSentence(
    'vote-reply: if votes ≥ majority: become leader not as written [{counts}]',
    (scene, counts) =>
      counts === formatVoteComparison(scene) &&
      counts.includes('<') === (actorStates(scene).after.candidacy === null),
  ),

  claimSentence('leader: nextIndex[i] ← last log index + 1', (scene) => {
    const { before, after } = actorStates(scene);
    return Object.values(after.leadership?.nextIndex ?? { none: 0 }).every(
      (next) => next === before.log.length + 1,
    );
  }),
  claimSentence('leader: matchIndex[i] ← 0', (scene) =>
    Object.values(actorStates(scene).after.leadership?.matchIndex ?? { none: 1 }).every(
      (match) => match === 0,
    ),
  ),
  claimSentence('leader: matchIndex[i] ← 0 not as written', (scene) =>
    Object.values(actorStates(scene).after.leadership?.matchIndex ?? {}).some((match) => match > 0),
  ),
  claimSentence('leader: send AppendEntries to all other servers', (scene) =>
    scene.hasAskedAll(scene.actor, '/append_entries'),
  ),

  claimSentence(
    'leader: append an empty entry of this term [log[{number}].term = {number}]',
    (scene, index, term) => {
      const { before, after } = actorStates(scene);
      const isEmpty = after.log.at(index).command === '';
      return index === before.log.length + 1 && termIn(after.log, index) === term && isEmpty;
    },
  ),

  claimSentence('client: if not leader: redirect to leader [leader = null]', (scene) => {
    const { leadership, leaderId } = actorStates(scene).after;
    return leadership === null && leaderId === null;
  }),
  claimSentence('client: if not leader: redirect to leader [leader = {node}]', (scene, leader) => {
    const { leadership, leaderId } = actorStates(scene).after;
    return leadership === null && leaderId === leader;
  }),
  claimSentence(
    'client: append entry to log [log[{number}].term = {number}]',
    (scene, index, term) => {
      const { before, after } = actorStates(scene);
      return index === before.log.length + 1 && termIn(after.log, index) === term;
    },
  ),
  claimSentence(
    'client: send AppendEntries where no reply is pending [{number} / {number}]',
    (scene, sent, others) =>
      scene.sentBy(scene.actor, '/append_entries').length === sent &&
      scene.others(scene.actor).length === others,
  ),

  claimSentence(
    'append-entries: if term < currentTerm: [{number} < {number}]',
    (scene, term, own) =>
      appendRequest(scene)?.term === term &&
      actorStates(scene).before.currentTerm === own &&
      term < own,
  ),
  claimSentence('append-entries: return (currentTerm, false)', (scene) =>
    hasReplied(scene, { success: false }),
  ),
  claimSentence(
    'append-entries: with the term of that entry and the first index of the term [term {number}, index {number}]',
    (scene, term, first) => {
      const { log } = actorStates(scene).after;
      return termIn(log, first) === term && entryIn(log, first - 1)?.term !== term;
    },
  ),
  claimSentence(
    'append-entries: leader ← leaderId; convert to follower [leader = {node}]',
    (scene, leader) => {
      const { leaderId, candidacy, leadership } = actorStates(scene).after;
      return leaderId === leader && candidacy === null && leadership === null;
    },
  ),
  claimSentence('append-entries: if log[prevLogIndex].term ≠ prevLogTerm: [false]', (scene) => {
    const { prevLogIndex = NaN, prevLogTerm } = appendRequest(scene) ?? {};
    return termIn(actorStates(scene).before.log, prevLogIndex) === prevLogTerm;
  }),
  claimSentence(
    'append-entries: if log[prevLogIndex].term ≠ prevLogTerm: not as written [true]',
    (scene) => {
      const { prevLogIndex = NaN, prevLogTerm } = appendRequest(scene) ?? {};
      return (
        termIn(actorStates(scene).before.log, prevLogIndex) !== prevLogTerm &&
        hasReplied(scene, { success: true })
      );
    },
  ),
  claimSentence(
    'append-entries: if log[prevLogIndex].term ≠ prevLogTerm: [{number} > {number}]',
    (scene, prev, last) =>
      appendRequest(scene)?.prevLogIndex === prev &&
      actorStates(scene).after.log.length === last &&
      prev > last,
  ),
  claimSentence(
    'append-entries: if log[prevLogIndex].term ≠ prevLogTerm: [log[{number}].term = {number} ≠ {number}]',
    (scene, prev, own, term) => {
      const request = appendRequest(scene);
      return (
        request?.prevLogIndex === prev &&
        request.prevLogTerm === term &&
        termIn(actorStates(scene).after.log, prev) === own &&
        own !== term
      );
    },
  ),
  claimSentence(
    'append-entries: if an entry conflicts with a new one: [log[{number}].term = {number} ≠ {number}]',
    (scene, index, own, its) => {
      const { prevLogIndex = NaN, entries = [] } = appendRequest(scene) ?? {};
      return (
        termIn(actorStates(scene).before.log, index) === own &&
        entries[index - prevLogIndex - 1]?.term === its &&
        own !== its
      );
    },
  ),
  claimSentence(
    'append-entries: if an entry conflicts with a new one: not as written [false]',
    (scene) => {
      const { prevLogIndex = NaN, entries = [] } = appendRequest(scene) ?? {};
      const { log } = actorStates(scene).before;
      return entries.every(({ term }, i) =>
        [null, term].includes(termIn(log, prevLogIndex + 1 + i)),
      );
    },
  ),
  claimSentence('append-entries: delete it and all that follow [log[{number}]]', (scene, index) =>
    isCut(scene, index, index),
  ),
  claimSentence(
    'append-entries: delete it and all that follow [log[{number}…{number}]]',
    (scene, first, last) => isCut(scene, first, last),
  ),
  claimSentence(
    'append-entries: delete it and all that follow not as written [log[{number}]]',
    (scene, index) => isReplaced(scene, index, index),
  ),
  claimSentence(
    'append-entries: delete it and all that follow not as written [log[{number}…{number}]]',
    (scene, first, last) => isReplaced(scene, first, last),
  ),
  claimSentence(
    'append-entries: append entries not already in the log not as written [{number} / {number}]',
    (scene, stored, count) => {
      const { before, after } = actorStates(scene);
      const { prevLogIndex = NaN, entries = [] } = appendRequest(scene) ?? {};
      return (
        entries.length === count &&
        after.log.length - before.log.length === stored &&
        after.log.length > prevLogIndex + count
      );
    },
  ),
  claimSentence(
    'append-entries: append entries not already in the log [{number} / {number}]',
    (scene, stored, count) => {
      const { prevLogIndex = NaN, entries = [] } = appendRequest(scene) ?? {};
      const { before, after } = actorStates(scene);
      const fresh = entries.filter((entry, i) => {
        const index = prevLogIndex + 1 + i;
        return (
          !isSameEntry(entry, entryIn(before.log, index)) &&
          isSameEntry(entry, entryIn(after.log, index))
        );
      });
      return entries.length === count && fresh.length === stored;
    },
  ),
  claimSentence(
    'append-entries: if leaderCommit > commitIndex: [{number} > {number}]',
    (scene, leaderCommit, own) =>
      appendRequest(scene)?.leaderCommit === leaderCommit &&
      actorStates(scene).before.commitIndex === own &&
      leaderCommit > own,
  ),
  claimSentence(
    'append-entries: raise commitIndex to min(leaderCommit, last new index) [commitIndex = {number}]',
    (scene, index) => {
      const { prevLogIndex = NaN, entries = [], leaderCommit = NaN } = appendRequest(scene) ?? {};
      return (
        actorStates(scene).after.commitIndex === index &&
        index === Math.min(leaderCommit, prevLogIndex + entries.length)
      );
    },
  ),
  claimSentence(
    'append-entries: raise commitIndex to min(leaderCommit, last new index) not as written [commitIndex = {number}]',
    (scene, index) => {
      const { prevLogIndex = NaN, entries = [], leaderCommit = NaN } = appendRequest(scene) ?? {};
      return (
        actorStates(scene).after.commitIndex === index &&
        index !== Math.min(leaderCommit, prevLogIndex + entries.length)
      );
    },
  ),
  claimSentence('append-entries: return (currentTerm, true)', (scene) =>
    hasReplied(scene, { success: true }),
  ),

  claimSentence(
    'append-reply: raise matchIndex to prevLogIndex + |entries| [matchIndex[{node}] = {number}]',
    (scene, follower, match) => {
      const { was, is, vouched } = followerProgress(scene);
      return (
        scene.input?.to === follower && is.match === match && match === Math.max(was.match, vouched)
      );
    },
  ),
  claimSentence(
    'append-reply: raise matchIndex to prevLogIndex + |entries| not as written [matchIndex[{node}] = {number}]',
    (scene, follower, match) => {
      const { is, vouched } = followerProgress(scene);
      return scene.input?.to === follower && is.match === match && match !== vouched;
    },
  ),
  claimSentence('append-reply: raise nextIndex to the one after that', (scene) => {
    const { was, is } = followerProgress(scene);
    return is.next >= was.next && (is.match === was.match || is.next > is.match);
  }),
  claimSentence(
    'append-reply: decrement nextIndex [nextIndex[{node}] = {number}]',
    (scene, follower, next) =>
      scene.input?.to === follower &&
      followerProgress(scene).is.next === next &&
      next === followerProgress(scene).was.next - 1,
  ),
  claimSentence(
    'append-reply: decrement nextIndex not as written [nextIndex[{node}] = {number}]',
    (scene, follower, next) =>
      scene.input?.to === follower &&
      followerProgress(scene).is.next === next &&
      next < followerProgress(scene).was.next - 1,
  ),
  claimSentence('append-reply: send AppendEntries again', (scene) =>
    scene.sentBy(scene.actor, '/append_entries').some(({ to }) => to === scene.input?.to),
  ),

  claimSentence(
    'commit: if exists N > commitIndex with [{number} > {number}]',
    (scene, index, own) => scene.hasCommitted(scene.actor, own, index),
  ),
  claimSentence(
    'commit: a majority (self included) has matchIndex ≥ N and [{number} / {number}]',
    (scene, copies, size) =>
      commitCandidates(scene).some((item) => item.isEnough && item.copies === `${copies},${size}`),
  ),
  claimSentence(
    'commit: a majority (self included) has matchIndex ≥ N and not as written [{number} / {number}]',
    (scene, copies, size) =>
      commitCandidates(scene).some(
        (item) => !item.isEnough && item.copies === `${copies},${size}`,
      ) && actorStates(scene).after.commitIndex > actorStates(scene).before.commitIndex,
  ),
  claimSentence('commit: log[N].term = currentTerm: [{number} ≠ {number}]', (scene, term, own) => {
    const { currentTerm, commitIndex } = actorStates(scene).after;
    return (
      own === currentTerm &&
      term < own &&
      commitCandidates(scene).some((item) => item.term === term && item.index > commitIndex)
    );
  }),
  claimSentence('commit: log[N].term = currentTerm:', (scene) => {
    const { log, commitIndex, currentTerm } = actorStates(scene).after;
    return termIn(log, commitIndex) === currentTerm;
  }),
  claimSentence('commit: log[N].term = currentTerm: not as written [false]', (scene) => {
    const { log, commitIndex, currentTerm } = actorStates(scene).after;
    return termIn(log, commitIndex) !== currentTerm;
  }),
  claimSentence('commit: commitIndex ← N [commitIndex = {number}]', (scene, index) =>
    scene.hasCommitted(scene.actor, actorStates(scene).before.commitIndex, index),
  ),

  claimSentence(
    'apply: while commitIndex > lastApplied: [{number} > {number}]',
    (scene, index, own) => scene.hasCommitted(scene.actor, own, index),
  ),
  claimSentence('apply: lastApplied ← lastApplied + 1 [lastApplied = {number}]', (scene, index) =>
    scene.hasCommitted(scene.actor, actorStates(scene).before.lastApplied, index),
  ),
  claimSentence('apply: apply log[lastApplied] to state machine', (scene) => {
    const { before, after } = actorStates(scene);
    return logsAgree(after.log, after.log, before.lastApplied + 1, after.lastApplied);
  }),

  claimSentence('terms: if term > currentTerm: [{number} > {number}]', (scene, term, own) => {
    const { before, after } = actorStates(scene);
    return after.currentTerm === term && before.currentTerm === own && term > own;
  }),
  claimSentence(
    'terms: currentTerm ← term; votedFor ← null [currentTerm = {number}]',
    (scene, term) => actorStates(scene).after.currentTerm === term,
  ),
  ...(['follower', 'candidate', 'leader'] as const).map((role) =>
    claimSentence(`terms: convert to follower [${role}]`, (scene) => {
      const { before, after } = actorStates(scene);
      const was =
        before.leadership !== null
          ? 'leader'
          : before.candidacy !== null
            ? 'candidate'
            : 'follower';
      return was === role && after.leadership === null && after.candidacy === null;
    }),
  ),
  claimSentence(
    'terms: if reply to a request from an older term: [{number} ≠ {number}]',
    (scene, term, own) => {
      const request = scene.input?.leg === 'reply' ? scene.input.request : null;
      return request?.term === term && actorStates(scene).after.currentTerm === own && term !== own;
    },
  ),
  claimSentence('terms: return', (scene) => scene.isUnchanged()),
];

/** True if a log now ends before a range, or has other entries from there on. */
function isCut(scene: Scene, first: number, last: number): boolean {
  const { before, after } = actorStates(scene);
  if (last !== before.log.length) return false;
  for (let i = first; i <= last; i++) {
    if (isSameEntry(entryIn(before.log, i), entryIn(after.log, i))) return false;
  }
  return true;
}

/** True if a range now has other entries, while those after it are still there. */
function isReplaced(scene: Scene, first: number, last: number): boolean {
  const { before, after } = actorStates(scene);
  return (
    last < before.log.length &&
    !isSameEntry(entryIn(before.log, first), entryIn(after.log, first)) &&
    isSameEntry(entryIn(before.log, last + 1), entryIn(after.log, last + 1))
  );
}
