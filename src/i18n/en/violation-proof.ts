import type { ProofGap } from '../../teaching/explain/violations/proof-gap.js';
import type { EvidenceStep } from '../../teaching/explain/violations/evidence-steps.js';
import type { SafetyProperty } from '../../core/safety/check-safety.js';
import {
  safetyArgumentPhrases,
  evidenceStepHasFact,
  proofStepPhrases,
  type SafetyArgumentPhrase,
  type ProofStepPhrase,
} from '../describe/violation-proof.js';
import { formatPhrases } from '../phrases.js';
import { enHeadlines } from './headlines.js';
import { defineEnglishTemplates } from './grammar.js';
import { enDiskLosses } from './disk-losses.js';
import { enBugNames } from './bug-names.js';

/** A heading with its text. */
export interface SafetyArgumentText {
  readonly title: string;
  readonly text: string;
}

export interface ViolationProofWords {
  readonly title: string;
  readonly evidence: string;
  readonly goThere: string;
  readonly wrongStep: string;
  readonly step: (step: EvidenceStep) => string;
  readonly bug: (name: string) => string;
  readonly memoryOnly: string;
  readonly noBug: string;
  readonly noBugWithLeases: string;
  readonly noBugWithForcedTimer: string;
  readonly noBugWithImpossibleDisks: string;
  readonly edited: string;
  readonly rerunFixed: string;
  readonly goTo: (ms: string) => string;
  readonly goToCause: string;
  readonly goToViolation: string;
  /**
   * Explains why correct Raft keeps the property, and why that argument failed here. `nodes` is null if the members can
   * change.
   */
  readonly why: (
    property: SafetyProperty,
    gap: ProofGap,
    nodes: number | null,
  ) => SafetyArgumentText;
  readonly rerun: {
    readonly title: string;
    readonly holds: (ms: string) => string;
    readonly instead: (ms: string) => string;
    readonly not: (ms: string) => string;
    readonly watch: string;
    readonly compare: string;
    readonly branch: (name: string) => string;
    readonly onDisk: string;
    readonly unedited: string;
  };
}

/** The steps that led to the violation. */
const stepTexts = defineEnglishTemplates<ProofStepPhrase>()({
  'gets-bug': '{node} gets a bug: {mistake}.',
  'all-get-bug': 'Every server gets a bug: {mistake}.',
  votes: '{node} votes for {candidate} in term {term}.',
  'votes-again': '{node} votes again in term {term}, now for {candidate}.',
  wins: '{node} has {votes} of {nodes} votes and leads term {term}.',
  'counts-too-many':
    '{node} counts {votes} votes from {voters} {voters|voter|voters} and leads term {term}.',
  'you-forced-timeout':
    'You force {node}’s election timer to expire, while {leader}’s lease relies on it.',
  'forced-timeout':
    '{node}’s election timer is forced to expire, while {leader}’s lease relies on it.',
  'shortened-timeout':
    '{node}’s election timer is set to expire early, while {leader}’s lease relies on it.',
  crashes: '{node} crashes.',
  restarts:
    '{node} restarts in term {term} with votedFor = {votedFor} and {entries} {entries|entry|entries}.',
  'restarts-with-snapshot':
    '{node} restarts in term {term} with votedFor = {votedFor} and a snapshot up to index {snapshot}.',
  compacts: '{node} takes a snapshot up to index {index}.',
  answers: '{node} answers {command} with {result}.',
  'answers-nothing': '{node} answers {command} with no value.',
  stores: '{node} stores {named} at index {index}.',
  replaces: '{node} replaces {old} with {named} at index {index}.',
  keeps: '{node} keeps {named} at index {index}, although the entry before it has changed.',
  deletes: '{node} deletes {named} at index {index}.',
  commits: '{node} commits {named}, which {copies} of {nodes} servers have.',
  applies: '{node} applies {named} at index {index}.',
  'applies-nothing': '{node} applies index {index}, although it has no entry there.',
  ...enDiskLosses,
  ...enBugNames,
});

const TITLES: Readonly<Record<SafetyProperty, string>> = {
  'election-safety': 'Why correct Raft never has two leaders in one term',
  'leader-completeness': 'Why a leader always has every committed entry',
  'log-matching': 'Why logs match up to a shared entry',
  'state-machine-safety': 'Why no two servers apply different entries at one index',
  'fresh-reads': 'Why a read is never stale',
  'exactly-once': 'Why a retry is not executed again',
  'leader-append-only': 'Why a leader only appends',
};

