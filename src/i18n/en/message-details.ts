import type { RpcRuleCheck } from '../../teaching/explain/rpc-rule-checks.js';
import type { ExpectedReplyOutcome } from '../../teaching/explain/knowledge/rpc-interpreters.js';
import {
  rpcCheckPhrase,
  expectedReplyPhrase,
  type RpcCheckPhrase,
  type ExpectedReplyPhrase,
} from '../describe/rpc-checks-and-replies.js';
import { formatPhrase } from '../phrases.js';
import { defineEnglishTemplates } from './grammar.js';
import { formatMs } from '../format-ms.js';

/** Texts for the checks that a receiver applies to a request. */
const checkTexts = defineEnglishTemplates<RpcCheckPhrase>()({
  'term-current': 'term ≥ currentTerm: {term} ≥ {currentTerm}',
  'term-stale': 'term ≥ currentTerm: {term} < {currentTerm}',
  'may-vote': 'votedFor is null or {candidate}',
  voted: 'votedFor is null or {candidate}: it is {votedFor}',
  'log-up-to-date': 'the candidate’s log (index {index}, term {term}) is at least as up to date',
  'log-compared':
    'the candidate’s log (index {index}, term {term}) is at least as up to date: the voter’s ends at index {ownIndex}, term {ownTerm}',
  'no-previous': 'prevLogIndex 0: no previous entry to compare',
  'has-previous': 'entry at prevLogIndex {index} with term {term}: found',
  'lacks-previous': 'entry at prevLogIndex {index} with term {term}: not found',
  'log-too-short':
    'entry at prevLogIndex {index} with term {term}: its log ends at index {ownLast}',
  'previous-differs':
    'entry at prevLogIndex {index} with term {term}: its own is from term {ownTerm}',
  conflict: 'conflict at {from}, term {ownTerm} ≠ {leaderTerm}: deletes {gone}',
  'no-conflict': 'no conflict, but it deletes {gone}',
  one: '{from}',
  several: '{from} to {to}',
  'appends-new': 'append new entries: {stored} of {entries}',
  'appends-again': 'append new entries, but it appends {stored}, some of which it already has',
  commits: 'leaderCommit > commitIndex: {leaderCommit} > {from}, so commitIndex = {to}',
  'in-snapshot': 'prevLogIndex {prevLogIndex} is covered by its snapshot, which ends at {snapshot}',
  'new-snapshot': 'lastIncludedIndex {lastIncludedIndex} is above its commitIndex',
  'is-leader': 'it is the leader: the request goes to the end of its log',
  'knows-no-leader': 'it is the leader: no, and it knows of no leader',
  follows: 'it is the leader: no, it follows {leader}',
});

/** The sender's expected reaction to a reply. */
const expectedReplyTexts = defineEnglishTemplates<ExpectedReplyPhrase>()({
  'later-term': 'The reply tells {from} that {to} is in term {term}.',
  vote: 'With this reply, {to} votes for {from} in term {term}.',
  'no-vote': 'With this reply, {to} denies {from} its vote in term {term}.',
  support: 'With this reply, {to} says that it would vote for {from} in term {term}.',
  'no-support': 'With this reply, {to} says that it would not vote for {from} in term {term}.',
  accepted: 'The reply accepts {from}’s request.',
  match: 'The reply confirms everything up to index {index}.',
  'no-match': 'The reply rejects the request, which starts after index {index}.',
  done: 'The reply is on its way.',
  nothing: 'As things stand, {from} will get no reply.',
  'not-committed': '{to} replies once it knows that the entry is committed, and has applied it.',
  'not-confirmed': '{to} replies once it is sure that its state is up to date.',
  'not-passed-on': '{to} replies once it has the leader’s answer.',
});

/** The details of a selected request and its reply. */
export const enMessageDetails = {
  sent: (sent: number, arrives: number, done: boolean) =>
    `sent ${formatMs(sent)}, ${done ? 'arrived' : 'arrives'} ${formatMs(arrives)}`,
  sentLost: (sent: number) => `sent ${formatMs(sent)}, lost`,
  inFlight: (arrives: number) => `in flight, arrives ${formatMs(arrives)}`,
  reply: 'Reply',
  inReplyTo: 'In reply to',
  waiting: 'no reply yet',
  processing: 'waiting to learn that the entry is committed',
  failures: {
    'connection-refused': 'Connection refused: the server is down.',
    'connection-reset': 'Connection reset: the server went down before it replied.',
    'timed-out': 'Timed out: no reply came in time.',
    'bad-answer': 'The reply was unreadable.',
  },
  notSent: 'It has not been sent yet.',
  underWay: (to: string) => `It has not reached ${to} yet, so the outcome is unknown.`,
  unanswered: 'Its sender went down or stopped waiting before it got a reply.',
  receiver: (rpc: string) => `${rpc}, receiver`,
  clientRequest: 'Client request',
  check: (check: RpcRuleCheck): string => formatPhrase(checkTexts, rpcCheckPhrase(check)),
  holds: 'holds',
  fails: 'does not hold',
  next: 'Next:',
  after: 'Then:',
  expected: (expectation: ExpectedReplyOutcome, from: string, to: string): string =>
    formatPhrase(expectedReplyTexts, expectedReplyPhrase(expectation, from, to)),
  nothing: (from: string) => `It tells ${from} nothing new.`,
  sentences: (titles: readonly string[]) => titles.join(' '),
  differs: (changes: readonly string[]) =>
    `Same as the previous one, except ${changes.join(', ')}.`,
  deliver: 'Deliver',
  drop: 'Drop',
  delay: 'Delay',
  duplicate: 'Duplicate',
  curl: 'Copy as curl',
  copied: 'Copied.',
  notCopied: 'This page cannot use the clipboard.',
};

export type MessageDetailsWords = typeof enMessageDetails;
