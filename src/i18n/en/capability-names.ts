import type { CapabilityName } from '../../core/raft/capabilities.js';

/** The capability names, written to fit inside a sentence. */
export const enCapabilityNames: Readonly<Record<CapabilityName, string>> = {
  'no-op': 'no-op entries',
  'fast-backup': 'fast log repair',
  'pre-vote': 'pre-vote',
  'check-quorum': 'CheckQuorum',
  transfer: 'leadership transfer',
  'read-index': 'ReadIndex',
  'lease-reads': 'lease reads',
  snapshots: 'snapshots',
  sessions: 'client sessions',
  learners: 'learners',
  'joint-consensus': 'joint consensus',
  'single-server': 'single-server changes',
};
