import type { ChangeRefusal } from '../../src/core/raft/capability-facts.js';
import { appliedSince } from './applied.js';
import { claim, type Claim } from './claims.js';
import { step } from './code.js';
import { timeoutsOf } from './events/leadership.js';
import { objections } from './events/members.js';
import { hadLast, offered } from './events/snapshots.js';
import { configurationIn, isAlike, termIn } from './paper.js';
import type { Scene } from './scene.js';
import { compared, comparedVotes, confirmers, inContact } from './shares.js';

/** A node deviates from such a line only with a bug or an edit. */
const departs = (sentence: string) =>
  claim(
    sentence,
    ({ before, actor }) =>
      before.oddities.mistakes[actor] !== undefined || Object.keys(before.edits).length > 0,
  );

const refuses = (condition: string, ...reasons: readonly ChangeRefusal[]) =>
  claim(`members: if ${condition}: refuse`, (scene) =>
    reasons.some((reason) => objections(scene)[reason]),
  );

const hasAppended =
  (sets: number) =>
  ({ configurations, actor }: Scene) =>
    configurations(actor)
      .slice(1)
      .some(({ voters }) => voters.length === sets);

const hasAnswered = ({ after, input }: Scene, yes: boolean) => {
  const body = after.exchanges.find(({ id }) => id === input?.id)?.reply?.body;
  return (
    input?.abandoned === true ||
    (body !== undefined && body !== null && 'voteGranted' in body && body.voteGranted === yes)
  );
};

