/*
 * Turns edited lines of Figure 2 into `Rules`. Each line is an expression, which is parsed, type-checked and compiled
 * into closures. It is never run as JavaScript. A builder for each rule combines one or more lines into the function
 * that the node calls, and clamps indexes, terms and times to usable integers. Only the rules that use an edited line
 * are rebuilt. A builder passes a line's own variables by name. The line reads those of its handler from the step.
 */
import { MissingEntryError } from '../raft/missing-entry-error.js';
import type { Entry } from '../raft/node.js';
import { FIGURE_2_RULES, rulesInStep, type Rules, type StepInProgress } from '../raft/rules.js';
import { MAX_TERM } from '../raft/term-and-role-changes.js';
import { compileExpression } from './compile-expression.js';
import {
  EDITABLE_LINES,
  lineVariablesOf,
  type LineEdits,
  type EditableLineName,
} from './editable-lines.js';
import type { LineCall } from './handler-variables.js';
import {
  clampToInteger,
  fromLine,
  type CompiledLineLookup,
  type RuleBuilders,
} from './rule-builders.js';
import { termLookupOf } from './term-lookup.js';
import { usesVariable } from './uses-variable.js';
import { parseExpression } from './parse-expression.js';
import { CAPABILITY_RULE_BUILDERS } from './compile-capability-rules.js';

/** Shortest and longest timer in ms. A timer of 0 ms would stop time. */
const TIMER_RANGE_MS = [10, 60_000] as const;

