import { greatest } from 'd3';
import { useLayoutEffect } from 'react';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import { useApp } from '../../ui/app-context.js';
import { layOutCell, type CellSpace } from './log-cell.js';

/** Lets the headline name entries as the cells do. `space` is that of the newest cell; null if it is not on the page. */
export function useReportCellCommands(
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
    // The class reads the projector's cells, and not those in the lecturer's window.
    if (!isHidden || root.ownerDocument !== document) return undefined;
    store.setState({ cellsShowCommands: false });
    return () => store.setState({ cellsShowCommands: true });
  }, [store, root, isHidden]);
}
