import type { MessageLabelPhrase } from '../describe/message-labels.js';
import { defineEnglishTemplates } from './grammar.js';

/** The labels displayed beside a message in flight in the cluster diagram. */
export const enMessageLabels = defineEnglishTemplates<MessageLabelPhrase>()({
  'asks-vote': 'vote for me?',
  vote: 'I vote yes',
  'no-vote': 'I vote no',
  'asks-pre-vote': 'would you elect me?',
  'pre-vote': 'I’d vote yes',
  'no-pre-vote': 'I’d vote no',
  store: 'store entry {last}',
  'store-several': 'store entries {first}–{last}',
  stored: 'I have entry {last}',
  'stored-several': 'I have entries {first}–{last}',
  matches: 'my entry {index} matches',
  'no-match': 'no, our logs differ',
  'old-term': 'your term is over',
  leads: 'I lead term {term}',
  checks: 'does entry {index} match?',
  committed: 'entry {index} is committed',
  heartbeat: 'I still lead',
  received: 'got the heartbeat',
  snapshot: 'take this snapshot',
  'snapshot-received': 'got the snapshot',
  'take-over': 'take over as leader',
  'take-over-received': 'got the handover',
  forwarded: 'a client’s request',
  done: 'request done',
  failed: 'request failed',
  lost: 'gets lost',
  unreadable: 'unreadable reply',
});
