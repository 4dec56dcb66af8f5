import { useLayoutEffect } from 'react';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import { useApp } from '../../ui/app-context.js';
import { layOutCell } from './cell-layout.js';
import type { LogColumns } from './log-columns.js';
import type { CellHeight } from './row-layout.js';

/**
 * Sets `cellsShowCommands` in the store, so that the headline names entries as the cells do. `space` is null if the cells
 * are not on the page.
 */
export function useSyncCellsShowCommands(
  servers: readonly RaftServer[],
  discussed: readonly number[],
  space: (CellHeight & { readonly columns: LogColumns; readonly em: number }) | null,
): void {
  const { raftarium, root } = useApp();
  const { store } = raftarium;
  const isHidden =
    space !== null &&
    discussed.some((index) => {
      const entry = servers.find(({ node }) => node.log.has(index))?.node.log.at(index);
      const widthEm = (space.columns.x(index) - space.columns.x(index - 1)) / space.em;
      const cell =
        entry && layOutCell(shortCommand(entry.command), entry.term, { ...space, widthEm });
      return cell?.className.includes('term-only');
    });
  useLayoutEffect(() => {
    // Ignore the lecturer's window, because the audience sees the cells on the projector.
    if (!isHidden || root.ownerDocument !== document) return undefined;
    store.setState({ cellsShowCommands: false });
    return () => store.setState({ cellsShowCommands: true });
  }, [store, root, isHidden]);
}
