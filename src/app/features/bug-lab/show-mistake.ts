import { originOf } from '../../../teaching/bug-lab/repro-builders.js';
import { runs } from '../../../teaching/bug-lab/repros.js';
import type { MistakeName } from '../../../core/edits/bugs.js';
import type { Raftarium } from '../../store/store.js';

/** Opens the shortest run that shows a bug. It plays unless the user prefers reduced motion. */
export function showMistake(raftarium: Raftarium, mistake: MistakeName): void {
  raftarium.begin(originOf(mistake, runs[mistake]));
  raftarium.show('cluster');
  raftarium.pause();
  if (!window.matchMedia('(prefers-reduced-motion: reduce)').matches) raftarium.play();
}
