import type { NodeId } from './node.js';

/**
 * Maps each rule to the section that explains it. A rule is named after its box and number in Figure 2, or after its
 * topic if it is not in the figure.
 */
export const PAPER_SECTION_BY_RULE = {
  'all-servers-1': '§5.3',
  'all-servers-2': '§5.1',
  'followers-1': '§5.2',
  'followers-2': '§5.2',
  'candidates-2': '§5.2',
  'candidates-3': '§5.2',
  'candidates-4': '§5.2',
  'leaders-1': '§5.2',
  'leaders-2': '§5.3',
  'leaders-3': '§5.3',
  'leaders-4': '§5.4.2',
  'request-vote-1': '§5.1',
  'request-vote-2': '§5.2, §5.4',
  'append-entries-1': '§5.1',
  'append-entries-2': '§5.3',
  'append-entries-3': '§5.3',
  'append-entries-4': '§5.3',
  'append-entries-5': '§5.3',
  'retry-rpc': '§5.1',
  'client-to-leader': '§8',
  'no-op': '§8',
  snapshots: '§7',
  members: '§6',
  // `D` is Ongaro's dissertation.
  // The paper only rejects stale requests. DropStaleResponse in the TLA+ specification ignores stale replies.
  'stale-reply': 'D§B.2',
  'pre-vote': 'D§9.6',
  'check-quorum': 'D§6.2',
  transfer: 'D§3.10',
  'read-index': 'D§6.4',
  'lease-reads': 'D§6.4.1',
  sessions: 'D§6.3',
  learners: 'D§4.2.1',
} as const;

export type RuleId = keyof typeof PAPER_SECTION_BY_RULE;

export interface RuleFactFields<R extends RuleId> {
  readonly node: NodeId;
  readonly rule: R;
}
