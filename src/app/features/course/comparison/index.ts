export { Comparison } from './comparison.js';
export { openCure } from './open-cure.js';
