import type { NodeId, VoterSets } from '../../../core/raft/configuration.js';

export type NodeIds = readonly NodeId[];

export const withoutNodes = (ids: NodeIds, others: NodeIds): NodeIds =>
  ids.filter((id) => !others.includes(id));

export const isSameNodeSet = (a: NodeIds, b: NodeIds): boolean =>
  a.length === b.length && withoutNodes(a, b).length === 0;

export const areSameVoterSets = (a: VoterSets, b: VoterSets): boolean =>
  a.length === b.length && a.every((set, i) => isSameNodeSet(set, b[i] ?? []));
