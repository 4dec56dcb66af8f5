import { HardDrive } from 'lucide-react';
import { logWords } from '../../../i18n/catalogs/log.js';
import { configurationOf } from '../../../core/raft/node.js';
import { nodesWithEntry } from '../../../core/raft/quorum.js';
import { isServerRunning, type Server } from '../../../core/server/server.js';
import { rulesOf, type World } from '../../../core/simulation/world.js';
import { useAppState, useCatalogWords } from '../../ui/app-context.js';
import { MajorityTallies } from './majority-tallies.js';

interface Props {
  readonly server: Server;
  /** The right edge of an index's column, in px. */
  readonly x: (index: number) => number;
}

/** After a leader's last entry: that it is handing over, or the copies of that entry while the members change. */
export function LeaderRowNote({ server, x }: Props) {
  const words = useCatalogWords(logWords);
  const { leadership, log, commitIndex } = server.node;
  if (leadership === null || !isServerRunning(server)) return null;
  const to = leadership.beyond?.transfer?.to;
  const style = { left: x(log.length) };
  if (to !== undefined) {
    return (
      <div className="log-note closed" style={style}>
        {words.handsOver(to)}
      </div>
    );
  }
  if (log.configured === null || log.length <= commitIndex) return null;
  return (
    <div className="log-note" style={style}>
      <MajorityTallies
        voters={configurationOf(server.node).voters}
        counted={nodesWithEntry(server.node, log.length)}
        singleSetLabel={words.votes.count}
        ariaLabel={(...tally) => words.tally(log.length, ...tally)}
      />
    </div>
  );
}

/** A bracket around the entries that one rejection covers, while it is on its way and when the leader reads it. */
export function ConflictRangeBracket({ server: { id }, x }: Props) {
  const words = useCatalogWords(logWords);
  const conflict = useAppState(
    ({ moment }) => findConflictRange(moment.world, id),
    (a, b) => JSON.stringify(a) === JSON.stringify(b),
  );
  if (conflict === null) return null;
  const { from, to, term } = conflict;
  return (
    <div className="skipped-term" style={{ left: x(from - 1), width: x(to) - x(from - 1) }}>
      <b>{term === null ? words.skips(to - from + 1) : words.conflict(term)}</b>
    </div>
  );
}

function findConflictRange({ event, exchanges }: World, id: string) {
  for (const fact of event.facts) {
    if (
      fact.kind === 'next-index-lowered' &&
      fact.follower === id &&
      fact.before > fact.nextIndex + 1
    ) {
      return { from: fact.nextIndex, to: fact.before - 1, term: null };
    }
  }
  for (const exchange of exchanges) {
    if (exchange.path !== '/append_entries' || exchange.to !== id || exchange.phase !== 'reply')
      continue;
    const { conflictIndex, conflictTerm } = exchange.reply?.body ?? {};
    const to = exchange.request.prevLogIndex;
    if (conflictIndex !== undefined && conflictTerm !== undefined && conflictIndex < to) {
      return { from: conflictIndex, to, term: conflictTerm };
    }
  }
  return null;
}

/** A line under everything that survives a crash: for real processes, and where snapshots change what a disk holds. */
export function PersistedEntriesLine({ server: { id, node }, x }: Props) {
  const label = useCatalogWords(logWords).onDisk(node.log.length);
  const isShown = useAppState(
    ({ liveSource, moment: { world } }) =>
      (liveSource !== null || world.capabilities.includes('snapshots')) &&
      rulesOf(world, id).stateAfterCrash(node).log.length === node.log.length,
  );
  if (!isShown || node.log.length === 0) return null;
  return (
    <i
      className="disk-line"
      style={{ width: x(node.log.length) }}
      role="img"
      aria-label={label}
      title={label}
    >
      <HardDrive />
    </i>
  );
}
