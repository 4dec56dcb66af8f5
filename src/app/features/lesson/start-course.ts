import type { Raftarium } from '../../store/store.js';
import { loadLesson } from './lazy.js';

/** Continues or starts the course. The code for lessons is only fetched then. */
export function loadAndContinueCourse(raftarium: Raftarium): void {
  void loadLesson().then((lessons) => lessons.continueCourse(raftarium));
}
