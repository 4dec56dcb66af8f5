import { greatest } from 'd3';
import { useLayoutEffect } from 'react';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import { useApp } from '../../ui/app-context.js';
import { layOutCell, type CellSpace } from './cell-layout.js';

/**
 * Sets `cellsShowCommands` in the store, so that the headline names entries as the cells do. `space` is the size of the
 * newest cell, or null if it is not on the page.
 */
export function useSyncCellsShowCommands(
  servers: readonly RaftServer[],
  space: CellSpace | null,
): void {
  const { raftarium, root } = useApp();
  const { store } = raftarium;
  const newest = greatest(servers, ({ node }) => node.log.length)?.node.log.last();
  const isHidden =
    newest !== undefined &&
    space !== null &&
    layOutCell(shortCommand(newest.command), newest.term, space).className.includes('term-only');
  useLayoutEffect(() => {
    // Ignore the lecturer's window, because the audience sees the cells on the projector.
    if (!isHidden || root.ownerDocument !== document) return undefined;
    store.setState({ cellsShowCommands: false });
    return () => store.setState({ cellsShowCommands: true });
  }, [store, root, isHidden]);
}
