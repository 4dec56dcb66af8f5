import type { Stall } from '../../teaching/model-check/confirm-stall.js';
import type { HandMessage } from '../../teaching/model-check/driver/hand-moves.js';
import type { ModelAction } from '../../teaching/model-check/model-move.js';
import type { GoalSubject } from '../../teaching/model-check/progress-goals.js';
import type { CapabilityName } from '../../core/raft/capabilities.js';
import type { SafetyProperty } from '../../core/safety/check-safety.js';
import { enCapabilityNames } from './capability-names.js';
import { formatList } from './grammar.js';
import { enStallReason } from './stall-reason.js';

const steps = (count: number) => (count === 1 ? '1 step' : `${count} steps`);

const servers = (count: number) => (count === 1 ? '1 server' : `${count} servers`);

/** A description of each violated property, shown between "No." and the number of steps. */
const violations: Readonly<Record<SafetyProperty, string>> = {
  'election-safety': 'One term has two leaders',
  'leader-append-only': 'A leader rewrites its own log',
  'log-matching': 'A log differs from a current or earlier log despite a matching index and term',
  'leader-completeness': 'A new leader lacks a committed entry',
  'state-machine-safety': 'State machines disagree at one index',
  'fresh-reads': 'A read returns old data',
  'exactly-once': 'A request is executed twice',
};

export type SearchActionWords = {
  readonly [What in ModelAction['what']]: (
    node: string,
    action: ModelAction & { readonly what: What },
  ) => string;
};

const actions: SearchActionWords = {
  'time-out': (node) => `${node}’s timer runs out.`,
  request: (node) => `${node} gets a write.`,
  beat: (node) => `${node} sends heartbeats.`,
  'early-beat': (node) => `${node} sends heartbeats before it sends the missing entries again.`,
  'two-requests': (node) => `${node} gets a write, and a second one while the first is in flight.`,
  restart: (node) => `${node} crashes and restarts.`,
  silence: (node) => `The network is down until ${node}’s timer runs out.`,
  retry: (node) => `The client sends its last write again, to ${node}.`,
  read: (node) => `A client asks ${node} for x.`,
  transfer: (node, { to }) => `${node} starts transferring leadership to ${to}.`,
  compact: (node, { index }) => `${node} takes a snapshot up to index ${index}.`,
  reconfigure: (node, { members: { voters, learners } }) =>
    `${node} starts to change the members to ${formatList([...voters, ...learners.map((id) => `learner ${id}`)])}.`,
  late: (node) => `The late message reaches ${node}.`,
};

/** The sentences that only runs by hand need. `message` is a phrase from `byHand.message`. */
const byHand = {
  message: ({ sender, receiver, isReply }: HandMessage, rpc: string | null) =>
    isReply
      ? `${sender}’s reply to ${receiver}’s ${rpc ?? 'forwarded request'}`
      : `${sender}’s ${rpc ?? 'forwarded request'} to ${receiver}`,
  deliver: (message: string) => `${message} arrives now.`,
  duplicate: (message: string) => `${message} is duplicated.`,
  drop: (message: string) => `${message} is lost.`,
  delay: (message: string) => `${message} is held up.`,
  wait: (ms: string) => `The cluster runs by itself for ${ms} ms.`,
  request: (node: string, command: string) => `A client sends ${command} to ${node}.`,
  stream: (ms: number | null): string =>
    ms === null ? 'The client stops writing.' : `A client starts to send a write every ${ms} ms.`,
  beat: (node: string) => `${node}’s heartbeat timer runs out.`,
  send: (from: string, to: string, index: number) =>
    `${from} sends ${to} its entries up to index ${index}.`,
  kill: (node: string) => `${node} crashes.`,
  restart: (node: string) => `${node} restarts.`,
  freeze: (node: string) => `${node} is paused.`,
  thaw: (node: string) => `${node} resumes.`,
  cut: (from: string, to: string) => `The link from ${from} to ${to} is cut.`,
  partition: (nodes: readonly string[]) =>
    `The network is partitioned, with ${formatList(nodes)} on one side.`,
  clock: (node: string, percent: number) => `${node}’s clock starts to run ${percent}% slow.`,
  spread: 'The election timers are reset, and one gets the shortest possible timeout.',
  heal: 'All links work again.',
  transfer: (to: string) => `The leader starts transferring leadership to ${to}.`,
  exchange: (node: string, others: readonly string[]) =>
    `${node} exchanges messages with ${formatList(others)}.`,
  reach: (node: string, others: readonly string[]) =>
    `${node}’s message reaches ${formatList(others)}.`,
  nothingArrives: 'No message arrives yet.',
};

/** The answer for a goal that is not reached, the last step of its run, and the state in which that run ends. */
function missedGoal(goal: GoalSubject): Readonly<Record<'stuck' | 'step' | 'end', string>> {
  switch (goal.kind) {
    case 'no-write':
      return {
        stuck: 'It gets stuck. A client’s write does not succeed.',
        step: 'From here on, a client keeps trying to write.',
        end: 'In the end, none of these attempts has succeeded.',
      };
    case 'no-read':
      return {
        stuck: 'It gets stuck. A client’s read does not succeed.',
        step: 'From here on, a client keeps trying to read with ReadIndex.',
        end: 'In the end, none of these attempts has succeeded.',
      };
    case 'no-apply':
      return {
        stuck: `It gets stuck. A write does not take effect on ${goal.server}.`,
        step: `From here on, ${goal.server} is running and connected.`,
        end: `In the end, ${goal.server}’s state machine still lacks the latest value of z.`,
      };
    case 'no-transfer':
      return {
        stuck: 'It gets stuck. A leadership transfer does not succeed.',
        step: `From here on, an operator keeps asking for a transfer to ${goal.server}.`,
        end: `In the end, ${goal.server} has not taken over.`,
      };
    case 'no-membership-change':
      return {
        stuck: 'It gets stuck. A membership change does not finish.',
        step: 'From here on, an operator keeps asking for a change of members.',
        end: 'In the end, no leader has committed the new members.',
      };
  }
}

