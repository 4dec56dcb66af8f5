import { useLayoutEffect } from 'react';
import { useApp } from '../../ui/app-context.js';

/**
 * Sets `cellsShowCommands` in the store, so that the headline names entries as the cells do. `isHidden` is true if the
 * cell of an entry under discussion has no command.
 */
export function useSyncCellsShowCommands(isHidden: boolean): void {
  const { raftarium, root } = useApp();
  const { store } = raftarium;
  useLayoutEffect(() => {
    // Ignore the lecturer's window, because the audience sees the cells on the projector.
    if (!isHidden || root.ownerDocument !== document) return undefined;
    store.setState({ cellsShowCommands: false });
    return () => store.setState({ cellsShowCommands: true });
  }, [store, root, isHidden]);
}
