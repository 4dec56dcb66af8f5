import { RUN_FILE_DEFAULTS } from '../../core/history/run-schema.js';
import type { InitialDisk, Origin } from '../../core/simulation/world.js';
import type { RunClaim } from '../scenarios/claim.js';
import type { ScenarioDocument } from '../scenarios/scenario-document.js';
import { MAX_STOPS, type ScenarioStop } from '../scenarios/scenario-stops.js';
import type { EntryId, LogQuestion, Round } from './log-question.js';
import { hasEntry, logsAfterRound, serverName, serversOf, type TermLogs } from './term-logs.js';
import { WitnessPlayer, type PlayedRound } from './witness-player.js';

/** The point of a story that goes on from the question's logs. */
export type WitnessGoal =
  | { readonly kind: 'elect'; readonly server: number }
  | { readonly kind: 'lose' | 'keep'; readonly entry: EntryId };

export interface WitnessFuture {
  readonly goal: WitnessGoal;
  readonly rounds: readonly Round[];
}

interface StopText {
  readonly name: string;
  readonly title: string;
  readonly why: string;
}

/** The text of a story in one language. */
export interface WitnessWords {
  readonly titles: {
    readonly occur: string;
    readonly elect: (server: string) => string;
    readonly lose: (entry: EntryId) => string;
    readonly keep: (entry: EntryId) => string;
  };
  readonly watch: string;
  readonly timers: string;
  readonly overwritten: (entry: EntryId, servers: readonly string[]) => string;
  /** Puts one sentence after another. */
  readonly join: (first: string, second: string) => string;
  readonly roundName: (leader: string, term: number) => string;
  /** The moment at which the servers hold the question's logs. */
  readonly logs: (elections: number) => StopText;
  readonly elected: (server: string, term: number) => Omit<StopText, 'name'>;
  /** No log has the entry at the end. */
  readonly lost: (entry: EntryId) => Omit<StopText, 'name'>;
  /** Every log has it. */
  readonly kept: (entry: EntryId) => Omit<StopText, 'name'>;
}

export interface WitnessLanguage extends WitnessWords {
  readonly round: (round: PlayedRound) => Omit<StopText, 'name'>;
}

/**
 * A scenario that plays `rounds` from empty disks, with a stop after each. With a `future`, it opens where those end,
 * and its stops are the further rounds. `languages` has the words by language code.
 */
export function scenarioFromRounds(
  languages: Readonly<Record<string, WitnessLanguage>>,
  question: LogQuestion,
  rounds: readonly Round[],
  future?: WitnessFuture,
): ScenarioDocument {
  const write = (text: (words: WitnessLanguage) => string) =>
    Object.fromEntries(Object.entries(languages).map(([code, words]) => [code, text(words)]));
  const endOf = (at: number, text: (words: WitnessLanguage) => Omit<StopText, 'name'>) => ({
    at,
    title: write((words) => text(words).title),
    why: write((words) => text(words).why),
  });
  const stopOf = (at: number, text: (words: WitnessLanguage) => StopText): ScenarioStop => ({
    name: write((words) => text(words).name),
    ...endOf(at, text),
  });
  const stopAfter = (round: PlayedRound) =>
    stopOf(round.at, (words) => ({
      name: words.roundName(serverName(round.leader), round.term),
      ...describeRound(words, round, future?.goal),
    }));

  const player = new WitnessPlayer(question);
  const past = player.playPast(rounds);
  const reachedAt = player.pause();
  const describeLogs = (words: WitnessLanguage) => words.logs(rounds.length);
  const describeOpening = (words: WitnessLanguage) => {
    const text = describeLogs(words);
    return { ...text, why: words.join(text.why, words.timers) };
  };
  const stops = future
    ? [stopOf(reachedAt, describeOpening), ...player.playFuture(future.rounds).map(stopAfter)]
    : past.map(stopAfter);
  const logs = future ? player.logs : question.logs;
  const end = future
    ? endOf(player.pause(), (words) => describeOutcome(words, future))
    : endOf(reachedAt, describeLogs);
  return {
    ...documentOf(player.script.origin),
    ...(future && { from: reachedAt }),
    subject: {
      name: null,
      title: write((words) => titleOf(words, future?.goal)),
      watch: write((words) => words.join(words.watch, words.timers)),
      expect: null,
      stops: stops.slice(-MAX_STOPS),
      end: { ...end, expect: claimsOfLogs(logs) },
    },
  };
}

function titleOf({ titles }: WitnessWords, goal: WitnessGoal | undefined): string {
  if (goal === undefined) return titles.occur;
  return goal.kind === 'elect'
    ? titles.elect(serverName(goal.server))
    : titles[goal.kind](goal.entry);
}

/** The story of a loss also names the servers that lose the entry in this round. */
function describeRound(words: WitnessLanguage, round: PlayedRound, goal: WitnessGoal | undefined) {
  const text = words.round(round);
  if (goal?.kind !== 'lose') return text;
  const holders = (logs: TermLogs) =>
    logs.flatMap((log, server) => (hasEntry(log, goal.entry) ? [serverName(server)] : []));
  const remaining = holders(logsAfterRound(round.logsBefore, round));
  const losers = holders(round.logsBefore).filter((server) => !remaining.includes(server));
  if (losers.length === 0) return text;
  return { ...text, why: words.join(text.why, words.overwritten(goal.entry, losers)) };
}

function describeOutcome(words: WitnessWords, { goal, rounds }: WitnessFuture) {
  if (goal.kind === 'elect')
    return words.elected(serverName(goal.server), rounds.at(-1)?.term ?? 0);
  return goal.kind === 'lose' ? words.lost(goal.entry) : words.kept(goal.entry);
}

const claimsOfLogs = (logs: TermLogs): RunClaim[] =>
  logs.map((log, server) => ({ log, on: [serverName(server)] }));

/**
 * Free play from the disks that `rounds` leave. These include the terms and the votes, without which a term could get a
 * second leader.
 */
export function freePlayFromRounds(
  question: LogQuestion,
  rounds: readonly Round[],
): ScenarioDocument {
  const player = new WitnessPlayer(question);
  player.playPast(rounds);
  const disks = serversOf(question.logs).map((server): InitialDisk => {
    const { currentTerm, votedFor, log } = player.node(server);
    return { currentTerm, votedFor, log: log.slice(1) };
  });
  const agenda = (question.crashed ?? []).map((server) => ({
    at: 0,
    command: { do: 'kill', node: serverName(server) } as const,
  }));
  // It opens after the crashes, because a user's command cancels the rest of the agenda.
  return {
    ...documentOf({ seed: 1, nodes: disks.length, disks, agenda }),
    ...(agenda.length > 0 && { from: 1 }),
  };
}

const documentOf = (origin: Origin): ScenarioDocument => ({
  run: { origin, branches: [RUN_FILE_DEFAULTS.branch] },
  view: RUN_FILE_DEFAULTS.view,
});
