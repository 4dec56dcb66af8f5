import type { Subject } from '../../../teaching/scenarios/document.js';
import { Following } from '../../../teaching/scenarios/expectation-tracker.js';
import { expectedOf } from '../../../teaching/scenarios/library.js';
import type { Raftarium } from '../../store/store.js';

/** While a challenge is open, brings its card to the front when its goal is reached. */
export function showWhenSolved(raftarium: Raftarium, subject: Subject): void {
  const { store } = raftarium;
  if (store.getState().subject !== subject) return;
  let attempt = attemptAt(raftarium, subject);
  let wasSolved = attempt.isSolved();
  const stop = store.subscribe((state) => {
    if (state.subject !== subject) return stop();
    if (state.watched !== null) return;
    // Starting again opens another run with the same subject.
    const isSame = attempt.run === raftarium.run();
    if (!isSame) attempt = attemptAt(raftarium, subject);
    const isNews = isSame && !wasSolved;
    wasSolved = attempt.isSolved();
    if (wasSolved && isNews) raftarium.turnTo('subject');
  });
}

function attemptAt(raftarium: Raftarium, subject: Subject) {
  const run = raftarium.run();
  const following = new Following(run, expectedOf(subject));
  function isSolved(): boolean {
    // While a run opens, the published branch still belongs to the previous one.
    const { branch, playhead } = raftarium.place();
    return following.at(branch, playhead.moment.world.events).every(({ is }) => is === 'met');
  }
  return { run, isSolved };
}
