import type { StoreApi } from 'zustand/vanilla';
import type { AppState } from '../state/app-state.js';
import type { BranchActions } from './branch-actions.js';
import type { createCommandActions } from './command-actions.js';
import { currentPageMode, type PageMode } from '../modes/page-modes.js';
import type { createOpenRunActions } from './open-run-actions.js';
import type { ViewActions } from './view-actions.js';
import { isClassItem, isOnClassDetour } from '../modes/class-item.js';
import { isSameComparison } from '../modes/comparison-mode.js';

type Actions = ViewActions &
  BranchActions &
  ReturnType<typeof createCommandActions> &
  ReturnType<typeof createOpenRunActions>;

/** Creates the Exit actions, which are the only way to leave a sheet or mode. */
export function createExitActions({ getState: get }: StoreApi<AppState>, actions: Actions) {
  const leave: Readonly<Record<PageMode, () => void>> = {
    sheet: () => actions.toggleSheet(null),
    comparison: () => actions.setComparison(null),
    tool: () => actions.setTool(null),
    viewpoint: () => actions.setViewpoint(null),
    detour: () => actions.endDetour(),
    predict: () => actions.setTool(null),
    counterexample: () => actions.returnToBreakIt(),
    demonstration: () => actions.returnFromDemonstration(),
    presenting: () => actions.setPresenting(false),
    live: () => actions.detachLiveSource(),
    content: () =>
      isOnClassDetour(get()) ? actions.returnToClassItem() : actions.returnToFreePlay(),
  };

  /** Leaves the innermost mode. Does nothing in free play. */
  function exit(): void {
    const mode = currentPageMode(get());
    if (mode === null) return;
    const closesItem =
      mode === 'comparison' && isSameComparison(get().activeClass?.comparison, get().comparison);
    leave[mode]();
    // Sheets and comparisons replace each other, so a class's logs or comparison must be shown again.
    if (!closesItem && currentPageMode(get()) === 'presenting' && isClassItem(get()))
      actions.returnToClassItem();
  }

  return {
    exit,

    /** Leaves every mode, back to free play. */
    exitAll(): void {
      // Check again after each exit, because the restored run may have active modes of its own, such as a detour.
      while (currentPageMode(get()) !== null) {
        exit();
        // Close the sheet that leaving a counterexample or a demonstration reopens.
        actions.toggleSheet(null);
      }
    },
  };
}
