/*
 * Turns edited lines of Figure 2 into `Rules`. Each line is an expression, which is parsed, type-checked and compiled
 * into closures. It is never run as JavaScript. A builder for each rule combines one or more lines into the function
 * that the node calls, and clamps indexes, terms and times to usable integers. Only the rules that use an edited line
 * are rebuilt.
 */
import { MissingEntryError } from '../raft/missing-entry-error.js';
import type { Entry } from '../raft/node.js';
import { FIGURE_2_RULES, rulesInStep, type Rules, type StepInProgress } from '../raft/rules.js';
import { MAX_TERM } from '../raft/term-and-role-changes.js';
import { compileExpression } from './compile-expression.js';
import {
  EDITABLE_LINES,
  sharedVariablesOf,
  variablesOfEditableLine,
  type LineEdits,
  type EditableLineName,
} from './editable-lines.js';
import { clampToInteger, type CompiledLineLookup, type RuleBuilders } from './rule-builders.js';
import { termLookupOf } from './term-lookup.js';
import { usesVariable } from './uses-variable.js';
import { parseExpression } from './parse-expression.js';
import { CAPABILITY_RULE_BUILDERS } from './compile-capability-rules.js';

/** Shortest and longest timer in ms. A timer of 0 ms would stop time. */
const TIMER_RANGE_MS = [10, 60_000] as const;