/** Claims about the pseudocode of capabilities. */
export const codeBeyond: readonly Claim[] = [
  claim(
    'pre-vote: ask all: would I get your vote in term currentTerm + 1? [term = {number}]',
    (scene, term) => term === step(scene).before.currentTerm + 1,
  ),
  claim(
    'pre-vote: if a majority says yes: start election [{counts}]',
    (scene, counts) => counts === comparedVotes(scene),
  ),
  claim(
    'pre-vote: if a majority says yes: start election',
    (scene) => step(scene).after.votedFor === scene.actor,
  ),
  claim('pre-vote: no answer yet: ask again [{nodes}]', (scene, nodes) =>
    isAlike(
      scene.sentBy(scene.actor, '/pre_vote').map(({ to }) => to),
      nodes,
    ),
  ),
  claim(
    'pre-vote: if no longer asking: ignore the answer',
    (scene) => step(scene).before.candidacy === step(scene).after.candidacy,
  ),
  claim(
    'pre-vote: if term ≤ currentTerm: return no [{number} ≤ {number}]',
    (scene, term, own) =>
      term <= own && own === step(scene).before.currentTerm && hasAnswered(scene, false),
  ),
  claim('pre-vote: if a leader was heard lately: return no [{number} ms ago]', (scene) =>
    hasAnswered(scene, false),
  ),
  claim('pre-vote: if own log is more up to date: return no', (scene) => hasAnswered(scene, false)),
  claim('pre-vote: return yes; keep term, vote and timer', (scene) => {
    const { before, after } = step(scene);
    return before === after && hasAnswered(scene, true);
  }),
  claim(
    'check-quorum: if no majority replied within an election timeout: convert to follower [{counts}]',
    (scene, counts) =>
      step(scene).after.leadership === null &&
      counts ===
        compared(
          configurationIn(step(scene).before),
          inContact(scene, scene.actor, scene.now - timeoutsOf(scene, scene.actor)[1] + 1),
        ),
  ),
  claim(
    'check-quorum: if a leader was heard lately: ignore the request [{number} ms ago]',
    (scene) => scene.isUnchanged(),
  ),
  claim(
    'transfer: take no commands; send it all missing entries [missing = {number}]',
    (scene, missing) => missing >= 0 && scene.command('transfer') !== null,
  ),
  claim('transfer: when its log is complete: send TimeoutNow', (scene) =>
    scene.after.exchanges.some(
      ({ path, sentAt }) => path === '/timeout_now' && sentAt === scene.now,
    ),
  ),
  claim('transfer: after an election timeout: take commands again', ({ before, after }) =>
    before.servers.some(
      ({ node }, i) =>
        node.leadership?.beyond?.transfer != null &&
        after.servers[i]?.node.leadership?.beyond?.transfer == null,
    ),
  ),
  claim(
    'transfer: if term = currentTerm: start election at once',
    (scene) => step(scene).after.currentTerm === step(scene).before.currentTerm + 1,
  ),
  claim(
    'transfer: if term = currentTerm: start election at once [{number} ≠ {number}]',
    (scene, term, own) => term !== own && scene.isUnchanged(),
  ),
  claim('reads: wait until an entry of this term is committed', (scene) =>
    scene.after.servers.some(({ node }) => (node.leadership?.beyond?.reads ?? []).length > 0),
  ),
  claim('reads: readIndex ← commitIndex; send heartbeats [readIndex = {number}]', (scene, index) =>
    scene.after.servers.some(({ node }) => node.leadership !== null && node.commitIndex === index),
  ),
  claim(
    'reads: wait until lastApplied ≥ readIndex [readIndex = {number}]',
    (scene, index) => step(scene).after.lastApplied >= index,
  ),
  claim(
    'reads: when a majority has replied: return the value [{counts}]',
    (scene, counts) =>
      !counts.includes('<') &&
      confirmers(scene, scene.actor).some(
        (ids) => compared(configurationIn(step(scene).after), ids) === counts,
      ),
  ),
  claim(
    'reads: while the lease lasts: return the value at once [{number} ms left]',
    (_, left) => left >= 0,
  ),
  claim(
    'reads: if the client accepts a stale value: return it, on any server',
    (scene) =>
      (scene.command('request') ?? scene.taken('/request', 'request')?.request)?.read === 'local',
  ),
  claim(
    'transfer: refer clients to that server [{node}]',
    (scene, to) => step(scene).after.leadership?.beyond?.transfer?.to === to,
  ),
  claim(
    'append-reply: or skip what the reply rules out [{number} → {number}]',
    (scene, from, to) => {
      const [was, is] = Object.values(step(scene)).map(
        ({ leadership }) => leadership?.nextIndex[scene.input?.to ?? ''],
      );
      return was === from && is === to && to < from - 1;
    },
  ),

  claim(
    'snapshots: delete the entries up to lastIncludedIndex [lastIncludedIndex = {number}]',
    (scene, index) => step(scene).before.log.has(index) && step(scene).after.log.start === index,
  ),
  claim(
    'snapshots: on AppendEntries: skip what the snapshot covers [{number} < {number}]',
    (scene, prev, start) =>
      scene.taken('/append_entries', 'request')?.request.prevLogIndex === prev &&
      step(scene).before.log.start === start,
  ),
  claim(
    'snapshots: if nextIndex ≤ lastIncludedIndex: send InstallSnapshot [{number} ≤ {number}]',
    (scene, next, last) =>
      next <= last &&
      scene.sentBy(scene.actor, '/install_snapshot')[0]?.request.lastIncludedIndex === last,
  ),
  claim(
    'snapshots: on reply: raise matchIndex to lastIncludedIndex [matchIndex[{node}] = {number}]',
    (scene, follower, match) => scene.matchOf(scene.actor, follower) === match,
  ),
  claim(
    'install-snapshot: if term < currentTerm: return [{number} < {number}]',
    (scene, term, own) =>
      offered(scene)?.term === term && step(scene).before.currentTerm === own && term < own,
  ),
  claim(
    'install-snapshot: leader ← leaderId; convert to follower [leader = {node}]',
    (scene, leader) => offered(scene)?.leaderId === leader && step(scene).after.leaderId === leader,
  ),
  claim(
    'install-snapshot: if lastIncludedIndex ≤ commitIndex: return [{number} ≤ {number}]',
    (scene, last, own) =>
      offered(scene)?.lastIncludedIndex === last &&
      step(scene).after.commitIndex === own &&
      last <= own,
  ),
  claim(
    'install-snapshot: if lastIncludedIndex ≤ commitIndex: return [false]',
    (scene) => (offered(scene)?.lastIncludedIndex ?? 0) > step(scene).before.commitIndex,
  ),
  claim(
    'install-snapshot: keep later entries only if the log has the last included one [kept = {number}]',
    (scene, kept) =>
      kept === (hadLast(scene) ? step(scene).before.log.length - step(scene).after.log.start : 0),
  ),
  claim(
    'install-snapshot: state ← data; commitIndex, lastApplied ← lastIncludedIndex [commitIndex = {number}]',
    (scene, index) =>
      offered(scene)?.lastIncludedIndex === index && step(scene).after.lastApplied === index,
  ),
  claim(
    'sessions: if the client has no session: open one',
    ({ processWas, processIs, actor }) =>
      Object.keys(processIs(actor).sessions).length >
      Object.keys(processWas(actor).sessions).length,
  ),
  claim(
    'sessions: if sequence ≤ last sequence of the client: skip it',
    (scene) =>
      appliedSince(scene.before, scene.after).length <
      step(scene).after.lastApplied - step(scene).before.lastApplied,
  ),

  refuses('not leader, or handing over', 'not-leader', 'transferring'),
  refuses(
    'it is not a valid change',
    'no-voters',
    'named-twice',
    'unchanged',
    'no-learners',
    'fixed-voters',
  ),
  refuses('another change is under way', 'under-way'),
  refuses('more than one voter changes', 'too-many'),
  refuses('no entry of this term is committed', 'no-commit-in-term'),
  claim('members: append old + new voters; wait until that is committed', hasAppended(2)),
  claim('members: append the new configuration', hasAppended(1)),
  claim(
    'members: votes and commits need a majority of each set [{counts}]',
    ({ configurations, actor }, counts) =>
      !counts.includes('<') && configurations(actor).some(({ voters }) => voters.length === 2),
  ),
  claim(
    'members: and steps down once that is committed',
    (scene) =>
      step(scene).after.leadership === null &&
      !configurationIn(step(scene).after).voters.flat().includes(scene.actor),
  ),
  claim(
    'members: use the latest configuration in the log, committed or not',
    (scene) => configurationIn(step(scene).after) !== configurationIn(step(scene).before),
  ),
  claim('learners: replicate to it as a learner, in rounds [{nodes}]', (scene, nodes) =>
    nodes.every((id) => scene.command('reconfigure')?.voters.includes(id) === true),
  ),
  claim(
    'learners: if a round takes less than an election timeout: go on',
    ({ configurations, actor }) => configurations(actor).length > 1,
  ),
  claim(
    'learners: after ten rounds, or a long silence: give up',
    (scene) =>
      step(scene).before.leadership?.beyond?.catchUp !== undefined &&
      step(scene).after.leadership?.beyond?.catchUp === undefined,
  ),

  claim(
    'leader: append an empty entry of this term not as written [log[{number}].term = {number}]',
    (scene, index, term) =>
      termIn(step(scene).after.log, index) === term && term !== step(scene).after.currentTerm,
  ),
  claim(
    'transfer: if term = currentTerm: start election at once not as written',
    (scene) => step(scene).before.electionTimer === null,
  ),
  departs('pre-vote: if a majority says yes: start election not as written [{counts}]'),
  departs('pre-vote: return yes; keep term, vote and timer not as written'),
  departs(
    'check-quorum: if a leader was heard lately: ignore the request not as written [{number} ms ago]',
  ),
  departs('transfer: when its log is complete: send TimeoutNow not as written'),
  departs('reads: when a majority has replied: return the value not as written [{counts}]'),
  departs(
    'reads: while the lease lasts: return the value at once not as written [{number} ms left]',
  ),
  departs('install-snapshot: if lastIncludedIndex ≤ commitIndex: return not as written [true]'),
  departs('install-snapshot: if lastIncludedIndex ≤ commitIndex: return not as written [false]'),
  departs(
    'install-snapshot: keep later entries only if the log has the last included one not as written [kept = {number}]',
  ),
  departs('members: votes and commits need a majority of each set not as written [{counts}]'),
  departs('members: consider every RequestVote, voter or not not as written'),
];
