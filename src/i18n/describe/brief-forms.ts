import type { Fact } from '../../core/simulation/facts.js';
import { clientPhrases } from './clients.js';
import { phrase, type Phrase } from '../phrases.js';
import { hasKeyIn, type HeadlineKey } from '../headline-keys.js';

/**
 * Maps the key of a full sentence to the keys that replace it in the headline. Full sentences give the compared values
 * and the paper's field names, for Why?, Inspect and Story. The replacements say who did what, the reason in this case,
 * and then Raft's rule.
 */
const BRIEF_FORMS = {
  // Elections
  'vote-was-free': ['vote-was-free', 'vote-rule'],
  'vote-term-over': ['denies-vote'],
  'voted-for-itself': ['denies-vote', 'own-vote-taken'],
  'voted-for-another': ['denies-vote', 'vote-taken'],
  'log-behind': ['denies-vote'],
  'is-in-term': ['is-in-term', 'old-term-rule'],
  'says-its-term': ['message-of-old-term', 'old-term-rule'],
  'later-log': ['last-term-rule'],
  'longer-log': ['log-length-rule'],
  'counts-vote': ['counts-vote', 'count-rule'],
  'hears-refusal': ['hears-refusal', 'count-rule'],
  'counts-support': ['counts-support', 'support-rule'],
  'hears-no-support': ['hears-no-support', 'support-rule'],
  'would-vote-because': ['pre-vote-rule'],
  'would-not-vote-term': ['denies-pre-vote', 'pre-vote-term-rule'],
  'would-not-vote-leads': ['denies-pre-vote'],
  'would-not-vote-hears': ['denies-pre-vote', 'because-heard'],
  'would-not-vote-log': ['denies-pre-vote'],
  'ignores-as-leader': ['ignores-candidate'],
  'ignores-for-leader': ['ignores-candidate', 'because-heard'],
  'is-majority': [],
  'steps-down-alone': ['leader-steps-down', 'contact-confirmed'],
  'steps-down-removed': ['leader-steps-down'],
  'higher-term-wins': ['new-term-rule'],
  'led-until-committed': ['removed-leader-rule'],

  // Logs
  'sends-heartbeats': ['sends-heartbeats', 'heartbeat-rule'],
  'append-term-over': ['rejects-message'],
  'no-entry-there': ['rejects-message', 'lacks-previous'],
  'other-term-there': ['rejects-message', 'previous-differs'],
  'snapshot-term-over': ['rejects-message'],
  'log-empty-so-earlier': ['mismatch-rule'],
  'last-index-so-earlier': ['mismatch-rule'],
  'so-earlier': ['mismatch-rule'],
  'entry-before-matches': ['logs-agree'],
  'snapshot-matches': ['logs-agree'],
  'nothing-to-compare': ['first-entry-rule'],
  'has-already': ['keeps-log'],
  'leader-log-wins': ['overwrite-rule'],
  'next-index-lowered': ['goes-back'],
  'refused-from': ['follower-rejected', 'retry-rule'],
  'gets-from': [],
  'hears-from': ['hears-nothing-new'],
  'match-is-set': ['confirmation-rule'],
  commits: ['commits-entry'],
  'commits-alone': ['commits-entry'],
  'commits-all': ['commits-up-to'],
  'commits-among': ['commits-up-to'],
  'majority-of-own-term': ['commit-rule'],
  applied: [],
  'commits-earlier': ['earlier-entries-rule'],
  'both-majorities': ['joint-rule'],
  'from-earlier-term': ['own-term-rule'],
  'leader-commit': [],
  'applies-up-to': ['apply-rule'],
  'applies-only-up-to': [],

  // Snapshots
  'snapshot-holds': ['snapshot-rule'],
  'compacts-alone': [],
  'entry-is-gone': ['send-snapshot-rule'],
  'snapshot-is-old': ['old-snapshot-rule'],

  // Clients
  'notes-read-index': ['takes-read'],
  'can-read': ['answers-read'],
  'confirms-first': ['read-rule'],
  'nothing-newer': ['read-rule'],
  'knows-no-commit': ['first-read-rule'],
  'executed-before': ['session-rule'],
  'has-other-number': ['session-rule'],
  'answers-value': ['replies-value'],
  'answers-no-value': ['replies-no-value'],
  'answers-no-leader': ['rejects-request', 'leader-rule'],
  'answers-not-leader': ['rejects-request', 'leader-rule'],
  'answers-transferring': ['rejects-request', 'handover-rule'],
  'answers-old-sequence': ['rejects-request'],
  'answers-overwritten': ['replies-overwritten'],
  'answers-unreachable': ['replies-unreachable'],
  'answers-unknown': ['replies-unknown'],
} as const satisfies Partial<Record<HeadlineKey, readonly HeadlineKey[]>>;

