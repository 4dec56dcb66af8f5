import type { Entry, Log, NodeId } from '../../src/core/raft/node.js';
import { findServer } from '../../src/core/simulation/world.js';
import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import type { Claim } from './claims.js';
import { hasLeftovers } from './events/log-repair.js';
import { isShortFormOf } from './events/replication.js';
import { configurationIn, isQuorum, termIn } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<HeadlinePhrase>();

type IndexedEntry = Entry & { readonly index: number };

export const entriesOf = (log: Log): readonly IndexedEntry[] =>
  log.slice(log.start + 1).map((entry, i) => ({ ...entry, index: log.start + 1 + i }));

const holds = (log: Log, { index, term }: Pick<IndexedEntry, 'index' | 'term'>) =>
  index <= log.start || (index <= log.length && log.at(index).term === term);

export const leads = ({ is }: Scene, id: NodeId, term = is(id).currentTerm) =>
  is(id).leadership !== null && is(id).currentTerm === term;

const isCommitted = (scene: Scene, { index, term }: IndexedEntry) => scene.isCommitted(index, term);

/** Every entry that any log has ever had. */
export const allEntries = (scene: Scene) =>
  scene.after.servers
    .flatMap(({ id, node }) => [node.log, ...scene.history.logsOf(id)])
    .flatMap(entriesOf);

const hasAllCommitted = (scene: Scene, leader: NodeId) =>
  allEntries(scene).every(
    (entry) => !isCommitted(scene, entry) || holds(scene.is(leader).log, entry),
  );

/** The leaders of the last earlier term that had any. */
function previousLeaders({ history, is }: Scene, leader: NodeId): readonly NodeId[] {
  let term = is(leader).currentTerm - 1;
  while (term > 0 && history.leadersOf(term).length === 0) term--;
  return history.leadersOf(term);
}

type Takeover = { readonly leader: NodeId; readonly who: { readonly text: string } };

const hasTakenOver = (scene: Scene, { leader, who }: Takeover) =>
  leads(scene, leader) &&
  (previousLeaders(scene, leader).length === 0) === (who.text === 'elected-first') &&
  previousLeaders(scene, leader).includes(leader) === (who.text === 'elected-again');

export const isConnected = ({ after, processIs }: Scene, a: NodeId, b: NodeId) =>
  [a, b].every((id) => processIs(id).status === 'up') &&
  !after.cuts.includes(`${a}>${b}`) &&
  !after.cuts.includes(`${b}>${a}`);

export const idsIn = ({ after }: Scene) => after.servers.map(({ id }) => id);

export const reachesMajority = (scene: Scene, id: NodeId) =>
  isQuorum(
    configurationIn(scene.is(id)),
    idsIn(scene).filter((other) => isConnected(scene, id, other)),
  );

export const hasWholeLog = ({ is }: Scene, id: NodeId, leader: NodeId) =>
  is(id).log.length >= is(leader).log.length &&
  entriesOf(is(leader).log).every((entry) => holds(is(id).log, entry));

function membersOf({ is }: Scene, leader: NodeId): readonly NodeId[] {
  const { voters, learners } = configurationIn(is(leader));
  return [...voters.flat(), ...learners];
}

const haveSameLogs = (scene: Scene, { leader }: { readonly leader: NodeId }) =>
  leads(scene, leader) &&
  membersOf(scene, leader).every(
    (id) => hasWholeLog(scene, id, leader) && hasWholeLog(scene, leader, id),
  );

const findEntry = ({ is }: Scene, leader: NodeId, command: string) =>
  entriesOf(is(leader).log).filter((entry) => isShortFormOf(entry.command, command));

type Write = { readonly leader: NodeId; readonly command: string };

/** The leader's entries from earlier terms with this command that it has not marked as committed. */
const unmarkedEntries = (scene: Scene, { leader, command }: Write) =>
  findEntry(scene, leader, command).filter(
    ({ index, term }) =>
      term < scene.is(leader).currentTerm && index > scene.is(leader).commitIndex,
  );

const isPending = (scene: Scene, write: Write) =>
  unmarkedEntries(scene, write).some((entry) => !isCommitted(scene, entry));

const isUnnoticed = (scene: Scene, write: Write) =>
  unmarkedEntries(scene, write).some((entry) => isCommitted(scene, entry));

