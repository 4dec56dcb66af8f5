import type { ModelAction } from '../../teaching/model-check/model-move.js';
import type { ModelViolation } from '../../teaching/model-check/model-state.js';

/** A number of steps, with its noun. */
const steps = (count: number) => (count === 1 ? '1 step' : `${count} steps`);

const and = (names: readonly string[]) =>
  [names.slice(0, -1).join(', '), names.at(-1)].filter(Boolean).join(' and ');

/** Shown between "No." and the number of steps. */
const violations: Readonly<Record<ModelViolation, string>> = {
  'election-safety': 'One term has two leaders',
  'leader-append-only': 'A leader rewrites its own log',
  'log-matching': 'Two logs differ despite a matching index and term',
  'leader-completeness': 'A new leader lacks a committed entry',
  'state-machine-safety': 'State machines disagree at one index',
  'fresh-reads': 'A read returns old data',
  'exactly-once': 'A request is executed twice',
  panic: 'A server crashes because of its own bug',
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
  restart: (node) => `${node} crashes and restarts.`,
  silence: (node) => `The network is down until ${node}’s timer runs out.`,
  retry: (node) => `The client sends its last write again, to ${node}.`,
  read: (node) => `A client asks ${node} for x.`,
  transfer: (node, { to }) => `${node} starts transferring leadership to ${to}.`,
  compact: (node, { index }) => `${node} takes a snapshot up to index ${index}.`,
  reconfigure: (node, { members: { voters, learners } }) =>
    `${node} starts to change the members to ${and([...voters, ...learners.map((id) => `learner ${id}`)])}.`,
  late: (node) => `The late message reaches ${node}.`,
};

export const enCounterexampleSearch = {
  undo: 'Undo',
  /** Between two sentences. */
  space: ' ',
  was: 'Raft says',
  canUse: 'You can use',
  title: 'Does Raft survive this?',
  find: 'Find out',
  survived: 'So far, it survives.',
  stop: 'Stop',
  what: 'Change a rule and click “Find out”. The page then looks for a run that breaks one of Raft’s safety properties.',
  searching: 'Looking for a run that breaks Raft …',
  shorter: 'Looking for a shorter run …',
  progress: (count: number, nodes: number, runs: string) =>
    `Nothing so far. Tried all runs of up to ${steps(count)} with ${nodes} servers, and ${runs} random ones.`,
  broken: (violation: ModelViolation, count: number) =>
    `No. ${violations[violation]}, after ${steps(count)}.`,
  noneFound: (count: number, nodes: number, runs: string) =>
    `No run of up to ${steps(count)} with ${nodes} servers breaks a safety property, nor do ${runs} longer random runs. That is not a proof.`,
  stopped: 'Stopped. Nothing found so far, but that is not a proof.',
  actions,
  reachable: (nodes: readonly string[]) =>
    nodes.length === 0 ? 'It is cut off from the others.' : `${and(nodes)} can hear it.`,
  fails: (trips: number) =>
    `The network fails after ${trips === 1 ? '1 round trip' : `${trips} round trips`}.`,
  delayed: 'One message is held up.',
  doubled: 'One message is duplicated, and the copy is held up.',
  wins: (node: string, term: number) => `${node} wins term ${term}.`,
  commits: (node: string, index: number) => `${node} commits entry ${index}.`,
  decides: 'Your edit changes the outcome here.',
  questions: 'Six questions like this',
  ask: 'Ask your class',
  askNote:
    'This link shows your change, but not the answer. Ask your students to find a run that breaks Raft, or to explain why none exists.',
  link: 'Link with this question',
  copy: 'Copy',
  copied: 'Copied',
  whatIsStep: 'What is a step?',
  step: 'A step starts with an event on one server. Some of the servers then exchange messages until none are in flight. Messages to the other servers are lost. For some edits, the search also delays a message, duplicates one or cuts a step short. It tries these faults only in the shorter runs and the random ones. All clocks run at the same speed.',
  cost: 'In 10 s with faults',
  costs: {
    committed: 'Entries committed',
    leaderless: 'Time without a leader',
    elections: 'Elections',
  },
  figure2: 'Original',
  edited: 'Edited',
  nothing: 'In ordinary use, your version commits nothing.',
  alike: 'In ordinary use, your version performs about as well as the original.',
  worse: 'In ordinary use, your version performs worse than the original.',
};

export type CounterexampleSearchWords = typeof enCounterexampleSearch;
