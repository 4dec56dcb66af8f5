import { RandomPurpose, seededRandom } from '../../core/simulation/random.js';
import { answerLogQuestion } from './answer-log-question.js';
import { formatAssignment, normalizeName, type Assignment } from './exercise-assignment.js';
import { entriesOfAllElectable, RULES_OF_THUMB, rulesOfKind } from './exercise-rules-of-thumb.js';
import type { ExerciseTask, TaskKind } from './exercise-task.js';
import {
  canWin,
  highestTermOf,
  logOf,
  logsAfterRound,
  planRound,
  serversOf,
  type TermLogs,
} from './term-logs.js';

/** Raise this whenever a name gets other logs than before, or the results of honest students will be flagged. */
export const GENERATOR_VERSION = 1;

/** Longer logs are tedious to solve by hand, and do not fit on a phone. */
const MAX_ENTRIES = 6;

/** The rarest kind of logs takes about 500 draws on average, so in practice this limit is never reached. */
const MAX_DRAWS = 50_000;

/** Returns a whole number from 0 to `below` − 1. */
type Dice = (below: number) => number;

/** One election that breaks the rules, named after the reason that the solver gives for its logs. */
type Flaw = 'no-majority' | 'two-starts';

/** The same assignment and name always give the same tasks. */
export function generateExercise(assignment: Assignment, student: string): ExerciseTask[] {
  const { kinds, servers, tasksPerKind } = assignment;
  const roll = createDice(`${formatAssignment(assignment)} ${normalizeName(student)}`);
  // The whole class meets the same rules of thumb. Only "yes" or "no" must differ from student to student.
  const firstRule = createDice(formatAssignment(assignment))(2);
  return kinds.flatMap((kind) =>
    Array.from({ length: tasksPerKind }, (_, i) => {
      const logs =
        kind === 'occur' && roll(2) === 0
          ? drawImpossibleLogs(roll, servers)
          : drawMisleadingLogs(roll, servers, kind, firstRule + i);
      return { kind, logs, term: highestTermOf(logs), ticked: [] };
    }),
  );
}

function drawMisleadingLogs(roll: Dice, servers: number, kind: TaskKind, turn: number): TermLogs {
  const rules = rulesOfKind(kind).map((name) => RULES_OF_THUMB[name]);
  const rule = rules[turn % rules.length];
  return drawUntil(roll, servers, null, (logs) => {
    if (rule?.misleads(logs) !== true) return false;
    const answer = answerLogQuestion({ logs, currentTerms: highestTermOf(logs) });
    if (!answer.possible) return false;
    // Some entries must be safe and others not, and partial sends must make no difference.
    const safe = answer.entries.filter(({ fate }) => fate === 'safe').length;
    return safe > 0 && safe < answer.entries.length && safe === entriesOfAllElectable(logs).length;
  });
}

function drawImpossibleLogs(roll: Dice, servers: number): TermLogs {
  const flaw = roll(2) === 0 ? 'no-majority' : 'two-starts';
  return drawUntil(roll, servers, flaw, (logs) => {
    const answer = answerLogQuestion({ logs, currentTerms: highestTermOf(logs) });
    return !answer.possible && answer.isCertain && answer.reason.kind === flaw;
  });
}

function drawUntil(
  roll: Dice,
  servers: number,
  flaw: Flaw | null,
  accept: (logs: TermLogs) => boolean,
): TermLogs {
  for (let draw = 0; draw < MAX_DRAWS; draw++) {
    const logs = playRandomRounds(roll, servers, flaw);
    const isVaried = new Set(logs.map(String)).size >= Math.min(4, servers);
    if (isVaried && logs.every((log) => log.length <= MAX_ENTRIES) && accept(logs)) return logs;
  }
  throw new Error(`No suitable logs in ${MAX_DRAWS} draws`);
}

/**
 * Plays three to five elections after the first. A follower gets at least the log with which the leader was elected,
 * so no partial send is needed. The last leader appends, so no currentTerm is above the terms in the logs.
 */
function playRandomRounds(roll: Dice, servers: number, flaw: Flaw | null): TermLogs {
  const start = roll(2) === 0 ? [1] : [1, 1];
  let logs: TermLogs = Array.from({ length: servers }, () => start);
  const rounds = 3 + roll(3);
  const flawedRound = rounds - roll(2);
  for (let round = 1, term = 1; round <= rounds; round++) {
    const before = logs;
    const flawNow = round === flawedRound ? flaw : null;
    const candidates = serversOf(before).filter(
      (server) => canWin(before, server) !== (flawNow === 'no-majority'),
    );
    const leader = candidates[roll(candidates.length)] ?? 0;
    if (flawNow !== 'two-starts') term++;
    const appended = round === rounds || roll(4) > 0 ? 1 + Number(roll(3) === 0) : 0;
    const sendUpTo = () => (roll(4) === 0 ? logOf(before, leader).length + roll(appended + 1) : 0);
    logs = logsAfterRound(before, planRound(before, { term, leader, appended, sendUpTo }));
  }
  return logs;
}

const random = (seed: number, value: number): number =>
  seededRandom(seed, RandomPurpose.exercise, value, 0, 0);

function createDice(text: string): Dice {
  let seed = 0;
  for (const character of text) seed = random(seed, character.codePointAt(0) ?? 0) * 2 ** 32;
  let rolls = 0;
  return (below) => Math.floor(random(seed, rolls++) * below);
}
