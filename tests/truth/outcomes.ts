import type { OutcomePhrase } from '../../src/i18n/format-headlines.js';
import type { Entry, Log, NodeId } from '../../src/core/raft/node.js';
import type { Claim } from './claims.js';
import { isShortFormOf } from './events/replication.js';
import { configurationIn, isQuorum } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<OutcomePhrase>();

type IndexedEntry = Entry & { readonly index: number };

const entriesOf = (log: Log): readonly IndexedEntry[] =>
  log.slice(log.start + 1).map((entry, i) => ({ ...entry, index: log.start + 1 + i }));

const holds = (log: Log, { index, term }: Pick<IndexedEntry, 'index' | 'term'>) =>
  index <= log.start || (index <= log.length && log.at(index).term === term);

const leads = ({ is }: Scene, id: NodeId, term = is(id).currentTerm) =>
  is(id).leadership !== null && is(id).currentTerm === term;

/** The history does not include the scene's own event yet. */
const isCommitted = ({ after, history }: Scene, entry: IndexedEntry) =>
  history.hasCommitted(entry.index, entry.term) ||
  after.servers.some(
    ({ node }) =>
      entry.index <= node.commitIndex && node.log.has(entry.index) && holds(node.log, entry),
  );

const hasAllCommitted = (scene: Scene, leader: NodeId) =>
  scene.after.servers.every(({ id }) =>
    scene.history
      .committedBy(id)
      .every(({ index, entry }) => holds(scene.is(leader).log, { index, term: entry.term })),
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
  previousLeaders(scene, leader).length > 0 &&
  previousLeaders(scene, leader).includes(leader) === (who.text === 'elected-again');

const isConnected = ({ after, processIs }: Scene, a: NodeId, b: NodeId) =>
  [a, b].every((id) => processIs(id).status === 'up') &&
  !after.cuts.includes(`${a}>${b}`) &&
  !after.cuts.includes(`${b}>${a}`);

const hasWholeLog = ({ is }: Scene, id: NodeId, leader: NodeId) =>
  is(id).log.length >= is(leader).log.length &&
  entriesOf(is(leader).log).every((entry) => holds(is(id).log, entry));

const areAllUpToDate = (scene: Scene, { leader }: { readonly leader: NodeId }) => {
  const { voters, learners } = configurationIn(scene.is(leader));
  return (
    leads(scene, leader) &&
    [...voters.flat(), ...learners].every((id) => hasWholeLog(scene, id, leader))
  );
};

const findEntry = ({ is }: Scene, leader: NodeId, command: string) =>
  entriesOf(is(leader).log).filter((entry) => isShortFormOf(entry.command, command));

type Write = { readonly leader: NodeId; readonly command: string };

/** A client is told of success only after a commit. */
const isPending = (scene: Scene, { leader, command }: Write) =>
  findEntry(scene, leader, command).some(
    (entry) => entry.term < scene.is(leader).currentTerm && !isCommitted(scene, entry),
  );

/** Claims about the result of an election, a fault or a request. */
export const outcomeClaims: readonly Claim[] = [
  claim(
    'new-leader',
    (scene, values) => hasTakenOver(scene, values) && leads(scene, values.leader, values.term),
  ),
  ...(['all-kept', 'committed-kept'] as const).map((text) =>
    claim(
      text,
      (scene, values) => hasTakenOver(scene, values) && hasAllCommitted(scene, values.leader),
    ),
  ),
  claim(
    'named-kept',
    (scene, values) =>
      hasTakenOver(scene, values) &&
      hasAllCommitted(scene, values.leader) &&
      values.commands.every((command) =>
        findEntry(scene, values.leader, command).some((entry) => isCommitted(scene, entry)),
      ),
  ),
  claim('entry-dropped', (scene, { leader, command }) =>
    scene.after.servers
      .flatMap(({ id, node }) => [node.log, ...scene.history.logsOf(id)])
      .flatMap(entriesOf)
      .some(
        (entry) =>
          isShortFormOf(entry.command, command) &&
          !isCommitted(scene, entry) &&
          !holds(scene.is(leader).log, entry),
      ),
  ),
  claim('entry-inherited', isPending),
  claim(
    'write-pending',
    (scene, values) => hasTakenOver(scene, values) && isPending(scene, values),
  ),
  claim('next-commits-it', (scene, values) => {
    const { leader } = values;
    const reached = scene.after.servers
      .map(({ id }) => id)
      .filter((id) => isConnected(scene, leader, id));
    return (
      leads(scene, leader) &&
      isPending(scene, values) &&
      isQuorum(configurationIn(scene.is(leader)), reached)
    );
  }),
  claim('has-all-committed', (scene, { leader }) => hasAllCommitted(scene, leader)),
  claim('commit-unknown', ({ is }, { leader }) => {
    const { log, commitIndex, currentTerm } = is(leader);
    return entriesOf(log).some(({ index, term }) => index > commitIndex && term < currentTerm);
  }),
  claim(
    'still-thinks-it-leads',
    (scene, { deposed, term }) => leads(scene, deposed) && scene.is(deposed).currentTerm < term,
  ),
  claim(
    'majority-remains',
    (scene, { leader, present, absent, up }) =>
      up === present.length &&
      present.every((id) => isConnected(scene, leader, id)) &&
      absent.every((id) => !isConnected(scene, leader, id)) &&
      isQuorum(configurationIn(scene.is(leader)), present),
  ),
  claim('write-committed', (scene, { leader, command }) =>
    findEntry(scene, leader, command).some(({ index }) => index <= scene.is(leader).commitIndex),
  ),
  claim('servers-have-it', ({ after, is }, { leader, copies }) => {
    const { log, commitIndex: index } = is(leader);
    const entry = { index, term: log.at(index).term };
    return after.servers.filter(({ node }) => holds(node.log, entry)).length === copies;
  }),
  claim(
    'keeps-committing',
    (scene, { leader, term }) => leads(scene, leader, term) && scene.after.stream !== null,
  ),
  claim('committed-so-far', ({ is }, { leader, count }) => is(leader).commitIndex === count),
  claim(
    'brings-up-to-date',
    (scene, { leader, term, behind }) =>
      leads(scene, leader) &&
      behind.every(
        (id) =>
          isConnected(scene, leader, id) &&
          (scene.is(id).currentTerm < term || !hasWholeLog(scene, id, leader)),
      ),
  ),
  claim(
    'keeps-leading',
    (scene, { leader, absent }) =>
      leads(scene, leader) && absent.every((id) => !isConnected(scene, leader, id)),
  ),
  claim('all-up-to-date', areAllUpToDate),
  claim('have-whole-log', areAllUpToDate),
];
