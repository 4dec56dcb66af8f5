export { KnownNodes } from './known-nodes.js';
export { KnownOthers } from './known-others.js';
export { KnownRow } from './known-row.js';
export { lookThrough } from './look.js';
export { SightHeadline } from './sight-headline.js';
export { SightInWords } from './sight-in-words.js';
