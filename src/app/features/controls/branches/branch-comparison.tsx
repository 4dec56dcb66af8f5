import type { Moment } from '../../../../core/history/moment.js';
import type { Log } from '../../../../core/raft/log.js';
import { branchesWords } from '../../../../i18n/catalogs/branches.js';
import type { BranchesWords } from '../../../../i18n/en/branches.js';
import { shortCommand } from '../../../../i18n/short-command-formats.js';
import {
  isServerRunning,
  roleOrStatusOf,
  type RaftServer,
} from '../../../../core/server/raft-server.js';
import { findAllLeaders, findServer } from '../../../../core/simulation/world.js';
import type { Words } from '../../../../i18n/en/words.js';
import { useApp, useWords, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { branchDisplayName } from '../../../ui/branch-name.js';
import { formatMs } from '../../../ui/formatting.js';
import { shownEntryOf, type InitialDisks } from '../../../../core/history/placeholder-command.js';
import './branch-comparison.css';

type CompareWords = BranchesWords['compare'];

/** Number of entries shown per log, counted from the newest. */
const MAX_ENTRIES_SHOWN = 4;

/** Two branches side by side at the playhead's time: where they diverge, and what differs. */
export function BranchComparison({ otherBranchId: id }: { readonly otherBranchId: number }) {
  const words = useWords();
  const compareWords = useLocalizedCatalog(branchesWords).compare;
  const { raftarium } = useApp();
  const currentBranch = useAppState((state) => state.branch);
  const moment = useAppState((state) => state.moment);
  const run = raftarium.run();
  const otherBranch = run.branch(id);
  const { time } = raftarium.playhead();
  const otherMoment = run.atTime(id, time);
  const { events } = run.lastSharedMoment(currentBranch.id, id).world;
  const rows = comparisonRows(moment, otherMoment, words, compareWords);
  return (
    <section className="branch-comparison" aria-label={compareWords.title}>
      <h2>{compareWords.title}</h2>
      <p>{compareWords.parting(formatMs(run.divergenceTime(currentBranch.id, id)), events)}</p>
      {otherBranch.tip.world.time < time && (
        <p className="note">{compareWords.shorter(formatMs(otherBranch.tip.world.time))}</p>
      )}
      <table className="data-table">
        <thead>
          <tr>
            <th scope="col">{compareWords.at(formatMs(time))}</th>
            <th scope="col">{branchDisplayName(currentBranch, words)}</th>
            <th scope="col">{branchDisplayName(otherBranch, words)}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ name, current: a, other: b }) => (
            <tr key={name} className={a === b ? 'same' : 'different'}>
              <th scope="row">{name}</th>
              <td>{a}</td>
              <td>{b}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {rows.every((row) => row.current === row.other) && <p>{compareWords.same}</p>}
    </section>
  );
}

interface Row {
  readonly name: string;
  readonly current: string;
  readonly other: string;
}

function comparisonRows(
  current: Moment,
  other: Moment,
  words: Words,
  compareWords: CompareWords,
): readonly Row[] {
  const row = (name: string, format: (moment: Moment) => string): Row => ({
    name,
    current: format(current),
    other: format(other),
  });
  const nodeRow = (id: string, label: string, format: (server: RaftServer) => string): Row =>
    row(`${id} ${label}`, ({ world }) => {
      const server = findServer(world, id);
      return server === undefined ? '' : format(server);
    });
  return [
    row(
      words.roles.leader,
      ({ world }) =>
        findAllLeaders(world)
          .map(({ id }) => id)
          .join(', ') || compareWords.nobody,
    ),
    ...current.world.servers.flatMap(({ id }) => [
      nodeRow(id, compareWords.role, (server) =>
        compareWords.roleIn(words.roles[roleOrStatusOf(server)], server.node.currentTerm),
      ),
      nodeRow(id, 'votedFor', ({ node }) => node.votedFor ?? words.stage.nobody),
      nodeRow(id, 'log[]', ({ node }) => formatLog(node.log, current.initialDisks, compareWords)),
      nodeRow(id, 'commitIndex', (server) =>
        isServerRunning(server) ? `${server.node.commitIndex}` : '—',
      ),
    ]),
  ];
}

export function formatLog(log: Log, disks: InitialDisks, compareWords: CompareWords): string {
  if (log.length === 0) return compareWords.empty;
  const from = Math.max(log.start, log.length - MAX_ENTRIES_SHOWN) + 1;
  const shown = log
    .slice(from)
    .map((entry, i) => shownEntryOf(entry, from + i, disks))
    .map(({ command, term }) => `${shortCommand(command)} t${term}`);
  return `${from > 1 ? '… ' : ''}${shown.join(', ')}`.trimEnd();
}
