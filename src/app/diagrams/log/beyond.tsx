import type { ReactNode } from 'react';
import { logWords } from '../../../i18n/catalogs/log.js';
import type { Server } from '../../../core/server/server.js';
import type { World } from '../../../core/simulation/world.js';
import { useApp, useWordsOf } from '../../ui/app-context.js';
import { looksOf } from './looks.js';
import { DiskLine, LeaderNote, SkippedTerm } from './notes.js';
import { rowsOf } from './parts.js';
import type { Additions } from './row.js';
import { SnapshotBlock } from './snapshot.js';
import './beyond.css';

interface Props {
  readonly world: World;
  /** Width of a column, in px. */
  readonly cell: number;
  /** The number of columns that have scrolled out of view. */
  readonly hidden: number;
  readonly rowOf: (server: Server, additions: Additions) => ReactNode;
}

/** The rows of a cluster with capabilities, with the marks that those add. */
export function RowsBeyond({ world, cell, hidden, rowOf }: Props) {
  const { raftarium } = useApp();
  const words = useWordsOf(logWords);

  const { moment } = raftarium.store.getState();
  const x = (index: number) => index * cell;
  return rowsOf(world).map(({ server, part }) => {
    const { id, node } = server;
    const { start, snapshot } = node.log;
    function open(): void {
      raftarium.select({ kind: 'node', id });
      raftarium.show('fold');
    }
    return rowOf(server, {
      lookOf: looksOf(server, moment, words),
      ...(part !== 'voter' && { part: words.parts[part] }),
      drawn: (
        <>
          <SnapshotBlock
            log={node.log}
            x={x}
            from={Math.max(0, Math.min(hidden, start - 1))}
            press={{ label: words.opens(id, start, snapshot?.lastIncludedTerm ?? 0), act: open }}
          />
          <DiskLine server={server} x={x} />
          <SkippedTerm server={server} x={x} />
          <LeaderNote server={server} x={x} />
        </>
      ),
    });
  });
}
