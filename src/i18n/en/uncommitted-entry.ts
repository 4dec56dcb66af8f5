import type { UncommittedEntryPhrase } from '../describe/uncommitted-entry.js';
import { defineEnglishTemplates } from './grammar.js';
import { enVoterCounts } from './voter-counts.js';

/** Why an entry is not committed. */
export const enUncommittedEntry = defineEnglishTemplates<UncommittedEntryPhrase>()({
  uncommitted: '{command} is not committed yet.',
  withheld: '{command} is not committed yet, although a majority of the servers have it.',
  unaware: '{node} does not know yet that {command} is committed.',
  'leader-tells': '{leader} has committed it, and uses AppendEntries to tell {node}.',
  'nobody-tells': 'An earlier leader committed it, and there is no new leader yet.',
  'leader-needed': 'Only a leader can commit an entry, and there is no leader.',
  'other-entry': '{leader} leads term {term}, and its log has a different entry at index {index}.',
  'no-entry': '{leader} leads term {term}, and its log has no entry at index {index}.',
  'in-snapshot': '{leader} leads term {term}, and its snapshot already covers index {index}.',
  'not-a-member': '{leader} has committed it, but sends nothing to {node}, which is not a member.',
  'needs-voters': '{leader} needs a majority of the voters.',
  'needs-both': '{leader} needs a majority of the old voters and a majority of the new.',
  'must-be-on': 'To commit it, a leader needs it on {needed} of {nodes} servers.',
  'own-copy': 'So far the leader, {leader}, counts only its own copy.',
  copies: 'So far the leader, {leader}, counts {copies} copies.',
  'committed-before': 'An earlier leader committed it, but {leader} cannot know that yet.',
  'from-earlier-term':
    'It is from term {entryTerm}, so {leader} can commit it only together with an entry from term {term}.',
  ...enVoterCounts,
});
