export { ViolationHeadline } from './violation-headline.js';
export { ViolationPanel } from './violation-panel.js';
export { openRerunWithoutBug } from './rerun-without-bug.js';
export { openBugRepro } from './open-bug-repro.js';
export { PanicPanel } from './panic-panel.js';
export { planCounterexample } from './counterexample-plan.js';
