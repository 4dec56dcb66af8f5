import type { PeerKnowledge } from '../../../../teaching/explain/knowledge/knowledge-from-messages.js';
import type { NodeKnowledge } from '../../../../teaching/explain/knowledge/node-knowledge.js';
import {
  lastSharedIndex,
  type NodePerspective,
} from '../../../../teaching/explain/knowledge/node-perspective.js';
import type { NodeKnowledgeWords } from '../../../../i18n/en/node-knowledge.js';
import type { Words } from '../../../../i18n/en/words.js';
import { nodeKnowledgeWords } from '../../../../i18n/catalogs/node-knowledge.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { formatMs } from '../../../ui/formatting.js';

export function useNodeViewWords(): NodeKnowledgeWords {
  return useLocalizedCatalog(nodeKnowledgeWords);
}

/** Describes how many ms ago a peer was last heard from, and whether a call to it has failed since. */
export function describeLastContact(
  { heard, silent }: PeerKnowledge,
  { since, isComplete }: NodeKnowledge,
  time: number,
  words: NodeKnowledgeWords,
): string {
  const ago = (at: number) => formatMs(Math.max(0, time - at));
  const parts = [
    heard && (time - heard.at < 1 ? words.now : words.heard(ago(heard.at))),
    silent && words.silent[silent.failure](ago(silent.at)),
  ].filter((part) => part !== null);
  if (parts.length > 0) return words.list(parts);
  return isComplete ? words.never : words.neverLately(ago(since));
}

/** A short form of `describeLastContact`, for the label beside a server. */
export function describeLastContactBriefly(
  { heard, silent }: PeerKnowledge,
  time: number,
  words: NodeKnowledgeWords,
  isNarrow: boolean,
): string {
  if (silent !== null) return words.noReply;
  if (heard === null) return words.unheard;
  if (time - heard.at < 1) return isNarrow ? words.nowShort : words.now;
  const age = formatMs(time - heard.at);
  return isNarrow ? words.ago(age) : words.heard(age);
}

/**
 * The known state of another node without its age, for example "leader, term 3, voted for S1"; empty if nothing is
 * known.
 */
export function describeKnownPeerState(
  peer: PeerKnowledge,
  view: NodePerspective,
  words: NodeKnowledgeWords,
  { roles }: Words,
): string {
  const { heard, term, role, votedFor, reaches, commitIndex } = peer;
  if (heard === null) return '';
  const shared = lastSharedIndex(view, peer);
  const parts = [
    term !== null && (role === null ? words.inTerm(term) : words.asWhat(roles[role], term)),
    votedFor !== null && words.votedFor(votedFor),
    shared > 0 && words.holds(shared),
    reaches?.exactly === true && words.ends(reaches.index),
    reaches?.exactly === false && reaches.index > shared && words.reaches(reaches.index),
    commitIndex !== null && words.committed(commitIndex),
  ];
  return words.list(parts.filter((part) => part !== false));
}
