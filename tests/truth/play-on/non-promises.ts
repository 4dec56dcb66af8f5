import type { HeadlinePhrase } from '../../../src/i18n/format-headlines.js';

/** Sentences with a promising word that are not played on, by the reason. */
export const NON_PROMISES: Readonly<Record<string, readonly HeadlinePhrase['text'][]>> = {
  'asks a question, or says that something is unknown': [
    'who-is-elected',
    'who-leads',
    'do-entries-survive',
    'client-cannot-know',
    'finds-entries',
  ],
  'states a general rule, and names no entry': [
    'removed-leader-rule',
    'old-snapshot-rule',
    'first-read-rule',
    'no-op-commits',
    'rule-leader-completeness',
    'change-no-voters',
    'change-fixed-voters',
    'change-under-way',
  ],
  'reports what one server has done or holds, which its claim checks': [
    'marks-committed',
    'clause-counts-votes',
    'withholds-among',
    'was-overwritten',
    'finds-snapshot',
    'starts-with',
    'no-longer-needs-vote',
    'no-longer-asks',
    'hears-vote-again',
    'yes-in-both',
    'two-majorities',
    'learners-stepped-down',
  ],
  'reports a fault of the network or a disk': [
    'is-lost',
    'lost-between-groups',
    'may-lose',
    'message-lost',
  ],
  'has a brief form, which the headline shows instead': [
    'applied',
    'commits-earlier',
    'knows-no-commit',
    'led-until-committed',
  ],
  'describes a bug or its harm': [
    'was-sending',
    'snapshot-old-wrong',
    'too-few-copies-wrong',
    'commits-beyond-wrong',
    'to-commit',
    'to-commit-nothing',
    'to-set-commit',
    'leads-without',
    'commits-old-terms',
  ],
};
