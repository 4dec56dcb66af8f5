import type { NodeId, RaftNode } from '../../../src/core/raft/node.js';
import type { HeadlinePhrase } from '../../../src/i18n/format-headlines.js';
import { configurationIn, entryIn, isQuorum, isSameEntry, termIn } from '../paper-rules.js';
import { afterDeliveries, carryOn, idsIn, nodeIn, possibleWinners, write } from './futures.js';
import type { IndexedEntry, ShownHeadline } from './shown-headlines.js';

export interface Sentence extends ShownHeadline {
  /** The text in each placeholder. */
  readonly values: Readonly<Record<string, string>>;
  /** The headline up to the end of this sentence, which tells what "it" is. */
  readonly context: string;
}

/** Returns null if the sentence cannot be tried from this moment. */
type Check = (sentence: Sentence) => boolean | null;
type EntryCheck = (sentence: Sentence, entry: IndexedEntry) => boolean | null;

/** The server that a sentence names, or else the newest leader. */
function conclusionOf({ values, world }: Sentence): RaftNode {
  const id = values['leader'] ?? values['node'];
  if (id !== undefined) return nodeIn(world, id);
  const leaders = world.servers.map(({ node }) => node).filter((node) => node.leadership !== null);
  return leaders.toSorted((a, b) => b.currentTerm - a.currentTerm)[0]!;
}

