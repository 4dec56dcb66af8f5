import type { NodeId } from '../../../core/raft/node.js';
import {
  RetryableCaseError,
  UndecidedCaseError,
  UnexpectedStepDownError,
  UnobservableRuleError,
} from './case-errors.js';
import type { Case } from './case.js';
import {
  announcesCommitIndex,
  expectIdleHeartbeats,
  expectRepair,
  expectToLead,
} from './expectations.js';
import { startWithEntries } from './log-cases.js';
import {
  isSentAppendEntries,
  lastIndexOf,
  type NetworkAction,
  type SentAppendEntries,
} from './node-link.js';
import type { SimulatedPeers } from './other-servers.js';
import type { TestedNode } from './tested-node.js';

export const deliverOnlyTo =
  (follower: NodeId) =>
  ({ to }: SentAppendEntries): NetworkAction =>
    to === follower ? 'deliver' : 'drop';

/** Waits until a follower has confirmed the log up to `index`. */
export async function awaitAcknowledgement(
  node: TestedNode,
  term: number,
  index: number,
): Promise<void> {
  const isAcknowledged = (sent: SentAppendEntries) =>
    sent.reply?.success && lastIndexOf(sent) >= index;
  if (!(await node.waitFor(() => node.sent.appends(term).some(isAcknowledged))))
    throw new RetryableCaseError('Your node did not replicate the entries that this case needs.');
}

/** Elects the node, lets only S2 confirm a command, and gives the node time to commit it. */
export async function replicateToOneFollower(node: TestedNode): Promise<void> {
  const term = await node.lead(deliverOnlyTo('S2'));
  await awaitAcknowledgement(node, term, lastIndexOf(await node.submit(term, 0)));
  await node.announcedCommit(term);
}

const ADOPTS_COMMIT_INDEX =
  'A follower raises commitIndex to leaderCommit, up to the last entry of the request. It never lowers it.';

/**
 * Judges the leaderCommit with which the leader of `term` first sent its no-op, because committing the no-op repairs a
 * commitIndex below `index`. A correct leader may hold its commitIndex back until a follower has replied. So a low value
 * is wrong only if the node sends a higher one after another election.
 */
async function expectCommitIndexWithNoOp(
  node: TestedNode,
  others: SimulatedPeers,
  term: number,
  index: number,
): Promise<void> {
  const requestsWithNoOp = (ownTerm: number) =>
    node.sent
      .appends(ownTerm)
      .filter(({ request }) => (request.entries.at(-1)?.term ?? request.prevLogTerm) === ownTerm);
  const [first] = requestsWithNoOp(term);
  if (first === undefined || first.request.leaderCommit >= index) return;
  const received = node.sent.shown.filter(({ from }) => from !== first.from);
  node.sent.actionFor = () => 'drop';
  others.elect('S2', node.freshTerm());
  await node.receive(others.heartbeat('S2'));
  const nextTerm = await node.lead(() => 'drop');
  const isLikeFirst = ({ request }: SentAppendEntries) =>
    request.entries.length === first.request.entries.length;
  const findSecond = () => requestsWithNoOp(nextTerm).find(isLikeFirst);
  if (!(await node.waitFor(findSecond, node.longestTimeout))) await node.awaitReaction(nextTerm);
  const second = findSecond();
  node.sent.showOnly([...received, first]);
  node.expect(
    second === undefined || second.request.leaderCommit < index,
    `Your node was told that its ${index} entries are committed, but it began its term as leader with leaderCommit ${first.request.leaderCommit}.`,
    ADOPTS_COMMIT_INDEX,
  );
}

/** Elects the node, delays its first AppendEntries to S2, and drops all others. */
async function leadWithDelayedRequest(node: TestedNode): Promise<SentAppendEntries> {
  const firstToS2 = () => node.sent.all.filter(isSentAppendEntries).find(({ to }) => to === 'S2');
  await node.lead((sent) => (sent === firstToS2() ? 'delay' : 'drop'));
  const sent = await node.waitFor(firstToS2);
  if (sent === undefined) throw new RetryableCaseError('Your node sent no AppendEntries to S2.');
  return sent;
}

