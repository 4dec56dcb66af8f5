export { NodeViewNodes } from './node-view-nodes.js';
export { PeerKnowledgeList } from './peer-knowledge-list.js';
export { NodeViewLogRow } from './node-view-log-row.js';
export { toggleNodeView } from './toggle-node-view.js';
export { NodeViewHeadline } from './node-view-headline.js';
export { NodeViewScreenReaderLists } from './screen-reader-lists.js';