const RULE_BUILDERS: RuleBuilders = {
  majority: fromLine('majority', (n) => ({ n })),

  electionTerm(getLine) {
    const next = getLine('election-term');
    return (currentTerm) => clampToInteger(next({ currentTerm }), 0, MAX_TERM);
  },

  isStale: fromLine('stale', (term, currentTerm) => ({ term, currentTerm })),
  isNewer: fromLine('newer-request', (term, currentTerm) => ({ term, currentTerm })),

  replyHasNewerTerm(getLine) {
    const [reply, preVote] = [getLine('newer-reply'), getLine('newer-pre-vote')];
    return (term, currentTerm, path) =>
      path === '/pre_vote' ? preVote() : reply({ term, currentTerm });
  },

  mayVoteFor: (getLine) => getLine('vote'),
  isUpToDate: (getLine) => getLine('up-to-date'),

  isCurrentReply(getLine) {
    const [vote, append] = [getLine('vote-reply'), getLine('append-reply')];
    return (_requestTerm, _currentTerm, path) => (path === '/request_vote' ? vote() : append());
  },

  countVote(getLine) {
    const counts = getLine('count-vote');
    return (granted, voter) => (counts() ? [...granted, voter] : granted);
  },

  voteAfterYielding: fromLine('vote-after-yielding', (votedFor) => ({ votedFor })),
  voteRestartsTimer: fromLine('vote-resets-timer', (voteGranted) => ({ voteGranted })),
  appendRestartsTimer: (getLine) => getLine('append-resets-timer'),
  isChecked: (getLine) => getLine('checked'),

  logMatches: fromLine('log-matches', (log, prevLogIndex, prevLogTerm) => ({
    prevLogIndex,
    prevLogTerm,
    log: termLookupOf(log),
    lastLogIndex: log.length,
  })),

  store(getLine) {
    const conflicts = getLine('conflict');
    const deleteTo = getLine('delete-to');
    const appends = getLine('append');
    return (log, prevLogIndex, entries) => {
      const lastNewIndex = prevLogIndex + entries.length;
      const newEntry = (index: number) => entries[index - prevLogIndex - 1] as Entry;
      const newTerm = (index: number) => {
        try {
          return newEntry(index).term;
        } catch (failure) {
          throw new MissingEntryError(failure, index, 'request');
        }
      };
      let stored = log;
      const valuesAt = (i: number) => ({
        i,
        lastNewIndex,
        new: newTerm,
        log: termLookupOf(stored),
        lastLogIndex: stored.length,
      });
      for (let i = prevLogIndex + 1; i <= stored.length; i++) {
        if (!conflicts(valuesAt(i))) continue;
        const to = clampToInteger(deleteTo(valuesAt(i)));
        if (to >= stored.length) stored = stored.truncate(i - 1);
        // A log cannot have a hole. The new entries fill the deleted range, and later entries move up to close the rest.
        else if (to >= i)
          stored = stored.splice(i, to, entries.slice(i - prevLogIndex - 1, to - prevLogIndex));
      }
      for (let i = prevLogIndex + 1; i <= lastNewIndex; i++) {
        if (appends(valuesAt(i))) stored = stored.append(newEntry(i));
      }
      return stored;
    };
  },

  followerCommit(getLine) {
    const commit = getLine('follower-commit');
    return (_commitIndex, _request, log) => clampToInteger(commit(), log.start);
  },

  matchAfter(getLine) {
    const match = getLine('match-index');
    return () => clampToInteger(match());
  },

  isSuccess: (getLine) => getLine('success'),

  hintsLogLength(getLine, base) {
    const hintsLength = getLine('tells-length');
    return () => base.hintsLogLength() || hintsLength();
  },

  nextIndexAfterRejection(getLine, base) {
    const [next, hinted] = [getLine('next-index'), getLine('after-hint')];
    return (request, reply, log) => {
      const { prevLogIndex } = request;
      const { lastLogIndex, conflictTerm } = reply;
      const nextIndex = prevLogIndex + 1;
      if (lastLogIndex === undefined && conflictTerm === undefined)
        return clampToInteger(next({ nextIndex }), 1);
      const hint =
        lastLogIndex === undefined
          ? base.nextIndexAfterRejection(request, reply, log)
          : lastLogIndex + 1;
      return clampToInteger(hinted({ nextIndex, hint }), 1, log.length + 1);
    };
  },

  leaderCommit(getLine) {
    const commits = getLine('commit');
    return (oldCommitIndex, matchIndex, majority, entries, currentTerm) => {
      const [log, n] = [termLookupOf(entries), matchIndex.length];
      // Start at most one index past the log, because an edited matchIndex can be too large to count down from.
      const highest = Math.min(Math.max(...matchIndex), entries.length + 1);
      let commitIndex = oldCommitIndex;
      let N = highest;
      while (N > commitIndex) {
        // commitIndex is an input of the line, so try the higher indexes again after each commit.
        if (commits({ matchIndex, N, majority, log, currentTerm, commitIndex, n }))
          [commitIndex, N] = [N, highest];
        else N--;
      }
      return commitIndex;
    };
  },

  electionTimeout(getLine) {
    const timeout = getLine('election-timeout');
    return (random, heartbeatInterval) =>
      clampToInteger(timeout({ random, heartbeatInterval }), ...TIMER_RANGE_MS);
  },

  heartbeatInterval(getLine) {
    const interval = getLine('heartbeat-interval');
    return (heartbeatInterval, electionTimeout) =>
      clampToInteger(interval({ heartbeatInterval, electionTimeout }), ...TIMER_RANGE_MS);
  },

  leaderTimer(getLine) {
    const isNew = getLine('leader-timer');
    return (fresh, electionTimer) => (isNew() ? fresh : (electionTimer ?? fresh));
  },

  heartbeatEntries(getLine) {
    const count = getLine('heartbeat-entries');
    return (missing) => missing.slice(0, clampToInteger(count({ missing: missing.length }), 0));
  },

  logAfterStepDown(getLine) {
    const last = getLine('log-after-leading');
    return (log, commitIndex) =>
      log.truncate(clampToInteger(last({ lastLogIndex: log.length, commitIndex })));
  },

  matchIndexAfterStepDown(getLine, _, edits) {
    // Asking for the line makes this rule depend on it.
    getLine('first-match');
    const text = edits['first-match'] ?? '';
    if (usesVariable(text, 'ledBefore')) return (matchIndex) => matchIndex;
    const isNeeded = usesVariable(text, 'oldMatchIndex');
    return (matchIndex) =>
      isNeeded && Object.values(matchIndex).some((match) => match !== 0) ? matchIndex : null;
  },

  firstMatchIndex(getLine, base) {
    const first = getLine('first-match');
    return (node, follower) => {
      const { log, commitIndex, rememberedMatch } = node;
      const oldMatchIndex = base.firstMatchIndex(node, follower);
      const ledBefore = rememberedMatch?.[follower] === undefined ? 0 : 1;
      const [lastLogIndex, nextIndex] = [log.length, log.length + 1];
      const own = { oldMatchIndex, lastLogIndex, commitIndex, nextIndex, ledBefore };
      return clampToInteger(first(own), 0);
    };
  },

  stateAfterCrash(getLine) {
    const [term, vote, last] = [getLine('disk-term'), getLine('disk-vote'), getLine('disk-log')];
    return (node) => {
      const { currentTerm, votedFor, log, commitIndex } = node;
      const values = { currentTerm, votedFor, lastLogIndex: log.length, commitIndex };
      return {
        ...FIGURE_2_RULES.stateAfterCrash(node),
        currentTerm: clampToInteger(term(values), 0, MAX_TERM),
        votedFor: vote(values),
        log: log.truncate(clampToInteger(last(values))),
      };
    };
  },

  ...CAPABILITY_RULE_BUILDERS,
};