/** Why the property holds in Raft, and what went wrong here. */
const argumentTexts = defineEnglishTemplates<SafetyArgumentPhrase>()({
  'majorities-share': 'Any two majorities of {size} servers share a server.',
  'voted-twice': 'Here both majorities include {nodes}, so {nodes} must have voted twice.',
  'counted-late':
    'Here both majorities include {nodes}, but one of the two votes from {nodes} was left over from an earlier term.',
  'too-few-voters':
    'But {node} had votes from only {voters} of {size} servers, which is not a majority.',
  'voters-have-it':
    'Every committed entry is on a majority of the servers, and it takes a majority to elect a leader. So any such majority includes a server with the entry, and that server never votes for a candidate whose log is behind its own.',
  'too-few-copies':
    'Here {node} committed the entry when only {copies} of {size} servers had it. That is not a majority.',
  'old-term':
    'Here {node} counted copies of an entry from an older term. A candidate that lacks the entry can still win if its log ends in a later term.',
  lost: 'Here {nodes} had the entry, but lost it before the vote.',
  'voted-behind': 'Here {nodes} had the entry, but voted for a candidate without it.',
  'previous-matches':
    'A term has at most one leader, which creates at most one entry per index and never moves it. A follower stores an entry only if the previous one matches the leader’s, so everything before it matches too.',
  'applies-confirmed':
    'A follower applies only entries that an AppendEntries has confirmed. A request confirms the log up to prevLogIndex, plus the entries it carries.',
  'reads-are-confirmed':
    'A leader that has committed an entry from its own term knows of every write committed earlier. If a majority still follows it after a read arrives, no newer leader can have completed a write before that read.',
  'sessions-are-state':
    'Each client’s last sequence number is part of the replicated state, on every server and in every snapshot. So every server recognises a retried request.',
  'majorities-overlap':
    'Raft changes the membership in steps, so any two majorities that could make decisions at the same time share a server.',
  miscounted:
    'Here {node} won an election or committed an entry without the majorities that its configuration requires.',
  'other-voters':
    'Here the set of voters changed in a way that correct Raft forbids. So the majorities that supported {nodes} did not have to overlap.',
  'state-follows':
    'The state must depend only on the entries. So a snapshot holds the whole state as of its last index, sessions included, and a restarted server loads it.',
  'by-lease':
    'Here {node} relied on its lease alone, which is safe only if no new leader is elected before the lease expires.',
  'lease-cut-short':
    'Followers normally wait for longer than a lease lasts before they support a candidate. But the election {count|timer|timers} of {nodes} {count|was|were} forced to expire early.',
  unconfirmed: 'Here {node} answered before a majority had confirmed its leadership.',
  'read-early': 'Here {node} accepted the read before it had committed an entry from its own term.',
  'accepts-from-none':
    'A leader never accepts entries from another server. Its entries can be overwritten only after it steps down, and only by a later leader.',
});

export const enViolationProof: ViolationProofWords = {
  title: 'The violation and its proof',
  evidence: 'Evidence',
  goThere: 'click a line to go there',
  wrongStep: 'wrong step',
  step: (step) =>
    formatPhrases(evidenceStepHasFact(step) ? enHeadlines : stepTexts, proofStepPhrases(step)),
  bug: (name) => `The bug: ${name}`,
  memoryOnly: 'The bug: everything is kept only in memory',
  noBug: 'The code has no bug. Raft guarantees this property only if no server loses its disk.',
  noBugWithLeases:
    'The code has no bug. But leases are safe only with reliable clocks and timers, and Raft is safe only if no disk loses data.',
  noBugWithForcedTimer:
    'Every server followed the rules. But a lease is safe only if no election timer expires early.',
  noBugWithImpossibleDisks:
    'The code has no bug. But the run started from disks that correct Raft cannot produce.',
  edited: 'Your change to Figure 2',
  rerunFixed: 'Fix it and run again',
  goTo: (ms) => `Go to ${ms} ms`,
  goToCause: 'Go to the cause',
  goToViolation: 'Go to the violation',
  why: (property, gap, nodes) => ({
    title: gap.kind === 'other-state' ? 'Why all servers reach the same state' : TITLES[property],
    text: formatPhrases(argumentTexts, safetyArgumentPhrases(property, gap, nodes)),
  }),
  rerun: {
    title: 'Run again with correct Raft',
    holds: (ms) => `All safety properties hold up to ${ms} ms.`,
    instead: (ms) => `At ${ms} ms, this happens instead:`,
    not: (ms) => `At ${ms} ms, this no longer happens:`,
    watch: 'Watch',
    compare: 'Compare',
    branch: (name) => `Without: ${name}`,
    onDisk: 'Figure 2: kept on disk',
    unedited: 'Figure 2 without changes',
  },
};
