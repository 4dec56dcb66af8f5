import { checkboxDraftKey } from '../../store/state/drafts.js';
import type { Raftarium } from '../../store/store.js';
import { replaceHash } from '../../store/util/browser-address.js';

const STARTED_FROM_PLAN = checkboxDraftKey('playlist.presented');

/** Ends the lecture and reopens Plan a class as soon as presenter mode ends. */
export function returnToPlanAfterPresenting(raftarium: Raftarium): void {
  raftarium.drafts.write(STARTED_FROM_PLAN, true);
  const unsubscribe = raftarium.store.subscribe(({ presenting }) => {
    if (presenting) return;
    unsubscribe();
    raftarium.drafts.write(STARTED_FROM_PLAN, undefined);
    raftarium.returnToFreePlay();
    raftarium.setComparison(null);
    raftarium.toggleSheet('class');
    replaceHash('');
  });
}

/** Keeps the way back to the plan after a reload. */
export function resumeReturnToPlan(raftarium: Raftarium): void {
  if (raftarium.drafts.read(STARTED_FROM_PLAN) === true) returnToPlanAfterPresenting(raftarium);
}
