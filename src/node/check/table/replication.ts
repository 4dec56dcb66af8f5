import type { NodeId } from '../../../core/raft/node.js';
import { NO_NEW_ENTRY, UndecidedCaseError } from '../cases/case-errors.js';
import type { Play } from '../cases/case.js';
import { awaitAcknowledgement, deliverOnlyTo } from '../cases/commit-cases.js';
import { lastIndexOf, type SentAppendEntries } from '../cases/node-link.js';
import type { SimulatedPeers } from '../cases/other-servers.js';
import type { TestedNode } from '../cases/tested-node.js';
import { LOG_LENGTH, RIVAL, shareLog, startWithTwoTerms } from './history.js';

/** A leader with entries from older terms gets two commands, while the replies to its requests are late. */
export interface ReplicationSituation {
  /** The followers that reply. With the leader, two of them are a majority. */
  readonly followers: readonly NodeId[];
  /** True if those followers lack the leader's older entries, so that they reject every request. */
  readonly areBehind: boolean;
  /** They get only the requests with at most this many of the commands. */
  readonly commands: 0 | 1 | 2;
  readonly order: 'oldest first' | 'newest first';
}

const VOTERS = ['S2', 'S4'];

function describe({ followers, areBehind, commands, order }: ReplicationSituation): string {
  const replies = `late ${areBehind ? 'rejections' : 'replies'} from ${followers.join(' and ')}`;
  const requests = ['from before the commands', 'from before the second command', 'so far'];
  return `As leader with entries from older terms, your node got two commands, and then ${replies} to its requests ${requests[commands]}, ${order}.`;
}

/** The commands get the indexes 9 and 10, which sort wrongly as text. */
const LONG_LOG_LENGTH = 8;

export function playReplication(situation: ReplicationSituation): Play {
  const { followers, areBehind, commands, order } = situation;
  return async (node, others) => {
    await startWithTwoTerms(node, others);
    if (!areBehind) {
      // The node gets the entries first, so that it does not learn that they are committed.
      others.write(RIVAL, LONG_LOG_LENGTH - LOG_LENGTH);
      await node.store(RIVAL);
      shareLog(others, VOTERS, LONG_LOG_LENGTH);
    }
    const term = await node.lead(({ to }) => (followers.includes(to) ? 'delay' : 'drop'), VOTERS);
    const lastSentIndex = () => Math.max(...node.sent.appends(term).map(lastIndexOf));
    const ends = [lastSentIndex()];
    // Give the leader the chance to send the first command twice, and the second one once.
    for (const copies of [2, 1]) {
      const isNew = (sent: SentAppendEntries) =>
        sent.to === 'S2' && lastIndexOf(sent) > (ends.at(-1) as number);
      node.sendCommand();
      await node.waitFor(
        () => node.sent.appends(term).filter(isNew).length >= copies,
        node.longestTimeout,
      );
      if (lastSentIndex() === ends.at(-1)) await node.awaitReaction(term);
      ends.push(lastSentIndex());
    }
    if (node.traits.refusesCommands && lastSentIndex() === ends[0])
      throw new UndecidedCaseError(NO_NEW_ENTRY);
    node.describeSituation(describe(situation));
    node.sent.actionFor = () => 'drop';
    const delayed = node.sent.delayed as SentAppendEntries[];
    for (const sent of order === 'oldest first' ? delayed : delayed.toReversed()) {
      if (lastIndexOf(sent) <= (ends[commands] as number)) node.releaseIfAwaited(sent);
      else sent.route('drop');
    }
    // A leader that steps down instead shows its commitIndex in its next term.
    await node.awaitReaction(term, node.shortestTimeout / 8);
    node.sent.actionFor = ({ to }) => (VOTERS.includes(to) ? 'deliver' : 'drop');
    await expectCommit(
      node,
      term,
      lastSentIndex(),
      'It did not commit the commands, although S2 and S4 then got all its requests.',
    );
  };
}

/**
 * Expects a leader to announce a commit while S4 keeps replying. A leader may step down instead, because too few servers
 * have replied for a while (D§6.2). It then shows its commitIndex in its next term.
 */
async function expectCommit(
  node: TestedNode,
  term: number,
  index: number,
  observed: string,
): Promise<void> {
  const hasCommitted = () =>
    node.sent.appends(term).some(({ request }) => request.leaderCommit >= index);
  node.expect(
    await node.reaches(term, 'S4', () => hasCommitted() || node.term > term),
    observed,
    'A leader keeps sending each follower the entries that it lacks. It commits the highest entry from its term that a majority has, even if that is not its last entry.',
  );
  if (!hasCommitted()) await node.lead(() => 'drop', VOTERS);
}

/** S2 confirms only the first of two commands, and S4 then confirms both. So a majority has just the first. */
export async function playStaggeredReplies(
  node: TestedNode,
  others: SimulatedPeers,
): Promise<void> {
  await startWithTwoTerms(node, others);
  shareLog(others, VOTERS, LOG_LENGTH);
  const term = await node.lead(deliverOnlyTo('S2'), VOTERS);
  const [first] = node.sent.appends(term) as [SentAppendEntries];
  const index = lastIndexOf(await node.submit(term, lastIndexOf(first)));
  await awaitAcknowledgement(node, term, index);
  node.sent.actionFor = () => 'drop';
  await node.submit(term, index);
  node.sent.actionFor = ({ to }) => (to === 'S4' ? 'deliver' : 'drop');
  await expectCommit(
    node,
    term,
    index,
    'Your node did not commit a command that 3 of 5 servers have, while only 2 have the next one.',
  );
}