/** True for several entries from earlier terms that nobody has marked as committed, if no such entry precedes them. */
function isWaitingRange(
  scene: Scene,
  { leader, first, index: last }: Write & Record<'first' | 'index', number>,
): boolean {
  const { log, currentTerm } = scene.is(leader);
  const waiting = entriesOf(log).filter(
    ({ index, term }) => index <= last && term < currentTerm && !scene.isMarked(index, term),
  );
  return first < last && waiting[0]?.index === first && waiting.at(-1)?.index === last;
}

export const hasEntry = ({ is }: Scene, id: NodeId, entry: IndexedEntry) =>
  is(id).log.has(entry.index) && holds(is(id).log, entry);

export function canCommit(scene: Scene, leader: NodeId): boolean {
  const reached = scene.after.servers
    .map(({ id }) => id)
    .filter((id) => isConnected(scene, leader, id));
  return leads(scene, leader) && isQuorum(configurationIn(scene.is(leader)), reached);
}

const hasMajorityWhere = (
  { is, after }: Scene,
  id: NodeId,
  holds: (other: NodeId) => boolean,
): boolean =>
  isQuorum(configurationIn(is(id)), after.servers.map((server) => server.id).filter(holds));

/** True if a server's requests arrive at a majority, even if the replies are lost. */
export const sendsToMajority = (scene: Scene, id: NodeId): boolean =>
  hasMajorityWhere(
    scene,
    id,
    (other) =>
      [id, other].every((one) => scene.processIs(one).status === 'up') &&
      !scene.after.cuts.includes(`${id}>${other}`),
  );

/** True if a server's requests arrive at a majority, but too few of those servers can reply. */
export const losesReplies = (scene: Scene, id: NodeId): boolean =>
  sendsToMajority(scene, id) &&
  !hasMajorityWhere(scene, id, (other) => isConnected(scene, id, other));

function hasCommittedNoOp({ is }: Scene, { leader }: { readonly leader: NodeId }): boolean {
  const { log, commitIndex, currentTerm } = is(leader);
  return commitIndex === log.length && termIn(log, log.length) === currentTerm;
}

const areUnaware = (
  scene: Scene,
  { deposed, term }: { deposed: readonly NodeId[]; term: number },
) => deposed.every((id) => leads(scene, id) && scene.is(id).currentTerm < term);

/** The leader has an entry from an earlier term that is committed, and has not marked it. */
const lacksCommit = (scene: Scene, { leader, index }: { leader: NodeId; index: number }) => {
  const { log, commitIndex, currentTerm } = scene.is(leader);
  const { term } = log.at(index);
  return commitIndex < index && term < currentTerm && scene.isCommitted(index, term);
};