/**
 * Elects the node and submits an entry, then delivers a request from before that entry. Resolves with false if the
 * node commits beyond that request.
 */
async function commitsOnlyConfirmedEntries(node: TestedNode): Promise<boolean> {
  const late = await leadWithDelayedRequest(node);
  const { term } = late.request;
  await node.submit(term, lastIndexOf(late));
  node.release(late);
  return (await node.announcedCommit(term)) <= lastIndexOf(late);
}

/** Elects the node, and waits until it has read that S2 has its log up to `index`. */
async function leadUntilConfirmed(node: TestedNode, index: number): Promise<void> {
  const term = await node.lead(deliverOnlyTo('S2'));
  await awaitAcknowledgement(node, term, index);
  if (!(await node.awaitReaction(term, node.shortestTimeout / 4)))
    throw new UnexpectedStepDownError();
}

/** Makes S3 leader, which replaces the tested node's log with one entry. */
async function shortenLog(node: TestedNode, others: SimulatedPeers): Promise<void> {
  node.sent.actionFor = () => 'drop';
  others.elect('S3', node.freshTerm(), ['S4', 'S5']);
  others.write('S3', 1);
  await node.store('S3');
}

/**
 * Shortens the tested node's log, elects it again, and submits a second entry that is replicated only to S3. S2 receives
 * no messages throughout. Resolves with the new term.
 */
async function leadAgainWithNewLog(node: TestedNode, others: SimulatedPeers): Promise<number> {
  await shortenLog(node, others);
  const term = await node.lead(deliverOnlyTo('S3'), ['S3', 'S4', 'S5']);
  await node.submit(term, 1);
  await awaitAcknowledgement(node, term, 2);
  return term;
}

async function playHeartbeatWithHigherLeaderCommit(
  node: TestedNode,
  others: SimulatedPeers,
): Promise<void> {
  await startWithEntries(node, others, 1);
  others.elect('S3', node.freshTerm());
  others.write('S3', 2);
  const late = others.delay(others.entries('S3'));
  others.replicate('S3', ['S4', 'S5']);
  await node.receive(others.heartbeat('S3'));
  others.tick();
  others.note(
    'S1 commits nothing',
    'S1 keeps commitIndex 0 despite leaderCommit, because the heartbeat confirmed none of its entries.',
  );
  // The node cannot be elected without the committed entries, so deliver a request that was sent before they were
  // committed.
  await node.receive(late);
  const term = await node.lead(() => 'drop');
  const [first] = node.sent.appends(term) as [SentAppendEntries];
  node.sent.show(first);
  const { leaderCommit } = first.request;
  // Fail only if leaderCommit is 1, the end of the node's old log. A correct node can report 2, if it waited until
  // its log matched the leader's.
  node.expect(
    leaderCommit !== 1,
    'Your node committed an entry that differed from the leader’s. The check then elected it, because only a leader’s requests show commitIndex.',
    'A follower commits at most up to prevLogIndex plus the number of entries in the request, not to the end of its log. This does harm only if a leader sends less than the follower lacks.',
  );
  if (leaderCommit > 1)
    throw new UndecidedCaseError(
      'Your node took leaderCommit from a heartbeat that confirmed none of its entries. That is safe only if it waits until its log matches, which its messages cannot show. Figure 2 commits at most up to prevLogIndex plus the number of entries in the request.',
    );
}

async function playEntriesWithHigherLeaderCommit(
  node: TestedNode,
  others: SimulatedPeers,
): Promise<void> {
  await startWithEntries(node, others, 3);
  others.replicate('S2', ['S3']);
  others.announceCommit('S2', 'S3');
  others.elect('S3', node.freshTerm());
  await node.receive(others.entriesAfter('S3', 0, 2));
  await node.lead(() => 'drop');
}

/**
 * Test cases for commitment. They include the follower's rule, because a node reveals its commitIndex only as a leader.
 */
