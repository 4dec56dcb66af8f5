import type { ClickedEntryPhrase } from '../describe/clicked-entry.js';
import { defineEnglishTemplates } from './grammar.js';
import { enVoterCounts } from './voter-counts.js';

/** Texts that say whether an entry is committed, whether its server knows that, and whether it can still be lost. */
export const enClickedEntry = defineEnglishTemplates<ClickedEntryPhrase>()({
  uncommitted: '{command} is not committed yet.',
  withheld: '{command} is not committed yet, although a majority of the servers have it.',
  unaware: '{command} is committed, but {node} does not know that yet.',
  aware: '{node} knows that {command} is committed.',
  unsure: '{node} does not know whether {command} is committed.',
  safe: 'It is safe: it can no longer be lost.',
  'safe-already': 'It can no longer be lost: every server that can win an election has it.',
  'can-be-lost': 'It can still be lost.',
  'can-be-lost-to': 'It can still be lost: {rival} could become leader without it.',
  'will-be-lost': 'It will be lost, because it conflicts with a committed entry.',
  'leader-tells': '{leader} knows, and uses AppendEntries to tell {node}.',
  'rejects-old-leader':
    '{node} rejects {leader}’s requests from term {term}, so only a leader of term {ownTerm} or later can tell it.',
  'leader-cannot-tell': '{leader} knows, but cannot reach {node} at the moment.',
  'nobody-tells': 'There is no leader to tell it.',
  'is-down': '{node} is down.',
  'leader-needed': 'Only a leader can commit an entry, and there is no leader.',
  'other-entry': '{leader} leads term {term}, and its log has a different entry at index {index}.',
  'no-entry': '{leader} leads term {term}, and its log has no entry at index {index}.',
  'stays-until-write': 'Heartbeats do not remove this entry, but {leader}’s next write will.',
  'in-snapshot': '{leader} leads term {term}, and its snapshot already covers index {index}.',
  'not-a-member': '{leader} knows, but sends nothing to {node}, which is not a member.',
  'needs-voters': '{leader} needs a majority of the voters.',
  'needs-both': '{leader} needs a majority of the old voters and a majority of the new.',
  'must-be-on': 'To commit it, a leader needs it on {needed} of {nodes} servers.',
  'own-copy': 'So far the leader, {leader}, counts only its own copy.',
  copies: 'So far the leader, {leader}, counts {copies} copies.',
  'from-earlier-term':
    'It is from term {entryTerm}, so {leader} can mark it as committed only along with an entry from term {term}.',
  ...enVoterCounts,
  'not-counted': '{ids} {count|has|have} the entry too, but {count|is not a voter|are not voters}.',
});
