import { runSetupOfRepro } from '../../../../teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../../../teaching/bug-lab/repros.js';
import { BUG_EDITS, type BugName } from '../../../../core/edits/bugs.js';
import type { Raftarium } from '../../../store/store.js';
import { SHOWN_RULES_DRAFT_KEY } from '../../../store/state/rule-draft-keys.js';
import { planCounterexample } from './counterexample-plan.js';

/** Opens the shortest run that shows a bug. */
export function openBugRepro(raftarium: Raftarium, bug: BugName): void {
  raftarium.drafts.write(SHOWN_RULES_DRAFT_KEY, BUG_EDITS[bug]);
  const origin = runSetupOfRepro(bug, BUG_REPROS[bug]);
  raftarium.showCounterexample(origin, planCounterexample(origin, { kind: 'bug', bug }));
  playFromStart(raftarium);
}

/** Plays the run that was just opened, unless the user prefers reduced motion. */
export function playFromStart(raftarium: Raftarium): void {
  raftarium.pause();
  if (!window.matchMedia('(prefers-reduced-motion: reduce)').matches) raftarium.play();
}