/** Compiles the rules that have at least one edited line. Throws an `ExpressionException` if a line is invalid. */
export function compileEditedRules(
  edits: LineEdits,
  base: Rules = FIGURE_2_RULES,
  clusterSize = 0,
): Partial<Rules> {
  const builders = Object.entries(RULE_BUILDERS).filter(([, build]) =>
    linesUsedBy(build, base).some((name) => Object.hasOwn(edits, name)),
  );
  const names = builders.flatMap(([, build]) => linesUsedBy(build, base));
  const lines = new Map(names.map((name) => [name, compileLine(name, edits[name])]));

  function buildRules(unedited: Rules, step?: StepInProgress): Partial<Rules> {
    const getLine = ((name: EditableLineName) => {
      const { evaluate } = lines.get(name)!;
      return (own: LineCall['own']) => evaluate({ own, step, clusterSize });
    }) as CompiledLineLookup;
    return Object.fromEntries(
      builders.map(([rule, build]) => [rule, build(getLine, unedited, edits)]),
    );
  }

  // Building the rules for each step makes a search about a tenth slower, so do it only where it is needed.
  const needsStep = base.inStep || [...lines.values()].some((line) => line.needsStep);
  if (!needsStep) return buildRules(base);
  return {
    ...buildRules(base),
    inStep: (step) => ({ ...base.inStep?.(step), ...buildRules(rulesInStep(base, step), step) }),
  };
}

/** Runs a builder without compiling anything, to see which lines it asks for. */
function linesUsedBy(
  build: (getLine: CompiledLineLookup, base: Rules, edits: LineEdits) => unknown,
  base: Rules,
): readonly EditableLineName[] {
  const names: EditableLineName[] = [];
  const recordName = (name: EditableLineName) => {
    names.push(name);
    return () => null;
  };
  build(recordName as CompiledLineLookup, base, {});
  return names;
}

interface CompiledLine {
  readonly evaluate: (call: LineCall) => unknown;
  readonly needsStep: boolean;
}

/** Compiles a line from its edited text, or else from its default text. */
function compileLine(line: EditableLineName, edited: string | undefined): CompiledLine {
  const text = edited ?? EDITABLE_LINES[line].text;
  // `count` goes through the indexes even if its condition does not name them.
  const used = lineVariablesOf(line).filter(
    ({ name, type }) => type === 'indexes' || usesVariable(text, name),
  );
  const scope = used.map(({ name, type }) => [name, type] as const);
  const compute = compileExpression(parseExpression(text), scope, EDITABLE_LINES[line].type);
  return {
    // Read the variables first. Reading `committedTerm` can crash a server, even if `and` or `or` then skips it.
    evaluate: (call) => compute(used.map(({ read }) => read(call))),
    needsStep: used.some((variable) => variable.needsStep),
  };
}
