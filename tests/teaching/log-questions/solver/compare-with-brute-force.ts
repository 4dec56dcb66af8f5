import { deepStrictEqual, ok, strictEqual } from 'node:assert';
import { answerLogQuestion } from '../../../../src/teaching/log-questions/solver/answer-log-question.js';
import {
  tenuresToElect,
  tenuresToCommitEntry,
  tenuresToLoseEntry,
} from '../../../../src/teaching/log-questions/solver/future-tenures.js';
import type {
  EntryId,
  LogQuestion,
  PossibleLogs,
  LeaderTenure,
} from '../../../../src/teaching/log-questions/log-question.js';
import {
  afterAppendEntries,
  everyDetailedState,
  everyDrawing,
  everyPicture,
  grantsVote,
  logsOfFutureLeaders,
  pictureKey,
  product,
  toTerms,
  toText,
  type BruteForceSize,
} from './brute-force.js';

/* Each comparison throws at the first difference, and returns the number of questions. */

const holds = (log: string, { index, term }: EntryId) => toTerms(log)[index - 1] === term;

/** Plays tenures by the brute force's rules, and throws if one is not allowed. */
export function replayTenures(
  start: readonly string[],
  tenures: readonly LeaderTenure[],
  afterTerm = 0,
) {
  let logs = start;
  for (const [i, { term, leader, voters, appended, sentUpTo }] of tenures.entries()) {
    const before = logs;
    ok(term > (tenures[i - 1]?.term ?? afterTerm), 'terms rise');
    ok(voters.includes(leader) && 2 * new Set(voters).size > logs.length, 'a majority votes');
    ok(
      voters.every((voter) => grantsVote(before[voter]!, before[leader]!)),
      'votes are allowed',
    );
    const own = logs[leader] + term.toString(36).repeat(appended);
    logs = logs.map((log, server) =>
      server === leader ? own : afterAppendEntries(log, own.slice(0, sentUpTo[server])),
    );
  }
  return logs;
}

export function checkPastTenures(
  { logs, currentTerms, leader }: LogQuestion,
  { tenures }: PossibleLogs,
): void {
  deepStrictEqual(
    replayTenures(
      logs.map(() => ''),
      tenures,
    ),
    logs.map(toText),
  );
  const termOf = (server: number) =>
    typeof currentTerms === 'object'
      ? currentTerms[server]!
      : (currentTerms ?? tenures.at(-1)!.term);
  for (const { term, voters, sentUpTo } of tenures)
    for (const server of logs.keys())
      if (voters.includes(server) || sentUpTo[server])
        ok(term <= termOf(server), 'within its term');
  if (leader !== undefined)
    strictEqual(tenures.find(({ term }) => term === termOf(leader))?.leader, leader);
}

export function checkFutureTenures(question: LogQuestion, answer: PossibleLogs): void {
  const logs = question.logs.map(toText);
  const play = (tenures: readonly LeaderTenure[]) =>
    replayTenures(logs, tenures, answer.nextTerm - 1);
  for (const entry of answer.entries) {
    const [losing, keeping] = [tenuresToLoseEntry, tenuresToCommitEntry].map((find) =>
      find(question, answer, entry),
    );
    strictEqual(losing === null, entry.safety === 'safe');
    strictEqual(keeping === null, entry.safety === 'will-be-lost');
    if (losing) ok(!play(losing).some((log) => holds(log, entry)), 'lost');
    if (keeping)
      ok(
        play(keeping).every((log) => holds(log, entry)),
        'kept',
      );
  }
  for (const { candidate, wins } of answer.elections) {
    const tenures = tenuresToElect(question, answer, candidate);
    if (wins) strictEqual(tenures?.length, 1);
    if (!tenures) continue;
    strictEqual(tenures.at(-1)?.leader, candidate);
    strictEqual(play(tenures)[candidate], logs[candidate]);
  }
}

function checkCommitted(answer: PossibleLogs, committed: string, label: string): void {
  for (const entry of answer.entries)
    strictEqual(entry.mayBeCommitted, holds(committed, entry), label);
}

/** With many servers there are too many drawings, so `onlyPossible` checks just that no "no" is wrong. */
export function comparePast(size: BruteForceSize, onlyPossible = false): number {
  const pictures = everyPicture(size);
  const drawings = onlyPossible
    ? [...pictures.values()].map(({ logs }) => logs)
    : everyDrawing(size);
  for (const logs of drawings) {
    const key = pictureKey(logs);
    const question = { logs: logs.map(toTerms) };
    const answer = answerLogQuestion(question);
    const lowestTerm = answer.possible ? answer.nextTerm - 1 : Infinity;
    const known = pictures.get(key);
    strictEqual(lowestTerm > size.terms ? undefined : lowestTerm, known?.lowestTerm, key);
    if (answer.possible) checkPastTenures(question, answer);
    if (answer.possible && known) checkCommitted(answer, known.committed, key);
  }
  return drawings.length;
}

export function compareFuture(size: BruteForceSize, furtherTenures: number): number {
  const pictures = everyPicture(size);
  for (const [key, { logs, lowestTerm }] of pictures) {
    const question = { logs: logs.map(toTerms) };
    const answer = answerLogQuestion(question);
    ok(answer.possible, key);
    const leaders = logsOfFutureLeaders(logs, lowestTerm + 1, furtherTenures);
    for (const entry of answer.entries) {
      strictEqual(
        entry.safety === 'safe',
        leaders.every((log) => holds(log, entry)),
        key,
      );
      strictEqual(entry.safety === 'will-be-lost', !leaders.some((log) => holds(log, entry)), key);
    }
    checkFutureTenures(question, answer);
  }
  return pictures.size;
}

/** Asks about each possible picture with all currentTerms and each leader. */
export function compareCurrentTerms(size: BruteForceSize): number {
  const allStates = everyDetailedState(size);
  const termChoices = Array.from({ length: size.terms + 1 }, (_, term) => term);
  let count = 0;
  for (const { logs } of everyPicture(size).values()) {
    const states = allStates.filter((state) => state.logs.every((log, i) => log === logs[i]));
    const termsOfEach = logs.map((log) => termChoices.slice(toTerms(log).at(-1)));
    for (const currentTerms of product(termsOfEach)) {
      const within = states.filter(({ terms }) =>
        terms.every((term, i) => term <= currentTerms[i]!),
      );
      for (const leader of [undefined, ...logs.keys()]) {
        const matching = within.filter(
          ({ led }) =>
            leader === undefined || (led[leader]! > 0 && led[leader] === currentTerms[leader]),
        );
        const question = {
          logs: logs.map(toTerms),
          currentTerms,
          ...(leader !== undefined && { leader }),
        };
        const answer = answerLogQuestion(question);
        const label = JSON.stringify(question);
        strictEqual(answer.possible, matching.length > 0, label);
        count++;
        if (!answer.possible) continue;
        checkPastTenures(question, answer);
        const prefixes = matching.map(({ committed }) => committed);
        checkCommitted(answer, prefixes.toSorted().at(-1)!, label);
      }
    }
  }
  return count;
}
