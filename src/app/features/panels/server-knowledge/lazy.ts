import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadNodeKnowledge = () => import('./index.js');

export const PeerKnowledgeList = lazyComponent(
  async () => (await loadNodeKnowledge()).PeerKnowledgeList,
);
export const NodeViewLogRow = lazyComponent(
  async () => (await loadNodeKnowledge()).NodeViewLogRow,
  null,
);
export const NodeViewHeadline = lazyComponent(
  async () => (await loadNodeKnowledge()).NodeViewHeadline,
);
export const NodeViewNodes = lazyComponent(
  async () => (await loadNodeKnowledge()).NodeViewNodes,
  null,
);
export const NodeViewScreenReaderLists = lazyComponent(
  async () => (await loadNodeKnowledge()).NodeViewScreenReaderLists,
  null,
);
