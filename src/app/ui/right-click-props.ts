import type { MouseEvent } from 'react';

/** Properties that replace the browser's context menu with an action. */
export function rightClickProps(action: () => void) {
  return {
    onContextMenu(event: MouseEvent): void {
      event.preventDefault();
      action();
    },
  };
}
