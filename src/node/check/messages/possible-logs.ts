import { Log } from '../../../core/raft/log.js';
import type { AppendEntries, RequestVote } from '../../../core/raft/messages.js';
import { lastLogTerm, termAt, type NodeId } from '../../../core/raft/node.js';
import { FIGURE_2_RULES } from '../../../core/raft/rules.js';
import {
  checkAppendEntries,
  checkRequestVote,
} from '../../../external/judge/sent-request-checks.js';
import { UNKNOWN_TRACE_NODE_STATE } from '../../../external/traces/trace.js';
import { LOG_VIOLATIONS, type LogChange, type Violation } from './violations.js';

/** The most entries that a leader appends without sending them: a case's commands, and a few of its own. */
const MAX_UNSENT_ENTRIES = 5;
/** The most entries of its own that a request can reveal. It limits the work for an absurd prevLogIndex. */
const MAX_REVEALED_ENTRIES = 10_000;

/**
 * The logs that a correct server could have in the node's place. There can be several, because a leader's entries show
 * only when it sends them. Each message rules some out, and a message that rules out all of them breaks a rule.
 */
export class PossibleLogs {
  /** The first log is the one with the fewest assumptions. */
  #logs: readonly Log[] = [Log.empty];
  /** The number of entries that the node has promised a leader to keep. */
  #acknowledgedLength = 0;
  #lastChange: LogChange = 'none';

  get likeliest(): Log {
    return this.#logs[0] as Log;
  }

  judgeGrantedVote(candidate: NodeId, request: RequestVote): Violation | null {
    const theirs = { index: request.lastLogIndex, term: request.lastLogTerm };
    const isUpToDate = (log: Log) =>
      FIGURE_2_RULES.isUpToDate(theirs, { index: log.length, term: lastLogTerm(log) });
    if (this.#keepOnly(isUpToDate)) return null;
    const hasOlderTerm = theirs.term < lastLogTerm(this.likeliest);
    return LOG_VIOLATIONS.outdatedCandidate(candidate, hasOlderTerm, this.#lastChange);
  }

  judgeAcceptance(request: AppendEntries): Violation | null {
    const { prevLogIndex, entries } = request;
    if (!this.#keepOnly((log) => matches(log, request)))
      return LOG_VIOLATIONS.acceptedMismatch(
        entries.length === 0,
        prevLogIndex > this.likeliest.length,
      );
    const before = this.likeliest;
    const lastNewIndex = prevLogIndex + entries.length;
    this.#replaceEach((log) => [FIGURE_2_RULES.store(log, prevLogIndex, entries)]);
    this.#acknowledgedLength = Math.max(
      lastNewIndex,
      Math.min(this.#acknowledgedLength, this.likeliest.length),
    );
    this.#lastChange = changeBetween(before, this.likeliest, request);
    return null;
  }

  judgeRejection(request: AppendEntries): Violation | null {
    const { prevLogIndex, entries } = request;
    // Some servers reject entries that they already have. The leader then only sends them again.
    const bringsNothingNew = (log: Log) =>
      entries.length > 0 && FIGURE_2_RULES.store(log, prevLogIndex, entries) === log;
    if (!this.#keepOnly((log) => !matches(log, request) || bringsNothingNew(log)))
      return LOG_VIOLATIONS.rejectedMatch(prevLogIndex, this.#lastChange);
    // An entry at prevLogIndex with another term conflicts with the leader's, so a server may delete it at once.
    this.#replaceEach((log) =>
      log.has(prevLogIndex) && !matches(log, request)
        ? [log, log.truncate(prevLogIndex - 1)]
        : [log],
    );
    if (this.#lastChange === 'none') this.#lastChange = 'rejected';
    return null;
  }

  judgeRequestVote(request: RequestVote): Violation | null {
    if (!this.#keepOnly((log) => checkRequestVote(request, log) === null)) {
      const { length } = this.likeliest;
      return LOG_VIOLATIONS.wrongLastEntry(request.lastLogIndex, length, this.#lastChange);
    }
    // The last entry says nothing about the ones before it, which a conflict must have replaced too.
    if (this.#lastChange !== 'replaced') this.#lastChange = 'none';
    return null;
  }

  judgeAppendEntries(request: AppendEntries): Violation | null {
    const { term, prevLogIndex } = request;
    if (prevLogIndex < 0) return LOG_VIOLATIONS.beforeFirstEntry;
    // An empty command matches any other. `EntryCommands` compares the real ones.
    const entries = request.entries.map((entry) => ({ ...entry, command: '' }));
    const check = (log: Log) =>
      checkAppendEntries({ ...request, entries }, log, UNKNOWN_TRACE_NODE_STATE);
    this.#replaceEach((log) => [withOwnEntries(log, term, prevLogIndex + entries.length)]);
    if (this.#keepOnly((log) => check(log) === null)) return null;
    const mismatch = check(this.likeliest);
    const index = mismatch?.kind === 'entries-misstated' ? mismatch.index : prevLogIndex;
    return LOG_VIOLATIONS.wrongEntry(index, this.#lastChange);
  }

  /** Allows for the entries that the node may have appended as leader of `term`, but has not sent. */
  endLeadership(term: number): void {
    this.#replaceEach((log) =>
      range(0, MAX_UNSENT_ENTRIES).map((count) => withOwnEntries(log, term, log.length + count)),
    );
    this.#lastChange = 'led';
  }

  /** Allows for the loss of the node's own entries, because a leader may send an entry before saving it (D§10.2.1). */
  restart(): void {
    this.#replaceEach((log) =>
      range(0, Math.max(0, log.length - this.#acknowledgedLength)).map((lost) =>
        log.truncate(log.length - lost),
      ),
    );
    this.#lastChange = 'restarted';
  }

  /** Rules out the logs that do not fit. Returns false, and keeps them all, if none fits. */
  #keepOnly(fits: (log: Log) => boolean): boolean {
    const fitting = this.#logs.filter(fits);
    if (fitting.length > 0) this.#logs = fitting;
    return fitting.length > 0;
  }

  #replaceEach(outcomesOf: (log: Log) => readonly Log[]): void {
    // By Log Matching, the last entry identifies a log.
    const outcomes = this.#logs.flatMap(outcomesOf);
    this.#logs = [
      ...new Map(outcomes.map((log) => [`${log.length} ${lastLogTerm(log)}`, log])).values(),
    ];
  }
}

const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i);

const matches = (log: Log, { prevLogIndex, prevLogTerm }: AppendEntries): boolean =>
  FIGURE_2_RULES.logMatches(log, prevLogIndex, prevLogTerm);

/** Extends a log to `length` with entries from `term`. Their commands are unknown. */
function withOwnEntries(log: Log, term: number, length: number): Log {
  if (length > log.length + MAX_REVEALED_ENTRIES) return log;
  let longer = log;
  while (longer.length < length) longer = longer.append({ term, command: '' });
  return longer;
}

function changeBetween(before: Log, after: Log, request: AppendEntries): LogChange {
  if (after === before) return request.prevLogIndex === before.length ? 'none' : 'kept';
  const isPrefix =
    after.length > before.length && termAt(after, before.length) === lastLogTerm(before);
  return isPrefix ? 'appended' : 'replaced';
}
