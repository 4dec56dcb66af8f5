import { termAt, type Entry, type Log } from '../raft/node.js';
import { figure2, type Rules } from '../raft/rules.js';
import { LATEST_TERM } from '../raft/terms.js';
import { compile } from './compile.js';
import { lines, type Edits, type LineName } from './lines.js';
import { whole, type Ask, type Makers } from './rule-builders.js';
import { parse } from './parse.js';
import { makersBeyond } from './compile-capability-rules.js';

/** Shortest and longest timer in ms. A timer of 0 ms would stop time. */
const TIMER = [10, 60_000] as const;

const termsOf = (log: Log) => (index: number) => termAt(log, index);

const makers: Makers = {
  majority: (ask) => ask('majority'),

  electionTerm(ask) {
    const next = ask('election-term');
    return (currentTerm) => whole(next(currentTerm), 0, LATEST_TERM);
  },

  isStale: (ask) => ask('stale'),
  isNewer: (ask) => ask('newer-request'),

  replyHasNewerTerm(ask) {
    const [reply, preVote] = [ask('newer-reply'), ask('newer-pre-vote')];
    return (term, currentTerm, path) => (path === '/pre_vote' ? preVote : reply)(term, currentTerm);
  },

  mayVoteFor: (ask) => ask('vote'),

  isUpToDate(ask) {
    const isGoodEnough = ask('up-to-date');
    return (candidate, voter) =>
      isGoodEnough(candidate.term, candidate.index, voter.term, voter.index);
  },

  isCurrentReply(ask) {
    const [vote, append] = [ask('vote-reply'), ask('append-reply')];
    return (requestTerm, currentTerm, path) =>
      (path === '/request_vote' ? vote : append)(requestTerm, currentTerm);
  },

  countVote(ask) {
    const counts = ask('count-vote');
    return (granted, voter) => (counts(voter, granted) ? [...granted, voter] : granted);
  },

  voteAfterYielding: (ask) => ask('vote-after-yielding'),
  voteRestartsTimer: (ask) => ask('vote-resets-timer'),

  appendRestartsTimer(ask) {
    const resets = ask('append-resets-timer');
    return ({ term, entries }, currentTerm) => resets(term, currentTerm, entries);
  },

  isChecked(ask) {
    const isChecked = ask('checked');
    return ({ entries }) => isChecked(entries);
  },

  logMatches(ask) {
    const matches = ask('log-matches');
    return (log, prevLogIndex, prevLogTerm) =>
      matches(prevLogIndex, prevLogTerm, termsOf(log), log.length);
  },

  store(ask) {
    const [conflicts, end, appends] = [ask('conflict'), ask('delete-to'), ask('append')];
    return (log, prevLogIndex, entries) => {
      const lastNewIndex = prevLogIndex + entries.length;
      const newEntry = (index: number) => entries[index - prevLogIndex - 1] as Entry;
      const newTerm = (index: number) => newEntry(index).term;
      let stored = log;
      for (let i = prevLogIndex + 1; i <= stored.length; i++) {
        if (!conflicts(i, lastNewIndex, newTerm, termsOf(stored), stored.length)) continue;
        const to = whole(end(i, stored.length));
        if (to >= stored.length) stored = stored.truncate(i - 1);
        // Entries after a gap keep their places, so the new ones fill it.
        for (let gap = i; gap <= Math.min(to, lastNewIndex, stored.length); gap++) {
          stored = stored.with(gap, newEntry(gap));
        }
      }
      for (let i = prevLogIndex + 1; i <= lastNewIndex; i++) {
        if (appends(i, stored.length)) stored = stored.append(newEntry(i));
      }
      return stored;
    };
  },

  followerCommit(ask) {
    const commit = ask('follower-commit');
    return (commitIndex, { leaderCommit, prevLogIndex, entries }, log) =>
      whole(commit(commitIndex, leaderCommit, prevLogIndex, entries, log.length), 0);
  },

  matchAfter(ask) {
    const match = ask('match-index');
    return ({ prevLogIndex, entries }, log) => whole(match(prevLogIndex, entries, log.length));
  },

  isSuccess(ask) {
    const isSuccess = ask('success');
    return ({ success }) => isSuccess(success);
  },

  hintsLogLength(ask, base) {
    const tells = ask('tells-length');
    return () => base.hintsLogLength() || tells();
  },

  nextIndexAfterRejection(ask, base) {
    const [next, hinted] = [ask('next-index'), ask('after-hint')];
    return (request, reply, log) => {
      const { prevLogIndex } = request;
      const { lastLogIndex, conflictTerm } = reply;
      const nextIndex = prevLogIndex + 1;
      const plain = whole(next(nextIndex, lastLogIndex ?? prevLogIndex), 1);
      if (lastLogIndex === undefined && conflictTerm === undefined) return plain;
      const hint =
        lastLogIndex === undefined
          ? base.nextIndexAfterRejection(request, reply, log)
          : lastLogIndex + 1;
      // A leader that goes back by more than one index also does so after a hint.
      return whole(hinted(nextIndex, hint), 1, plain < prevLogIndex ? plain : log.length + 1);
    };
  },

  leaderCommit(ask) {
    const commits = ask('commit');
    return (commitIndex, matches, majority, log, term) => {
      const terms = termsOf(log);
      // An edited matchIndex can be any number, and counting down from there would never end.
      let N = Math.min(Math.max(...matches), log.length + 1);
      while (N > commitIndex && !commits(matches, N, majority, terms, term, commitIndex)) N--;
      return Math.max(N, commitIndex);
    };
  },

  electionTimeout(ask) {
    const timeout = ask('election-timeout');
    return (drawn, heartbeatInterval) => whole(timeout(drawn, heartbeatInterval), ...TIMER);
  },

  heartbeatInterval(ask) {
    const interval = ask('heartbeat-interval');
    return (usual, electionTimeout) => whole(interval(usual, electionTimeout), ...TIMER);
  },

  leaderTimer(ask) {
    const isNew = ask('leader-timer');
    return (fresh, electionTimer) => (isNew() ? fresh : (electionTimer ?? fresh));
  },

  heartbeatEntries(ask) {
    const count = ask('heartbeat-entries');
    return (missing) => missing.slice(0, whole(count(missing.length), 0));
  },

  logAfterStepDown(ask) {
    const last = ask('log-after-leading');
    return (log, commitIndex) => log.truncate(whole(last(log.length, commitIndex)));
  },

  matchIndexAfterStepDown(ask) {
    const first = ask('first-match');
    return (matchIndex) => {
      const matches = Object.entries(matchIndex).map(([id, match]) => [id, whole(first(match), 0)]);
      // A leader begins with 0 anyway.
      return matches.some(([, match]) => match !== 0) ? Object.fromEntries(matches) : null;
    };
  },

  stateAfterCrash(ask) {
    const [term, vote, last] = [ask('disk-term'), ask('disk-vote'), ask('disk-log')];
    return (node) => ({
      ...figure2.stateAfterCrash(node),
      currentTerm: whole(term(node.currentTerm), 0, LATEST_TERM),
      votedFor: vote(node.votedFor),
      log: node.log.truncate(whole(last(node.log.length, node.commitIndex))),
    });
  },

  ...makersBeyond,
};

/** The rules that have at least one edited line. Throws an `ExpressionException` if a line is invalid. */
export function rulesFrom(edits: Edits, base: Rules = figure2): Partial<Rules> {
  const made = Object.entries(makers).flatMap(([rule, make]) => {
    const asked: LineName[] = [];
    make(((name) => (asked.push(name), () => null)) as Ask, base);
    return asked.some((name) => Object.hasOwn(edits, name))
      ? [[rule, make(((name) => computed(name, edits[name])) as Ask, base)]]
      : [];
  });
  return Object.fromEntries(made) as Partial<Rules>;
}

/** A line as a function. Without an edit, it has the text from Figure 2. */
function computed(name: LineName, edited: string | undefined): (...values: unknown[]) => unknown {
  const { text, type, scope } = lines[name];
  const compute = compile(parse(edited ?? text), scope, type);
  return (...values) => compute(values);
}
