export { Fold } from './fold.js';
export { ToFold } from './to-fold.js';
