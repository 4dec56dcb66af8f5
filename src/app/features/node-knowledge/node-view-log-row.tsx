import type { PeerKnowledge } from '../../../teaching/explain/knowledge-from-messages.js';
import type { NodeView } from '../../../teaching/explain/node-view.js';
import { shortCommand } from '../../../i18n/short-forms.js';
import type { Entry } from '../../../core/raft/node.js';
import { roleOrStatusOf, type Server } from '../../../core/server/server.js';
import { findServer } from '../../../core/simulation/world.js';
import { useWords } from '../../ui/app-context.js';
import { RoleIcon } from '../../ui/icons.js';
import { LogCell } from '../../diagrams/log/log-cell.js';
import {
  CommitIndexLine,
  MatchAndNextIndexMarks,
  inclusiveRange,
} from '../../diagrams/log/log-row.js';
import { termColorClass } from '../../ui/formatting.js';
import { SnapshotBlock } from '../../diagrams/log/snapshot-block.js';
import { describeKnownPeerState, useNodeViewWords } from './describe-peer.js';
import '../../diagrams/log/capability-rows.css';
import './node-view.css';

interface Props {
  readonly known: PeerKnowledge;
  readonly view: NodeView;
  /** The real state of the node. */
  readonly server: Server;
  /** The viewing node if it is the leader, which knows how far this follower's log matches. */
  readonly leader: Server | null;
  readonly first: number;
  readonly last: number;
  readonly cell: number;
}

/** Another node's log as far as it is known. Unknown entries are pale. */
export function NodeViewLogRow({ known, view, server, leader, first, last, cell }: Props) {
  const pageWords = useWords();
  const words = useNodeViewWords();
  const { id } = server;
  const knownServer = findServer(view.world, id) ?? server;
  return (
    <li
      className={`log-row ${roleOrStatusOf(knownServer)}`}
      aria-label={words.row(id, describeKnownPeerState(known, words, pageWords) || words.never)}
    >
      <div className="log-name">
        <RoleIcon role={roleOrStatusOf(knownServer)} />
        <b>{id}</b>
      </div>
      <div className="log-cells">
        {inclusiveRange(first, last).map((index) => (
          <span key={index} style={{ left: (index - 1) * cell, width: cell }}>
            <KnownCell known={known} server={server} index={index} />
          </span>
        ))}
        {known.log.start >= first && (
          <SnapshotBlock log={known.log} x={(index) => index * cell} from={first - 1} />
        )}
        <CommitIndexLine
          commitIndex={Math.min(known.commitIndex ?? 0, known.log.length)}
          lastApplied={0}
          cell={cell}
        />
        {leader !== null && <MatchAndNextIndexMarks leader={leader} follower={id} cell={cell} />}
      </div>
      <div className="log-ends">{known.commitIndex ?? words.unknown}</div>
    </li>
  );
}

/** A known entry, a known position with an unknown entry, or an entry that the viewing node cannot know. */
function KnownCell({
  known: { log, reaches, commitIndex },
  server,
  index,
}: Pick<Props, 'known' | 'server'> & { readonly index: number }) {
  const words = useNodeViewWords();
  const { id, node } = server;
  if (log.has(index)) {
    return (
      <LogCell
        node={id}
        entry={log.at(index)}
        index={index}
        state={index <= (commitIndex ?? 0) ? 'committed' : 'stored'}
      />
    );
  }
  if (index <= log.start) return null;
  if (reaches !== null && index <= reaches.index) {
    return (
      <span
        className="cell unseen"
        role="img"
        aria-label={words.cell(index)}
        title={words.cell(index)}
      >
        {words.unknown}
      </span>
    );
  }
  if (index <= node.log.start)
    return (
      <span className="cell stored pale" aria-hidden="true">
        …
      </span>
    );
  return index > node.log.length ? (
    <i className="missing-dot" />
  ) : (
    <UnknownEntry entry={node.log.at(index)} />
  );
}

function UnknownEntry({ entry }: { readonly entry: Entry }) {
  return (
    <span className={`cell stored pale ${termColorClass(entry.term)}`} aria-hidden="true">
      <code>{shortCommand(entry.command)}</code>
      <small>t{entry.term}</small>
    </span>
  );
}
