import type { Raftarium } from '../../store/store.js';

/** Continues or starts the course. The code for lessons is only fetched then. */
export function takeCourse(raftarium: Raftarium): void {
  void import('./open.js').then((lessons) => lessons.takeCourse(raftarium));
}
