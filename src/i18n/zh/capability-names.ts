import type { CapabilityName } from '../../core/raft/capabilities.js';

/** The capability names, written to fit inside a sentence. */
export const zhCapabilityNames: Readonly<Record<CapabilityName, string>> = {
  'no-op': '空操作条目（no-op）',
  'fast-backup': '日志快速修复',
  'pre-vote': '预投票（PreVote）',
  'check-quorum': '多数派检查（CheckQuorum）',
  transfer: '领导权转移',
  'read-index': 'ReadIndex',
  'lease-reads': '租约读',
  snapshots: '快照',
  sessions: '客户端会话',
  learners: '学习者（Learner）',
  'joint-consensus': '联合共识',
  'single-server': '单服务器变更',
};
