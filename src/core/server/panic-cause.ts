/*
 * Explains a panic, which is a crash caused by an error in a server's own step. The step is pure, so it can be repeated
 * to see where it fails. Steps that succeed pay nothing for this.
 */
import type { RaftFact } from '../raft/facts.js';
import type { StepClockAndTimeouts } from '../raft/messages.js';
import { MissingEntryError } from '../raft/missing-entry-error.js';
import type { NodeId, RaftNode } from '../raft/node.js';
import { rulesInStep, type Rules, type StepInProgress } from '../raft/rules.js';
import { step } from '../raft/step.js';
import type { ServerInput } from './raft-server.js';
import { chooseReadMode } from './read-modes.js';
import { EmptyCommandError } from './state-machine-state.js';

/** What a server was doing when it read its log. */
type Activity =
  | { readonly during: 'consistency-check'; readonly leader: NodeId; readonly prevLogIndex: number }
  | { readonly during: 'conflict-check' | 'commit-check' | 'other' }
  | { readonly during: 'send'; readonly follower: NodeId; readonly nextIndex: number }
  | {
      readonly during: 'apply';
      readonly commitIndex: number;
      /** The facts of the unfinished step in which the server departed from Raft. */
      readonly departures: readonly RaftFact[];
    };

export type MissingLogEntry = Activity & {
  readonly index: number;
  readonly lastLogIndex: number;
  /** The last index in the server's snapshot, or 0. */
  readonly snapshot: number;
  /** True if the unfinished step had moved the end of the log. The crash discards that change. */
  readonly isUnsaved: boolean;
};

export type PanicCause =
  | MissingLogEntry
  | { readonly during: 'read-request'; readonly index: number }
  | { readonly during: 'apply-no-op'; readonly index: number };

/** Returns the cause of the error that a step threw, or null if no edited rule can throw such an error. */
export function findPanicCause(
  error: unknown,
  node: RaftNode,
  input: ServerInput,
  time: StepClockAndTimeouts,
  rules: Rules,
): PanicCause | null {
  if (error instanceof EmptyCommandError) return { during: 'apply-no-op', index: error.index };
  if (!(error instanceof MissingEntryError)) return null;
  const { index, source } = error;
  if (source === 'request') return { during: 'read-request', index };
  return {
    ...(repeatStep(node, input, time, rules) ?? findSend(node, index) ?? { during: 'other' }),
    index,
    lastLogIndex: source.length,
    snapshot: source.start,
    isUnsaved: source.length !== node.log.length,
  };
}

/** Repeats the node's step to find the rule that fails. If the step succeeds, the failure was in applying entries. */
function repeatStep(
  node: RaftNode,
  input: ServerInput,
  time: StepClockAndTimeouts,
  rules: Rules,
): Activity | null {
  if (input.kind === 'compact') return null;
  if (input.kind === 'command' && chooseReadMode(input.command, input.read, rules) !== 'log')
    return null;

  let unfinished: Activity | null = null;
  const watch =
    <Values extends unknown[], Result>(rule: (...values: Values) => Result, activity: Activity) =>
    (...values: Values): Result => {
      unfinished = activity;
      const result = rule(...values);
      unfinished = null;
      return result;
    };
  function inStep(progress: StepInProgress): Rules {
    const own = rulesInStep(rules, progress);
    const watched = { ...own };
    watched.store = watch(own.store.bind(own), { during: 'conflict-check' });
    watched.leaderCommit = watch(own.leaderCommit.bind(own), { during: 'commit-check' });
    if (input.kind === 'request' && input.path === '/append_entries') {
      const { leaderId: leader, prevLogIndex } = input.body;
      const check = { during: 'consistency-check', leader, prevLogIndex } as const;
      watched.logMatches = watch(own.logMatches.bind(own), check);
    }
    return watched;
  }

  try {
    const result = step(node, input, time, { ...rules, inStep });
    const departures = result.facts.filter((fact) => 'despite' in fact && fact.despite);
    return { during: 'apply', commitIndex: result.node.commitIndex, departures };
  } catch {
    return unfinished;
  }
}

/** Finds the follower whose next AppendEntries needs the term of the entry at `index`. */
function findSend({ leadership }: RaftNode, index: number): Activity | null {
  const found = Object.entries(leadership?.nextIndex ?? {}).find(([, next]) => next === index + 1);
  return found ? { during: 'send', follower: found[0], nextIndex: found[1] } : null;
}