type Forms = typeof BRIEF_FORMS;

/** A replacement has the values of the phrase that it replaces. */
type Replacement<Full extends Phrase, Key extends keyof Forms> = ReturnType<
  typeof phrase<Forms[Key][number], Extract<Full, { text: Key }>['values']>
>;

export type BriefFormOf<Full extends Phrase> =
  | { [Key in keyof Forms]: Replacement<Full, Key> }[keyof Forms]
  | Phrase<'replies-to-several', { readonly node: string; readonly count: number }>;

/** Replaces the full phrases about a fact with their brief forms for the headline. */
export function briefPhrases(fact: Fact, phrases: readonly Phrase[]): readonly Phrase[] {
  // Keep the full phrases if a bug caused the fact. The brief form would state a rule that the server did not follow,
  // and the verdict label beside the server's log gives no reason.
  if ('despite' in fact && fact.despite !== undefined) return phrases;
  const forms: Partial<Record<string, readonly string[]>> = BRIEF_FORMS;
  const brief = phrases.flatMap(({ text, values }) =>
    (forms[text] ?? [text]).map((key) => phrase(key, values)),
  );
  return [...brief.filter((item) => !isGeneralRule(item)), ...brief.filter(isGeneralRule)];
}

/** The keys of the sentences that state a rule of Raft, and say nothing about the case at hand. */
export const GENERAL_RULE_KEYS = [
  'vote-rule',
  'count-rule',
  'support-rule',
  'pre-vote-rule',
  'pre-vote-term-rule',
  'last-term-rule',
  'log-length-rule',
  'old-term-rule',
  'new-term-rule',
  'removed-leader-rule',
  'heartbeat-rule',
  'first-entry-rule',
  'mismatch-rule',
  'retry-rule',
  'overwrite-rule',
  'confirmation-rule',
  'commit-rule',
  'earlier-entries-rule',
  'joint-rule',
  'own-term-rule',
  'apply-rule',
  'snapshot-rule',
  'send-snapshot-rule',
  'old-snapshot-rule',
  'read-rule',
  'first-read-rule',
  'session-rule',
  'leader-rule',
  'handover-rule',
  'voters-rule',
  'followers-store-rule',
  'followers-learn-rule',
  'follow-rule',
] as const;

const isGeneralRule = hasKeyIn(GENERAL_RULE_KEYS);

/** Describes an event's replies to clients. Several successful replies are combined into one sentence. */
export function clientReplyPhrases(facts: readonly Fact[]): readonly Phrase[] {
  const endings = facts.filter((fact) => fact.kind === 'client-answered');
  const [first, ...others] = endings.filter(({ answer }) => 'index' in answer);
  const describe = (fact: (typeof endings)[number]) =>
    briefPhrases(fact, clientPhrases[fact.kind](fact)).slice(0, 1);
  if (first === undefined || others.length === 0) return endings.flatMap(describe);
  return [
    phrase('replies-to-several', { node: first.node, count: others.length + 1 }),
    ...endings.filter(({ answer }) => !('index' in answer)).flatMap(describe),
  ];
}