const RULE_BUILDERS: RuleBuilders = {
  majority: (getLine) => getLine('majority'),

  electionTerm(getLine) {
    const next = getLine('election-term');
    return (currentTerm) => clampToInteger(next(currentTerm), 0, MAX_TERM);
  },

  isStale: (getLine) => getLine('stale'),
  isNewer: (getLine) => getLine('newer-request'),

  replyHasNewerTerm(getLine) {
    const [reply, preVote] = [getLine('newer-reply'), getLine('newer-pre-vote')];
    return (term, currentTerm, path) =>
      path === '/pre_vote' ? preVote(term, currentTerm) : reply(term, currentTerm);
  },

  mayVoteFor: (getLine) => getLine('vote'),

  isUpToDate(getLine) {
    const isGoodEnough = getLine('up-to-date');
    return (candidate, voter, request, node) =>
      isGoodEnough(
        candidate.term,
        candidate.index,
        voter.term,
        voter.index,
        request?.term,
        node?.currentTerm,
        node?.commitIndex,
      );
  },

  isCurrentReply(getLine) {
    const [vote, append] = [getLine('vote-reply'), getLine('append-reply')];
    return (requestTerm, currentTerm, path, term) =>
      (path === '/request_vote' ? vote : append)(requestTerm, currentTerm, term);
  },

  countVote(getLine) {
    const counts = getLine('count-vote');
    return (granted, voter) => (counts(voter, granted) ? [...granted, voter] : granted);
  },

  voteAfterYielding: (getLine) => getLine('vote-after-yielding'),
  voteRestartsTimer: (getLine) => getLine('vote-resets-timer'),

  appendRestartsTimer(getLine) {
    const resets = getLine('append-resets-timer');
    return ({ term, entries }, currentTerm) => resets(term, currentTerm, entries);
  },

  isChecked(getLine) {
    const isChecked = getLine('checked');
    return ({ entries }) => isChecked(entries);
  },

  logMatches(getLine) {
    const matches = getLine('log-matches');
    return (log, prevLogIndex, prevLogTerm) =>
      matches(prevLogIndex, prevLogTerm, termLookupOf(log), log.length);
  },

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
      const valuesAt = (i: number) => [
        i,
        lastNewIndex,
        newTerm,
        termLookupOf(stored),
        stored.length,
      ];
      for (let i = prevLogIndex + 1; i <= stored.length; i++) {
        if (!conflicts(...valuesAt(i))) continue;
        const to = clampToInteger(deleteTo(...valuesAt(i)));
        if (to >= stored.length) stored = stored.truncate(i - 1);
        // A log cannot have a hole. The new entries fill the deleted range, and later entries move up to close the rest.
        else if (to >= i)
          stored = stored.splice(i, to, entries.slice(i - prevLogIndex - 1, to - prevLogIndex));
      }
      for (let i = prevLogIndex + 1; i <= lastNewIndex; i++) {
        if (appends(...valuesAt(i))) stored = stored.append(newEntry(i));
      }
      return stored;
    };
  },

  followerCommit(getLine) {
    const commit = getLine('follower-commit');
    return (commitIndex, { leaderCommit, prevLogIndex, entries }, log) =>
      clampToInteger(
        commit(commitIndex, leaderCommit, prevLogIndex, entries, log.length),
        log.start,
      );
  },

  matchAfter(getLine) {
    const match = getLine('match-index');
    // A follower uses this line for its reply. It has no nextIndex or matchIndex, so it takes them from the request.
    return (
      { prevLogIndex, entries },
      log,
      nextIndex = prevLogIndex + 1,
      matchIndex = prevLogIndex,
    ) => clampToInteger(match(prevLogIndex, entries, log.length, nextIndex, matchIndex));
  },

  isSuccess(getLine) {
    const isSuccess = getLine('success');
    return ({ success, term }, currentTerm) => isSuccess(success, term, currentTerm);
  },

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
        return clampToInteger(next(nextIndex, log.length), 1);
      const hint =
        lastLogIndex === undefined
          ? base.nextIndexAfterRejection(request, reply, log)
          : lastLogIndex + 1;
      return clampToInteger(hinted(nextIndex, hint), 1, log.length + 1);
    };
  },

  leaderCommit(getLine) {
    const commits = getLine('commit');
    return (commitIndex, matches, majority, log, term) => {
      const terms = termLookupOf(log);
      // Start at most one index past the log, because an edited matchIndex can be too large to count down from.
      const highest = Math.min(Math.max(...matches), log.length + 1);
      let committed = commitIndex;
      let N = highest;
      while (N > committed) {
        // commitIndex is an input of the line, so try the higher indexes again after each commit.
        if (commits(matches, N, majority, terms, term, committed, matches.length))
          [committed, N] = [N, highest];
        else N--;
      }
      return committed;
    };
  },

  electionTimeout(getLine) {
    const timeout = getLine('election-timeout');
    return (drawn, heartbeatInterval) =>
      clampToInteger(timeout(drawn, heartbeatInterval), ...TIMER_RANGE_MS);
  },

  heartbeatInterval(getLine) {
    const interval = getLine('heartbeat-interval');
    return (configured, electionTimeout) =>
      clampToInteger(interval(configured, electionTimeout), ...TIMER_RANGE_MS);
  },

  leaderTimer(getLine) {
    const isNew = getLine('leader-timer');
    return (fresh, electionTimer) => (isNew() ? fresh : (electionTimer ?? fresh));
  },

  heartbeatEntries(getLine) {
    const count = getLine('heartbeat-entries');
    return (missing) => missing.slice(0, clampToInteger(count(missing.length), 0));
  },

  logAfterStepDown(getLine) {
    const last = getLine('log-after-leading');
    return (log, commitIndex) => log.truncate(clampToInteger(last(log.length, commitIndex)));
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
      return clampToInteger(
        first(oldMatchIndex, log.length, commitIndex, log.length + 1, ledBefore),
        0,
      );
    };
  },

  stateAfterCrash(getLine) {
    const [term, vote, last] = [getLine('disk-term'), getLine('disk-vote'), getLine('disk-log')];
    return (node) => {
      const values = [node.currentTerm, node.votedFor, node.log.length, node.commitIndex];
      return {
        ...FIGURE_2_RULES.stateAfterCrash(node),
        currentTerm: clampToInteger(term(...values), 0, MAX_TERM),
        votedFor: vote(...values),
        log: node.log.truncate(clampToInteger(last(...values))),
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
  const lines = new Map(names.map((name) => [name, compileLine(name, edits[name], clusterSize)]));

  function buildRules(unedited: Rules, step?: StepInProgress): Partial<Rules> {
    const getLine = ((name) => {
      const { evaluate } = lines.get(name)!;
      return (...values) => evaluate(values, step);
    }) as CompiledLineLookup;
    return Object.fromEntries(
      builders.map(([rule, build]) => [rule, build(getLine, unedited, edits)]),
    );
  }

  const needsStep = base.inStep !== undefined || [...lines.values()].some((line) => line.needsStep);
  if (!needsStep) return buildRules(base);
  return {
    ...buildRules(base),
    inStep(step) {
      const unedited = rulesInStep(base, step);
      return { ...unedited, ...buildRules(unedited, step) };
    },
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
  /** True if the line uses a variable that its rule does not pass to it. */
  readonly needsStep: boolean;
  readonly evaluate: (values: unknown[], step: StepInProgress | undefined) => unknown;
}

/** Compiles a line from its edited text, or else from its default text. */
function compileLine(
  name: EditableLineName,
  edited: string | undefined,
  clusterSize: number,
): CompiledLine {
  const { text: original, type, scope } = EDITABLE_LINES[name];
  const text = edited ?? original;
  const shared = sharedVariablesOf(name).filter((variable) => usesVariable(text, variable.name));
  const usedScope = variablesOfEditableLine(name).filter(
    ([word], i) => i < scope.length || usesVariable(text, word),
  );
  const compute = compileExpression(parseExpression(text), usedScope, type);
  return {
    needsStep: shared.length > 0,
    evaluate(values, step) {
      let slot = scope.length;
      for (const { read } of shared) values[slot++] = read(step!);
      if (slot < usedScope.length) values[slot] = clusterSize;
      return compute(values);
    },
  };
}