/** Claims about the result of an election, a fault or a repair. */
export const outcomeClaims: readonly Claim[] = [
  claim(
    'new-leader',
    (scene, values) => hasTakenOver(scene, values) && leads(scene, values.leader, values.term),
  ),
  claim(
    'committed-kept',
    (scene, values) => hasTakenOver(scene, values) && hasAllCommitted(scene, values.leader),
  ),
  ...(['entry-left-behind', 'entries-left-behind'] as const).map((text) =>
    claim(text, (scene, { leader, entries }) =>
      entries.every((entry) => !isCommitted(scene, entry) && !hasEntry(scene, leader, entry)),
    ),
  ),
  claim(
    'leftovers-stay',
    (scene, { leader, holders, count }) =>
      holders.every((id) => hasLeftovers(scene, leader, id)) &&
      Math.max(...holders.map((id) => scene.is(id).log.length)) ===
        scene.is(leader).log.length + count,
  ),
  claim(
    'write-pending',
    (scene, values) => hasTakenOver(scene, values) && isPending(scene, values),
  ),
  claim(
    'write-unnoticed',
    (scene, values) => hasTakenOver(scene, values) && isUnnoticed(scene, values),
  ),
  claim(
    'write-unsure',
    (scene, values) => hasTakenOver(scene, values) && unmarkedEntries(scene, values).length > 0,
  ),
  claim(
    'writes-unsure',
    (scene, values) => hasTakenOver(scene, values) && isWaitingRange(scene, values),
  ),
  claim(
    'each-waits-for-write',
    (scene, values) => canCommit(scene, values.leader) && isWaitingRange(scene, values),
  ),
  ...(['next-marks-it', 'waits-for-new-write'] as const).map((text) =>
    claim(
      text,
      (scene, write) => canCommit(scene, write.leader) && unmarkedEntries(scene, write).length > 0,
    ),
  ),
  claim('have-stored-missing', (scene, { leader, caughtUp }) =>
    caughtUp.every(
      (id) =>
        hasWholeLog(scene, id, leader) &&
        scene.history.logsOf(id).some((log) => log !== scene.is(id).log),
    ),
  ),
  claim('forced-election', ({ history, is, after }, { disruptor, deposed, leader }) => {
    let term = is(leader).currentTerm - 1;
    while (term > 0 && history.leadersOf(term).length === 0) term--;
    const higher = history.termThatDeposed(deposed, term);
    const hasAsked = (inTerm: number) =>
      after.servers.some(({ id }) => history.timesAsked(disruptor, id, inTerm) > 0);
    const isSource = history.sourceOfTerm(deposed, higher) === disruptor;
    return isSource && higher - 1 > term && hasAsked(higher) && hasAsked(higher - 1);
  }),
  claim('majority-voted', ({ after, history, is }, { leader, term }) =>
    isQuorum(
      configurationIn(is(leader)),
      after.servers
        .map(({ id }) => id)
        .filter((id) => id === leader || history.votesOf(id, term).includes(leader)),
    ),
  ),
  // A general rule.
  claim('leader-resends', (scene, { leader }) => leads(scene, leader)),
  claim(
    'keeps-committing',
    (scene, { leader, term }) => leads(scene, leader, term) && scene.after.stream !== null,
  ),
  claim(
    'brings-up-to-date',
    (scene, { leader, behind }) =>
      leads(scene, leader) &&
      behind.every((id) => isConnected(scene, leader, id) && !hasWholeLog(scene, id, leader)),
  ),
  claim(
    'leads-differing-logs',
    (scene, { leader, term }) => leads(scene, leader, term) && !haveSameLogs(scene, { leader }),
  ),
  claim('still-leads', (scene, { leader }) => canCommit(scene, leader)),
  claim('still-thinks-it-leads', areUnaware),
  claim(
    'only-one-commits',
    (scene, values) =>
      areUnaware(scene, values) &&
      canCommit(scene, values.leader) &&
      values.deposed.every(
        (id) =>
          !canCommit(scene, id) ||
          idsIn(scene).some(
            (other) =>
              isConnected(scene, id, other) &&
              scene.is(other).currentTerm > scene.is(id).currentTerm,
          ),
      ),
  ),
  claim('old-leader-has-write', (scene, { node, index, command }) => {
    const { log, commitIndex, currentTerm } = scene.is(node);
    return (
      leads(scene, node) &&
      commitIndex < index &&
      isShortFormOf(log.at(index).command, command) &&
      idsIn(scene).some((id) => leads(scene, id) && scene.is(id).currentTerm > currentTerm)
    );
  }),
  claim('majority-remains', hasRemainingMajority),
  claim(
    'have-rejoined',
    ({ is }, { nodes, leader, term }) =>
      nodes.every((id) => is(id).currentTerm === term && is(id).leadership === null) &&
      is(leader).leadership !== null &&
      is(leader).currentTerm === term,
  ),
  claim(
    'reaches-all',
    (scene, { leader }) =>
      leads(scene, leader) &&
      membersOf(scene, leader).every((id) => isConnected(scene, leader, id)),
  ),
  claim('commit-unknown', lacksCommit),
  claim(
    'commit-forgotten',
    (scene, values) =>
      lacksCommit(scene, values) &&
      scene.history.changes.stops.some(
        ({ id, before }) =>
          id === values.leader && findServer(before, id)!.node.commitIndex >= values.index,
      ),
  ),
  claim(
    'was-on-majority',
    (scene, write) =>
      isUnnoticed(scene, write) &&
      idsIn(scene).every(
        (id) =>
          !scene.couldWin(id) ||
          holds(scene.is(id).log, {
            index: write.index,
            term: scene.is(write.leader).log.at(write.index).term,
          }),
      ),
  ),
  claim(
    'took-over-with-no-op',
    (scene, values) => hasTakenOver(scene, values) && hasCommittedNoOp(scene, values),
  ),
  claim('no-op-settles', hasCommittedNoOp),
  claim(
    'gets-too-few-replies',
    (scene, { leader }) => leads(scene, leader) && losesReplies(scene, leader),
  ),
];

export function hasRemainingMajority(
  scene: Scene,
  { leader, up, nodes }: { leader: string; up: number; nodes: number },
): boolean {
  const members = [...new Set([leader, ...membersOf(scene, leader)])];
  return (
    canCommit(scene, leader) &&
    members.length === nodes &&
    members.filter((id) => isConnected(scene, leader, id)).length === up
  );
}