/** Applies a check to the entry that was named last, by its write or its index. */
const ofEntry =
  (check: EntryCheck): Check =>
  (sentence) => {
    // A deleted no-op is named neither by a write nor by its index.
    if (/ deleted no-op[^.?]*\.$| no-op was never committed/.test(sentence.context)) {
      const gone = sentence.entries.filter(
        (entry) => entry.command === '' && !has(sentence, actorOf(sentence), entry),
      );
      return gone.length === 1 ? check(sentence, gone[0]!) : null;
    }
    const [, command, number, term] =
      [
        ...sentence.context.matchAll(
          /(\w = \d+)|(?<!\()[Ee]ntr(?:y|ies \d+ to) (\d+)(?: from term (\d+))?|GET \w/g,
        ),
      ].at(-1) ?? [];
    // A read does not identify its entry.
    if (command === undefined && number === undefined) return null;
    const index = Number(number);
    // After "S4 deletes its entry 3", the server has another entry at that index.
    const isDeleted = sentence.context.includes(`deletes its entry ${index}. `);
    const named = sentence.entries.filter((entry) =>
      command === undefined
        ? entry.index === index &&
          (term === undefined
            ? has(sentence, actorOf(sentence), entry) !== isDeleted
            : entry.term === Number(term))
        : entry.command === `SET ${command}`,
    );
    // A duplicated request is stored twice.
    return named.length === 1 ? check(sentence, named[0]!) : null;
  };

/** The first server in the headline, unless the sentence names its own. */
const actorOf = ({ world, values, context }: Sentence): RaftNode =>
  nodeIn(world, values['leader'] ?? values['node'] ?? /S\d/.exec(context)![0]);

const has = ({ marked }: Sentence, { log }: RaftNode, entry: IndexedEntry): boolean =>
  entry.index <= log.start
    ? marked.some(({ index, term }) => index === entry.index && term === entry.term)
    : isSameEntry(entryIn(log, entry.index), entry);

const hasApplied = (sentence: Sentence, node: RaftNode, entry: IndexedEntry): boolean =>
  node.lastApplied >= entry.index && has(sentence, node, entry);

/** For sentences that rely on Raft's assumption that disks keep their data. */
const withIntactDisks =
  (check: Check): Check =>
  (sentence) =>
    sentence.wasWiped ? null : check(sentence);

const cannotBeLost: EntryCheck = (sentence, entry) =>
  possibleWinners(sentence.world).every((winner) => has(sentence, winner, entry));

const isCommitted = withIntactDisks(ofEntry(cannotBeLost));

const canBeLost: EntryCheck = (sentence, entry) => !cannotBeLost(sentence, entry);

const isLost: EntryCheck = (sentence, entry) =>
  possibleWinners(sentence.world).every((winner) => !has(sentence, winner, entry));

/** For a sentence that only counts its entries: at least as many must pass the check. */
const ofSeveral =
  (check: EntryCheck): Check =>
  (sentence) => {
    const [, count] =
      [...sentence.context.matchAll(/ (\d+) (?:older |other |uncommitted )?entries/g)].at(-1) ?? [];
    return sentence.entries.filter((entry) => check(sentence, entry)).length >= Number(count);
  };

/** For a list of writes: each named one must pass the check, and so must as many others as are counted. */
const ofListed =
  (check: EntryCheck): Check =>
  (sentence) => {
    const list = sentence.values['names']!.split('; ').at(-1)!;
    const named = [...(list.match(/\w = \d+/g) ?? [])];
    const passing = sentence.entries.filter((entry) => check(sentence, entry));
    return (
      named.every((name) => passing.some(({ command }) => command === `SET ${name}`)) &&
      passing.length >= named.length + Number(/(\d+) other/.exec(list)?.[1] ?? 0)
    );
  };

const winnersHaveCommitted: Check = (sentence) =>
  possibleWinners(sentence.world).every((winner) =>
    sentence.marked.every((entry) => has(sentence, winner, entry)),
  );

/** The servers that would not depose a leader. None if a handover or CheckQuorum ends its term anyway. */
function loyalTo({ world }: Sentence, leader: RaftNode): readonly NodeId[] {
  const group = idsIn(world).filter((id) => nodeIn(world, id).currentTerm <= leader.currentTerm);
  return nodeIn(carryOn(world, leader.id, group), leader.id).leadership === null ? [] : group;
}

/** Returns the leader after its next write; null if it does not stay in office for that. */
function afterNextWrite(sentence: Sentence): RaftNode | null {
  const leader = conclusionOf(sentence);
  const group = loyalTo(sentence, leader);
  if (!isQuorum(configurationIn(leader), group)) return null;
  const later = nodeIn(write(carryOn(sentence.world, leader.id, group), leader.id), leader.id);
  return later.leadership === null ? null : later;
}

const nextWriteApplies: EntryCheck = (sentence, entry) => {
  const leader = afterNextWrite(sentence);
  return leader && hasApplied(sentence, leader, entry);
};

/** Heartbeats leave these servers' logs as they are, and the leader's next write removes all that the leader lacks. */
function staysUntilWrite(sentence: Sentence, holders: readonly NodeId[]): boolean | null {
  const { id, log, currentTerm } = conclusionOf(sentence);
  if (afterNextWrite(sentence) === null) return null;
  const quiet = carryOn(sentence.world, id, loyalTo(sentence, conclusionOf(sentence)));
  const written = write(quiet, id);
  return holders.every((holder) => {
    const [now, later, last] = [sentence.world, quiet, written].map(
      (world) => nodeIn(world, holder).log,
    );
    return (
      now!.length > log.length &&
      later!.length === now!.length &&
      last!.length === log.length + 1 &&
      termIn(last!, last!.length) === currentTerm
    );
  });
}

const keepsCommitted: Check = (sentence) => {
  const leader = afterNextWrite(sentence);
  return leader && sentence.marked.every((entry) => hasApplied(sentence, leader, entry));
};

/** Without an entry from the leader's term, any number of copies leaves the entry unmarked. */
const staysUnmarked = ofEntry((sentence, { index }) => {
  const leader = conclusionOf(sentence);
  if (leader.log.last()?.term === leader.currentTerm) return null;
  const group = loyalTo(sentence, leader);
  return group.length === 0
    ? null
    : nodeIn(carryOn(sentence.world, leader.id, group), leader.id).commitIndex < index;
});

/** True if `needed` servers are enough, and one less is not. Those that are `counted` already come first. */
function takesExactly(
  { world, values }: Sentence,
  counted: readonly NodeId[],
  willing: readonly NodeId[],
  succeeds: (node: RaftNode) => boolean,
): boolean | null {
  const [id = ''] = counted;
  const group = [...new Set([...counted, ...willing])];
  const needed = Number(values['needed']);
  if (group.length < needed || counted.some((one) => !willing.includes(one))) return null;
  const isEnough = (size: number): boolean =>
    succeeds(nodeIn(carryOn(world, id, group.slice(0, size)), id));
  return isEnough(needed) && !isEnough(needed - 1);
}

const needsCopies = ofEntry((sentence, { index }) => {
  const leader = conclusionOf(sentence);
  const voters = configurationIn(leader).voters.flat();
  const counted = voters.filter((id) => (leader.leadership?.matchIndex[id] ?? 0) >= index);
  return takesExactly(
    sentence,
    [leader.id, ...counted],
    loyalTo(sentence, leader).filter((id) => voters.includes(id)),
    ({ commitIndex }) => commitIndex >= index,
  );
});

function needsVotesOf(
  sentence: Sentence,
  { id, candidacy, currentTerm }: RaftNode,
): boolean | null {
  if (candidacy === null) return null;
  const { world } = sentence;
  const succeeds = (node: RaftNode): boolean =>
    candidacy.term > currentTerm
      ? node.votedFor === id && node.currentTerm === candidacy.term
      : node.leadership !== null;
  const saysYes = (voter: NodeId): boolean => {
    if (nodeIn(world, voter).currentTerm > currentTerm) return false;
    const later = nodeIn(carryOn(world, id, [...new Set([id, voter])]), id);
    return succeeds(later) || later.candidacy?.granted.includes(voter) === true;
  };
  const voters = configurationIn(nodeIn(world, id)).voters.flat();
  // A rival or an old leader would keep the others from voting.
  const willing = voters.filter(
    (voter) =>
      (voter === id ||
        (nodeIn(world, voter).candidacy ?? nodeIn(world, voter).leadership) === null) &&
      saysYes(voter),
  );
  return takesExactly(sentence, [id, ...candidacy.granted], willing, succeeds);
}

const needsVotes: Check = (sentence) => needsVotesOf(sentence, actorOf(sentence));

/** Repeats a check after the messages in flight have arrived in each order. Otherwise they all count as lost. */
const inEveryOrder =
  (check: EntryCheck): EntryCheck =>
  (sentence, entry) =>
    [sentence.world, ...afterDeliveries(sentence.world)].every((world) =>
      check({ ...sentence, world }, entry),
    );

export const PROMISE_CHECKS: Partial<Record<HeadlinePhrase['text'], Check>> = {
  'write-is-safe': ofEntry(
    (sentence, entry) =>
      entry.term === conclusionOf(sentence).currentTerm &&
      inEveryOrder(cannotBeLost)(sentence, entry),
  ),
  'write-committed': isCommitted,
  'writes-committed': isCommitted,
  'no-op-committed': withIntactDisks((sentence) => {
    const { currentTerm } = conclusionOf(sentence);
    const entry = sentence.entries.find(
      ({ term, command }) => term === currentTerm && command === '',
    );
    return entry !== undefined && cannotBeLost(sentence, entry);
  }),
  'older-write-committed': isCommitted,
  'older-writes-committed': withIntactDisks(winnersHaveCommitted),
  'committed-before': isCommitted,
  'committed-already': isCommitted,
  'copy-after-commit': isCommitted,
  'heartbeats-with-commit': isCommitted,
  'learns-commit': isCommitted,
  'clause-learns-commit': isCommitted,
  'commits-earlier': withIntactDisks(winnersHaveCommitted),
  'change-committed': withIntactDisks((sentence) => {
    const entry = sentence.entries.findLast(
      ({ configuration, ...rest }) =>
        configuration !== undefined &&
        has(sentence, conclusionOf(sentence), rest) &&
        String(configuration.voters.flat().toSorted()) ===
          String(sentence.values['voters']?.match(/S\d/g)?.toSorted()),
    );
    return entry !== undefined && cannotBeLost(sentence, entry);
  }),
  'was-on-majority': ofEntry(inEveryOrder(cannotBeLost)),
  'no-op-settles': withIntactDisks(winnersHaveCommitted),
  'overwrites-uncommitted': ofEntry(canBeLost),
  'deleted-to-catch-up': ofEntry(canBeLost),
  'deleted-several-to-catch-up': (sentence) =>
    sentence.entries.some((entry) => canBeLost(sentence, entry)),
  'commit-forgotten': keepsCommitted,
  'committed-kept': keepsCommitted,
  'commit-unknown': keepsCommitted,

  'fate-committed': withIntactDisks(ofListed(cannotBeLost)),
  'fate-safe': ofListed(inEveryOrder(cannotBeLost)),
  'fate-inherited': ofListed(
    (sentence, entry) =>
      has(sentence, conclusionOf(sentence), entry) && nextWriteApplies(sentence, entry) !== false,
  ),
  'fate-lost': ofListed(inEveryOrder(isLost)),
  overruled: withIntactDisks(winnersHaveCommitted),
  'older-write-lost': ofEntry(inEveryOrder(isLost)),
  'older-writes-lost': ofSeveral(inEveryOrder(isLost)),
  'deleted-uncommitted-entry': ofEntry(canBeLost),
  'deleted-uncommitted-entries': ofSeveral(canBeLost),
  // The servers deleted different entries, so there are at least two.
  'deleted-uncommitted-various': (sentence) =>
    sentence.entries.filter((entry) => canBeLost(sentence, entry)).length >= 2,
  'entry-left-behind': ofEntry(canBeLost),
  'entries-left-behind': ofListed(canBeLost),
  'leftovers-stay': (sentence) =>
    staysUntilWrite(sentence, sentence.values['holders']!.match(/S\d/g)!),
  'write-removes-surplus': (sentence) =>
    staysUntilWrite(sentence, [/S\d/.exec(sentence.context)![0]]),
  'waits-for-new-write': ofEntry(nextWriteApplies),
  'next-marks-it': ofEntry(nextWriteApplies),
  'write-pending': staysUnmarked,
  'writes-unsure': staysUnmarked,
  'write-unsure': staysUnmarked,
  withheld: staysUnmarked,
  'not-committed-yet': staysUnmarked,
  'does-not-commit': staysUnmarked,
  replicating: needsCopies,
  'counts-copy': needsCopies,
  needs: (sentence) =>
    needsVotesOf(
      sentence,
      nodeIn(sentence.world, /(S\d) asks? for votes/.exec(sentence.context)![1]!),
    ),
  'counts-vote': needsVotes,
  'hears-refusal': needsVotes,
  'counts-support': needsVotes,
  'hears-no-support': needsVotes,
};
