export { LessonCard } from './card.js';
export { HandInRun } from './hand-in.js';
export { LessonsSheet } from './list.js';
export { takeAside } from './lesson-runner.js';
export { MakeSheet } from './maker.js';
export { faultsOfOwn, resume, takeCourse, takeNamed } from './open.js';
export { UnlessFaulty } from './unless-faulty.js';
