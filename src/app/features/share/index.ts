export { openLast } from './open-address.js';
export { Remark } from './remark.js';
export { keepRun } from './restore.js';
