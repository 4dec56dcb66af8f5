import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import { type Phrase, type PhrasesReturnedBy, phrase } from '../phrases.js';
import { bugAndRealNodeTitles } from './bugs-and-real-nodes.js';
import { clientTitles } from './clients.js';
import { electionTitles } from './elections.js';
import { leadershipTitles } from './leadership.js';
import { membershipTitles } from './members.js';
import { networkTitles } from './network.js';
import { nodeProcessTitles } from './node-processes.js';
import { withShortCommand } from './phrase-parts.js';
import { replicationTitles } from './replication.js';
import { runSettingTitles } from './run-settings.js';
import { snapshotTitles } from './snapshots.js';

/** For each kind of fact, a function that returns its title. A missing kind fails the type check. */
const titlesByKind = {
  ...electionTitles,
  ...replicationTitles,
  ...nodeProcessTitles,
  ...networkTitles,
  ...clientTitles,
  ...runSettingTitles,
  ...leadershipTitles,
  ...snapshotTitles,
  ...membershipTitles,
  ...bugAndRealNodeTitles,
} satisfies { readonly [Kind in Fact['kind']]: (fact: Extract<Fact, { kind: Kind }>) => Phrase };

export type FactTitle = PhrasesReturnedBy<typeof titlesByKind>;

/** Returns a fact's title with the compared values and the paper's field names, for Why?, Inspect and Story. */
export const factTitle = (fact: Fact): FactTitle =>
  (titlesByKind[fact.kind] as (fact: Fact) => FactTitle)(fact);

/** Returns a fact's title for the headline. It says only who did what, because the reason gives the values. */
export function briefFactTitle(fact: Fact) {
  // With a bug, the full title says what the server has wrongly compared.
  if ('despite' in fact && fact.despite !== undefined) return factTitle(fact);
  switch (fact.kind) {
    case 'vote-refused':
      return phrase(fact.reason === 'has-leader' ? 'ignores-candidate' : 'denies-vote', fact);
    case 'pre-vote-refused':
      return phrase('denies-pre-vote', fact);
    case 'stepped-down':
      return phrase('leader-steps-down', fact);
    case 'append-refused':
    case 'snapshot-refused':
      return phrase('rejects-message', fact);
    case 'next-index-lowered':
      return phrase('goes-back', fact);
    case 'committed':
      return phrase(fact.to === fact.from + 1 ? 'commits-entry' : 'commits-up-to', fact);
    case 'read-taken':
      return phrase('takes-read', withShortCommand(fact));
    case 'read-confirmed':
      return phrase('answers-read', withShortCommand(fact));
    case 'append-accepted':
      return fact.entries > 0 && fact.stored === 0 ? phrase('keeps-log', fact) : factTitle(fact);
    case 'append-acknowledged':
    case 'snapshot-acknowledged':
      return fact.matchIndex === fact.before ? phrase('hears-nothing-new', fact) : factTitle(fact);
    case 'client-answered':
      return briefAnswerTitle(fact);
    default:
      return factTitle(fact);
  }
}

function briefAnswerTitle(fact: FactOfKind<'client-answered'>) {
  const { answer } = fact;
  if ('failure' in answer) return factTitle(fact);
  if ('index' in answer)
    return answer.result === null
      ? phrase('replies-no-value', fact)
      : phrase('replies-value', { ...fact, result: answer.result });
  if (answer.error === 'outcome-unknown') return phrase('replies-unknown', fact);
  return answer.error === 'overwritten' || answer.error === 'unreachable'
    ? phrase(`replies-${answer.error}`, fact)
    : phrase('rejects-request', fact);
}