export const enCounterexampleSearch = {
  undo: 'Undo',
  /** The separator between two sentences. */
  space: ' ',
  was: 'Raft says',
  canUse: 'You can use',
  title: 'Does Raft survive this?',
  find: 'Find out',
  survived: 'Probably. We found no run that breaks it.',
  stop: 'Stop',
  what: 'Type in any box, and click the “Find out” button that appears beside it. The page then looks for a run that breaks one of Raft’s safety properties, or in which a server or a request gets stuck.',
  searching: 'Looking for a run that breaks Raft …',
  shorter: 'Looking for a shorter run …',
  progress: (count: number, nodes: number, runs: string) =>
    `No violation so far. Tried all runs of up to ${steps(count)} with ${nodes} servers, and ${runs} random ones.`,
  broken: (property: SafetyProperty, count: number, nodes: number) =>
    `No. ${violations[property]}, after ${steps(count)} with ${servers(nodes)}.`,
  crashes: (count: number, nodes: number) =>
    `Your edit crashes a server, after ${steps(count)} with ${servers(nodes)}.`,
  crashNote: 'Up to the crash, this run breaks no safety property. Other runs might.',
  stuck: ({ kind }: Stall): string =>
    `It gets stuck. A majority is up and connected, but ${kind === 'no-leader' ? 'elects no leader' : 'commits nothing'}.`,
  stallNote: ({ majority, crashed, seconds }: Stall) =>
    `In this run, ${majority.length} of ${servers(majority.length + crashed.length)} can communicate, but nothing is committed for ${seconds} seconds. With the original rules, the same actions lead to a commit.`,
  lastStallStep: ({ crashed }: Stall) =>
    `${crashed.length === 0 ? '' : `${formatList(crashed)} ${crashed.length === 1 ? 'crashes and stays' : 'crash and stay'} down. `}From here on, all links work, and a client keeps trying to write.`,
  stallReason: enStallReason,
  missedGoal,
  missedGoalNote: (seconds: number) =>
    `In this run, that lasts for ${seconds} seconds. With the original rules, the same actions succeed.`,
  idleEdit: (line: string, anyOf: readonly CapabilityName[]) =>
    `The line “${line}” matters only with ${anyOf.map((name) => enCapabilityNames[name]).join(' or ')}.`,
  offInSearch: 'That is switched off in this search, so the line was not tested.',
  offInRun: 'That is switched off in your run, but the search switches it on.',
  /** The text for a stall that needs the faults of the measured runs. */
  withFaults: {
    stuck: 'It gets stuck. With ordinary faults, the cluster commits nothing.',
    note: (seconds: number) =>
      `In this run, nothing is committed for ${seconds} seconds. With the original rules, the same actions lead to a commit.`,
    step: 'A client keeps trying to write, and the network loses some messages. One server crashes and restarts, and another is later cut off for a while.',
  },
  noneFound: (count: number, nodes: readonly number[], runs: string) =>
    `The search found no violation of a safety property with ${formatList(nodes.toSorted((a, b) => a - b).map(String))} servers. It tried all runs of up to ${steps(count)} with ${servers(nodes[0] ?? 0)}, and ${runs} random runs. That is not a proof.`,
  stopped: 'Stopped. No violation found so far, but that is not a proof.',
  actions,
  byHand,
  reachable: (nodes: readonly string[]) =>
    nodes.length === 0 ? 'It is cut off from the others.' : `${formatList(nodes)} can hear it.`,
  fails: (trips: number) =>
    `The network fails after ${trips === 1 ? '1 round trip' : `${trips} round trips`}.`,
  delayed: 'One message is held up.',
  doubled: 'One message is duplicated, and the copy is held up.',
  wins: (node: string, term: number) => `${node} wins term ${term}.`,
  commits: (node: string, index: number) => `${node} commits entry ${index}.`,
  decides: 'Your edit changes the outcome here.',
  ask: 'Ask your class',
  askNote:
    'This link shows your change, but not the answer. Ask your students to find a run that breaks Raft, or to explain why none exists.',
  link: 'Link with this question',
  copy: 'Copy',
  copied: 'Copied',
  whatIsStep: 'What is a step?',
  step: 'A step starts with an event on one server. Some of the servers then exchange messages until none are in flight. Messages to the other servers are lost. Random runs also delay or duplicate messages, cut a step short, or let steps overlap. Some of them deliver each message by hand, and their steps say which messages arrive. With lease reads, a leader’s clock may run slow.',
  cost: 'In 10 s with faults',
  costs: {
    committed: 'Entries committed',
    leaderless: 'Time without a leader',
    elections: 'Elections',
  },
  figure2: 'Original',
  edited: 'Edited',
  alike: 'In ordinary use, your version performs about as well as the original.',
  worse: 'In ordinary use, your version performs worse than the original.',
};

export type CounterexampleSearchWords = typeof enCounterexampleSearch;