export const COMMIT_CASES: readonly Case[] = [
  {
    name: 'learns-commit',
    stage: 'leader',
    title: 'As a follower, adopts the leader’s commitIndex',
    rule: 'AppendEntries 5',
    servers: 3,
    needs: ['heartbeats', 'stores-entries'],
    dependsOnTiming: true,
    async play(node, others) {
      others.elect('S2', node.freshTerm());
      others.write('S2', 2);
      others.replicate('S2', ['S3']);
      await node.store('S2');
      // S3 has not heard of the commit, so its leaderCommit is lower.
      others.elect('S3', node.freshTerm());
      await node.receive(others.heartbeat('S3'));
      const term = await node.lead(() => 'deliver');
      node.expect(
        await announcesCommitIndex(node, term, 2),
        'Your node was told that its 2 entries are committed, but as leader it sends a lower leaderCommit.',
        ADOPTS_COMMIT_INDEX,
      );
      await expectIdleHeartbeats(
        node,
        term,
        'Your node stopped sending heartbeats once S2 had all its entries and its commitIndex.',
      );
      await expectCommitIndexWithNoOp(node, others, term, 2);
    },
  },
  {
    name: 'follower-commit',
    stage: 'leader',
    title: 'As a follower, commits only entries that match the leader’s',
    rule: 'AppendEntries 5',
    servers: 5,
    needs: ['wins-election', 'conflict', 'late-request'],
    play: [playHeartbeatWithHigherLeaderCommit, playEntriesWithHigherLeaderCommit],
  },
  {
    name: 'old-term-commit',
    stage: 'leader',
    title: 'Does not commit an older term’s entries by counting',
    rule: 'Leaders 4; §5.4.2',
    servers: 3,
    needs: ['heartbeats', 'stores-entries'],
    async play(node, others) {
      await startWithEntries(node, others, 2);
      const term = await node.lead((sent) =>
        lastIndexOf(sent) <= 2 ? deliverOnlyTo('S2')(sent) : 'drop',
      );
      if (node.sent.appends(term).every((sent) => lastIndexOf(sent) > 2))
        throw new UnobservableRuleError(
          'Your node starts its term with an entry of its own, which hides this rule.',
        );
      await awaitAcknowledgement(node, term, 2);
      await node.announcedCommit(term);
    },
  },
  {
    name: 'commits',
    stage: 'leader',
    title: 'Commits a command that a majority has stored',
    rule: 'Leaders 2 and 4',
    servers: 3,
    needs: ['heartbeats'],
    options: ['--submit'],
    dependsOnTiming: true,
    async play(node) {
      const term = await node.lead(deliverOnlyTo('S2'));
      const index = lastIndexOf(await node.submit(term, 0));
      await awaitAcknowledgement(node, term, index);
      node.expect(
        await announcesCommitIndex(node, term, index),
        'Your node did not commit an entry from its own term that 2 of 3 servers have.',
        'A leader commits an entry from its term once a majority has it, counting itself, and announces that in leaderCommit.',
      );
    },
  },
  {
    name: 'commits-older-entries',
    stage: 'leader',
    title: 'Commits older entries together with one of its own term',
    rule: 'Leaders 4; §5.4.2',
    servers: 3,
    needs: ['commits', 'repairs-follower'],
    options: ['--submit'],
    dependsOnTiming: true,
    async play(node, others) {
      await startWithEntries(node, others, 2);
      const term = await node.lead(deliverOnlyTo('S2'));
      const index = lastIndexOf(await node.submit(term, 2));
      await awaitAcknowledgement(node, term, index);
      node.expect(
        await announcesCommitIndex(node, term, index),
        'Your node did not commit an entry from its own term that 2 of 3 servers have. It follows uncommitted entries from an older term.',
        'A leader looks past the entries of older terms. Once a majority has an entry from its own term, that entry and all before it are committed.',
      );
    },
  },
  {
    name: 'minority-commit',
    stage: 'leader',
    title: 'Does not commit with 2 of 5 servers',
    rule: 'Leaders 4',
    servers: 5,
    needs: ['heartbeats'],
    options: ['--submit'],
    play: replicateToOneFollower,
  },
  {
    name: 'match-index',
    stage: 'leader',
    title: 'Counts a reply only for the entries in its request',
    rule: 'Leaders 3',
    servers: 3,
    needs: ['minority-commit'],
    options: ['--submit'],
    async play(node) {
      node.expect(
        await commitsOnlyConfirmedEntries(node),
        'Your node committed an entry that no follower has, after a reply to a request from before that entry.',
        'A leader sets matchIndex from the request: prevLogIndex plus the number of entries. Its log may have grown since.',
      );
    },
  },
  {
    name: 'longer-follower',
    stage: 'leader',
    title: 'Does not count a follower’s own extra entries',
    rule: 'Leaders 3',
    servers: 3,
    needs: ['match-index', 'stores-entries'],
    options: ['--submit'],
    async play(node, others) {
      await startWithEntries(node, others, 1);
      others.write('S2', 1);
      node.expect(
        await commitsOnlyConfirmedEntries(node),
        'Your node committed an entry that no follower has. S2 had another entry at that index, and replied as your node does as a follower.',
        'A reply confirms only prevLogIndex plus the number of entries in its request. The rest of the follower’s log may differ from the leader’s, so its length is not matchIndex.',
      );
    },
  },
  {
    name: 'next-index-reset',
    stage: 'leader',
    title: 'Sets nextIndex again after each election',
    rule: 'Volatile state on leaders',
    servers: 5,
    needs: ['repairs-follower', 'conflict', 'leads-again'],
    dependsOnTiming: true,
    async play(node, others) {
      await startWithEntries(node, others, 3);
      await leadUntilConfirmed(node, 3);
      await shortenLog(node, others);
      const correct =
        'A new leader sets each nextIndex to its last index plus one, and each matchIndex to 0. The values from its earlier term may lie beyond its log.';
      const term = await expectToLead(
        node,
        { voters: others.ids, actionFor: () => 'deliver' },
        'Your node won a second election with a shorter log than before, and then sent no AppendEntries.',
        correct,
      );
      const findForgotten = () =>
        others.ids.find((id) => node.sent.appends(term).every(({ to }) => to !== id));
      await node.waitFor(() => findForgotten() === undefined || node.term > term);
      if (node.term > term) throw new UnexpectedStepDownError();
      node.expect(
        findForgotten() === undefined,
        `Your node won a second election with a shorter log than before, and then sent nothing to ${findForgotten()}.`,
        correct,
      );
      await expectRepair(node, term, 'S2', 1);
    },
  },
  {
    name: 'match-index-reset',
    stage: 'leader',
    title: 'Resets matchIndex after each election',
    rule: 'Volatile state on leaders',
    servers: 5,
    needs: ['minority-commit', 'next-index-reset'],
    options: ['--submit'],
    async play(node, others) {
      await startWithEntries(node, others, 2);
      await leadUntilConfirmed(node, 2);
      const term = await leadAgainWithNewLog(node, others);
      node.expect(
        (await node.announcedCommit(term)) === 0,
        'Your node committed an entry that only 2 of 5 servers have. S2 had confirmed that index in an earlier term.',
        'A new leader sets every matchIndex to 0, because logs may have changed since it last led.',
      );
    },
  },
  {
    name: 'late-acknowledgement',
    stage: 'leader',
    title: 'Ignores a reply from its earlier term as leader',
    rule: 'Leaders 3; §5.1',
    servers: 5,
    needs: ['minority-commit', 'next-index-reset'],
    options: ['--submit'],
    async play(node, others) {
      await startWithEntries(node, others, 2);
      const late = await leadWithDelayedRequest(node);
      const term = await leadAgainWithNewLog(node, others);
      node.release(late);
      node.expect(
        (await node.announcedCommit(term)) === 0,
        'Your node committed an entry that only 2 of 5 servers have, after S2 replied to a request from an earlier term.',
        'A leader ignores the reply to a request that it sent in an earlier term.',
      );
    },
  },
];
