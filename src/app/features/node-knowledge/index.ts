export { NodeViewNodes } from './known-nodes.js';
export { PeerKnowledgeList } from './known-others.js';
export { NodeViewLogRow } from './known-row.js';
export { toggleNodeView } from './look.js';
export { NodeViewHeadline } from './sight-headline.js';
export { NodeViewScreenReaderLists } from './sight-in-words.js';
