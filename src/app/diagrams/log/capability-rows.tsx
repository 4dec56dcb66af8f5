import type { ReactNode } from 'react';
import { logWords } from '../../../i18n/catalogs/log.js';
import type { Server } from '../../../core/server/server.js';
import type { World } from '../../../core/simulation/world.js';
import { useApp, useCatalogWords } from '../../ui/app-context.js';
import { entryAppearancesOf } from './entry-appearance.js';
import { PersistedEntriesLine, LeaderRowNote, ConflictRangeBracket } from './row-annotations.js';
import { orderLogRows } from './row-order.js';
import type { LogRowExtras } from './log-row.js';
import { SnapshotBlock } from './snapshot-block.js';
import './capability-rows.css';

interface Props {
  readonly world: World;
  /** Width of a column, in px. */
  readonly cell: number;
  /** The number of columns that have scrolled out of view. */
  readonly hiddenColumns: number;
  readonly renderRow: (server: Server, additions: LogRowExtras) => ReactNode;
}

/** The rows of a cluster with capabilities, with the marks that those add. */
export function CapabilityLogRows({ world, cell, hiddenColumns, renderRow }: Props) {
  const { raftarium } = useApp();
  const words = useCatalogWords(logWords);

  const { moment } = raftarium.store.getState();
  const x = (index: number) => index * cell;
  return orderLogRows(world).map(({ server, memberKind }) => {
    const { id, node } = server;
    const { start, snapshot } = node.log;
    function openStateMachineView(): void {
      raftarium.select({ kind: 'node', id });
      raftarium.showLogView('values');
    }
    return renderRow(server, {
      appearanceOf: entryAppearancesOf(server, moment, words),
      ...(memberKind !== 'voter' && { memberLabel: words.parts[memberKind] }),
      underlay: (
        <>
          <SnapshotBlock
            log={node.log}
            x={x}
            from={Math.max(0, Math.min(hiddenColumns, start - 1))}
            press={{
              label: words.opens(id, start, snapshot?.lastIncludedTerm ?? 0),
              action: openStateMachineView,
            }}
          />
          <PersistedEntriesLine server={server} x={x} />
          <ConflictRangeBracket server={server} x={x} />
          <LeaderRowNote server={server} x={x} />
        </>
      ),
    });
  });
}
