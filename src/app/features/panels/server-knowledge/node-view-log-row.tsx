import type { PeerKnowledge } from '../../../../teaching/explain/knowledge/knowledge-from-messages.js';
import type { NodePerspective } from '../../../../teaching/explain/knowledge/node-perspective.js';
import { shortCommand } from '../../../../i18n/short-command-formats.js';
import { roleOrStatusOf } from '../../../../core/server/raft-server.js';
import { findServer } from '../../../../core/simulation/world.js';
import { useWords } from '../../../ui/app-context.js';
import { layOutCellInColumn, type CellSpace } from '../../../diagrams/log/cell-layout.js';
import { CellText } from '../../../diagrams/log/log-cell.js';
import type { IndexRange } from '../../../diagrams/log/log-columns.js';
import { LogEntries } from '../../../diagrams/log/log-entries.js';
import { RowHeading } from '../../../diagrams/log/log-row.js';
import type { LogRowProps } from '../../../diagrams/log/log-row-props.js';
import { MatchAndNextIndexMarkers } from '../../../diagrams/log/row-markers.js';
import { describeKnownPeerState, useNodeViewWords } from './describe-peer.js';
import { shownEntryOf } from '../../../../core/history/placeholder-command.js';
import { useInitialDisks } from '../../../ui/use-shown-values.js';
import './node-view.css';

interface Props extends LogRowProps {
  readonly known: PeerKnowledge;
  readonly view: NodePerspective;
}

/** Shows another server's log as far as the viewing server knows it. Unknown entries are pale. */
export function NodeViewLogRow({
  known,
  view,
  server,
  marks,
  namesMarks,
  columns,
  length,
  maxLines,
  onOpenFold,
}: Props) {
  const pageWords = useWords();
  const words = useNodeViewWords();
  const { id } = server;
  const knownServer = findServer(view.world, id) ?? server;
  return (
    <li
      className={`log-row ${roleOrStatusOf(knownServer)}`}
      aria-label={words.row(
        id,
        describeKnownPeerState(known, view, words, pageWords) || words.never,
      )}
    >
      <RowHeading server={knownServer} isTermKnown={known.term !== null} isVoteKnown={false} />
      <div className="log-cells">
        <LogEntries
          {...{ server, columns, maxLines, onOpenFold }}
          log={known.log}
          stateAt={(index) => (index <= (known.commitIndex ?? 0) ? 'committed' : 'stored')}
          renderMissing={(column, widthEm) =>
            column.from <= length && (
              <UnknownEntries
                {...{ known, server, column, columns }}
                room={{ widthEm, maxLines }}
              />
            )
          }
        />
        {marks && (
          <MatchAndNextIndexMarkers {...{ marks, namesMarks, columns, length }} follower={id} />
        )}
      </div>
      <div className="log-ends">{known.commitIndex ?? words.unknown}</div>
    </li>
  );
}

/** Draws log positions whose entries the viewing server does not know, though it may know that they exist. */
function UnknownEntries({
  known: { reaches },
  server: { node },
  column: { from, to },
  room,
  columns,
}: Pick<Props, 'known' | 'server' | 'columns'> & {
  readonly column: IndexRange;
  readonly room: CellSpace;
}) {
  const words = useNodeViewWords();
  const disks = useInitialDisks();
  if (reaches !== null && from <= reaches.index) {
    return (
      <span
        className="cell unseen"
        role="img"
        aria-label={words.cell(from)}
        title={words.cell(from)}
      >
        {words.unknown}
      </span>
    );
  }
  if (from > node.log.length) return <i className="missing-dot" />;
  if (from < to || !node.log.has(from)) {
    return (
      <span className="cell stored pale" aria-hidden="true">
        …
      </span>
    );
  }
  const { command, term } = shownEntryOf(node.log.at(from), from, disks);
  const { className, lines } = layOutCellInColumn(shortCommand(command), term, from, room, columns);
  return (
    <span className={`cell stored pale ${className}`} aria-hidden="true">
      <CellText lines={lines} term={term} />
    </span>
  );
}
