import { RUN_FILE_DEFAULTS } from '../../../core/history/run-validators.js';
import type { InitialDisk, Origin } from '../../../core/simulation/world.js';
import type { RunClaim } from '../../scenarios/claim.js';
import type { ScenarioDocument } from '../../scenarios/scenario-document.js';
import type { ScenarioStop } from '../../scenarios/scenario-stops.js';
import type { HighlightTarget } from '../../scenarios/highlight-target.js';
import type { EntryId, LogQuestion, LeaderTenure, TermLog } from '../log-question.js';
import {
  commonPrefixLength,
  hasEntry,
  holdersOf,
  logOf,
  logsAfterTenure,
  serverName,
  serversOf,
  type TermLogs,
} from '../term-logs.js';
import type { CommandSource } from '../typed-commands.js';
import { LeaderTenureSimulator, type PlayedTenure } from './witness-player.js';
import { findLastCommit } from '../../../core/history/commit-history.js';
import { createFirstMoment, nextMoment } from '../../../core/history/moment.js';

/** Of a longer history, only the last tenures get stops. */
const MAX_STOPS = 20;

/** What a scenario that continues from the question's logs should demonstrate. */
export type LogDemoGoal =
  | { readonly kind: 'elect'; readonly server: number }
  | { readonly kind: 'lose' | 'keep'; readonly entry: EntryId };

export interface LogDemoGoalAndTenures {
  readonly goal: LogDemoGoal;
  readonly tenures: readonly LeaderTenure[];
}

interface StopText {
  readonly name: string;
  readonly title: string;
  readonly why: string;
}

/** The text of a generated scenario in one language. */
export interface LogDemoWords {
  readonly titles: {
    readonly occur: string;
    readonly elect: (server: string) => string;
    readonly lose: (entry: EntryId) => string;
    readonly keep: (entry: EntryId) => string;
  };
  readonly watch: string;
  readonly timers: string;
  readonly overwritten: (entry: EntryId, servers: readonly string[]) => string;
  readonly cutOff: (leader: string, servers: readonly string[]) => string;
  /** Puts one sentence after another. */
  readonly join: (first: string, second: string) => string;
  readonly tenureName: (leader: string, term: number) => string;
  readonly winName: (leader: string, term: number) => string;
  /** Why the votes went to a server with this log. */
  readonly winningLog: (log: TermLog) => string;
  readonly winsWithout: (entry: EntryId) => string;
  readonly leads: (leader: string, term: number) => string;
  /** `conflict` is the leader's entry at the first index at which the logs differ. */
  readonly beforeOverwrite: (
    entry: EntryId,
    followers: readonly string[],
    leader: string,
    conflict: EntryId,
  ) => StopText;
  /** The moment at which the servers hold the question's logs. */
  readonly logs: (elections: number) => StopText;
  readonly elected: (server: string, term: number) => Omit<StopText, 'name'>;
  /** The final text when no log has the entry. */
  readonly lost: (entry: EntryId) => Omit<StopText, 'name'>;
  /** The final text when every log has the entry. */
  readonly kept: (entry: EntryId) => Omit<StopText, 'name'>;
}

export interface LogDemoWordsWithTenureText extends LogDemoWords {
  readonly tenure: (tenure: PlayedTenure) => Omit<StopText, 'name'>;
}

/**
 * Builds a scenario that plays `tenures` from empty disks, with a stop after each tenure. `languages` maps language codes
 * to the scenario's text.
 *
 * If `future` is given, the scenario opens at the end of `tenures`. It then stops after each election and after each
 * leader has sent its entries. If the goal is to lose an entry, it also stops before that entry is overwritten.
 */
export function scenarioFromTenures(
  languages: Readonly<Record<string, LogDemoWordsWithTenureText>>,
  question: LogQuestion,
  tenures: readonly LeaderTenure[],
  future?: LogDemoGoalAndTenures,
  commandFor?: CommandSource,
): ScenarioDocument {
  const write = (text: (words: LogDemoWordsWithTenureText) => string) =>
    Object.fromEntries(Object.entries(languages).map(([code, words]) => [code, text(words)]));
  const endOf = (
    at: number,
    text: (words: LogDemoWordsWithTenureText) => Omit<StopText, 'name'>,
  ) => ({
    at,
    title: write((words) => text(words).title),
    why: write((words) => text(words).why),
  });
  const stopOf = (
    at: number,
    text: (words: LogDemoWordsWithTenureText) => StopText,
  ): ScenarioStop => ({
    name: write((words) => text(words).name),
    ...endOf(at, text),
  });
  const stopAfter = (tenure: PlayedTenure) =>
    stopOf(tenure.at, (words) => ({
      name: words.tenureName(serverName(tenure.leader), tenure.term),
      title: words.tenure(tenure).title,
      why: withCut(words, tenure, words.tenure(tenure).why),
    }));
  const lostEntry = future?.goal.kind === 'lose' ? future.goal.entry : null;
  const futureStopsOf = (tenure: PlayedTenure): ScenarioStop[] =>
    momentsOfTenure(tenure, lostEntry).map(({ at, text, logs }) => ({
      ...stopOf(at, text),
      ...highlightTargetOf(lostEntry, logs),
    }));

  const player = new LeaderTenureSimulator(question, commandFor);
  const past = player.playPast(tenures);
  const reachedAt = player.pause();
  const describeLogs = (words: LogDemoWordsWithTenureText) => words.logs(tenures.length);
  const describeOpening = (words: LogDemoWordsWithTenureText) => {
    const text = describeLogs(words);
    return { ...text, why: words.join(text.why, words.timers) };
  };
  const stops = future
    ? [
        { ...stopOf(reachedAt, describeOpening), ...highlightTargetOf(lostEntry, question.logs) },
        ...player.playFuture(future.tenures).flatMap(futureStopsOf),
      ]
    : past.map(stopAfter);
  const logs = future ? player.logs : question.logs;
  const end = future
    ? endOf(player.pause(), (words) => describeOutcome(words, future))
    : endOf(reachedAt, describeLogs);
  return {
    ...documentOf(player.script.origin),
    ...(future && { from: reachedAt }),
    runDescription: {
      name: null,
      title: write((words) => titleOf(words, future?.goal)),
      watch: write((words) => words.join(words.watch, words.timers)),
      expect: null,
      stops: stops.slice(-MAX_STOPS),
      end: { ...end, expect: claimsOfLogs(logs) },
    },
  };
}

/** Appends a sentence about the partition that is visible at the end of a tenure, if there is one. */
function withCut(words: LogDemoWords, { leader, cutOff }: PlayedTenure, text: string): string {
  if (cutOff.length === 0) return text;
  return words.join(text, words.cutOff(serverName(leader), cutOff.map(serverName))).trim();
}

function titleOf({ titles }: LogDemoWords, goal: LogDemoGoal | undefined): string {
  if (goal === undefined) return titles.occur;
  return goal.kind === 'elect'
    ? titles.elect(serverName(goal.server))
    : titles[goal.kind](goal.entry);
}

/** Returns a highlight target for all copies of the entry, or nothing if no log has it. */
function highlightTargetOf(
  entry: EntryId | null,
  logs: TermLogs,
): { readonly about?: HighlightTarget } {
  const [holder] = entry === null ? [] : holdersOf(logs, entry);
  if (entry === null || holder === undefined) return {};
  return { about: { entry: entry.index, on: serverName(holder) } };
}

interface TenureMoment {
  readonly at: number;
  readonly logs: TermLogs;
  readonly text: (words: LogDemoWordsWithTenureText) => StopText;
}

/**
 * Returns the moments of a future tenure at which the scenario stops. `lostEntry` is the entry whose loss the scenario
 * demonstrates, if any.
 */
function momentsOfTenure(tenure: PlayedTenure, lostEntry: EntryId | null): readonly TenureMoment[] {
  const changesLogs = tenure.appended > 0 || tenure.sentUpTo.some((index) => index > 0);
  return [
    winOf(tenure, lostEntry),
    ...(lostEntry === null ? [] : firstOverwriteOf(tenure, lostEntry)),
    ...(changesLogs ? [replicationOf(tenure, lostEntry)] : []),
  ];
}

function winOf(tenure: PlayedTenure, lostEntry: EntryId | null): TenureMoment {
  const log = logOf(tenure.logsBefore, tenure.leader);
  const lacksEntry = lostEntry !== null && !hasEntry(log, lostEntry);
  return {
    at: tenure.wonAt,
    logs: tenure.logsBefore,
    text: (words) => ({
      name: words.winName(serverName(tenure.leader), tenure.term),
      title: words.tenure(tenure).title,
      why: lacksEntry
        ? words.join(words.winningLog(log), words.winsWithout(lostEntry))
        : words.winningLog(log),
    }),
  };
}

/** The servers that have the entry before the tenure, and not after it. */
function losersOf(tenure: PlayedTenure, entry: EntryId): number[] {
  const remaining = holdersOf(logsAfterTenure(tenure.logsBefore, tenure), entry);
  return holdersOf(tenure.logsBefore, entry).filter((server) => !remaining.includes(server));
}

function firstOverwriteOf(tenure: PlayedTenure, entry: EntryId): readonly TenureMoment[] {
  const { logsBefore: logs, leader, overwrites } = tenure;
  const losers = losersOf(tenure, entry);
  const overwrite = overwrites.find(({ followers }) =>
    followers.some((one) => losers.includes(one)),
  );
  if (overwrite === undefined) return [];
  const followers = overwrite.followers.filter((one) => losers.includes(one)).map(serverName);
  const leaderLog = logOf(logsAfterTenure(logs, tenure), leader);
  const common = commonPrefixLength(leaderLog, logOf(logs, losers[0] ?? 0));
  const conflict = { index: common + 1, term: leaderLog[common] ?? 0 };
  const text = (words: LogDemoWordsWithTenureText) =>
    words.beforeOverwrite(entry, followers, serverName(leader), conflict);
  return [{ at: overwrite.at, logs, text }];
}

function replicationOf(tenure: PlayedTenure, lostEntry: EntryId | null): TenureMoment {
  const leader = serverName(tenure.leader);
  const losers = lostEntry === null ? [] : losersOf(tenure, lostEntry).map(serverName);
  const isOverwritten = lostEntry !== null && losers.length > 0;
  return {
    at: tenure.at,
    logs: logsAfterTenure(tenure.logsBefore, tenure),
    text(words) {
      const { why } = words.tenure(tenure);
      return {
        name: words.tenureName(leader, tenure.term),
        title: words.leads(leader, tenure.term),
        why: withCut(
          words,
          tenure,
          isOverwritten ? words.join(why, words.overwritten(lostEntry, losers)) : why,
        ),
      };
    },
  };
}

function describeOutcome(words: LogDemoWords, { goal, tenures }: LogDemoGoalAndTenures) {
  if (goal.kind === 'elect')
    return words.elected(serverName(goal.server), tenures.at(-1)?.term ?? 0);
  return goal.kind === 'lose' ? words.lost(goal.entry) : words.kept(goal.entry);
}

const claimsOfLogs = (logs: TermLogs): RunClaim[] =>
  logs.map((log, server) => ({ log, on: [serverName(server)] }));

/**
 * Builds a free-play scenario that starts from the disk contents after `tenures`. The disks include currentTerm and
 * votedFor, so that no term can get a second leader. They also say what the tenures have committed, so that the safety
 * check notices its loss. If the question names a leader, that server still leads.
 */
export function freePlayFromTenures(
  question: LogQuestion,
  tenures: readonly LeaderTenure[],
  setup: Pick<Origin, 'settings' | 'capabilities'> = {},
): ScenarioDocument {
  const player = new LeaderTenureSimulator(question);
  player.playPast(tenures);
  let moment = createFirstMoment(player.script.origin);
  while (moment.world.events < player.script.world.events) moment = nextMoment(moment);
  const { committedUpTo: committed = 0, term } = findLastCommit(moment.commits) ?? {};
  const disks = serversOf(question.logs).map((server): InitialDisk => {
    const { currentTerm, votedFor, log } = player.node(server);
    const hasCommitted = log.has(committed) && log.at(committed).term === term;
    return { currentTerm, votedFor, log: log.slice(1), ...(hasCommitted && { committed }) };
  });
  const agenda = (question.crashed ?? []).map((server) => ({
    at: 0,
    command: { do: 'kill', node: serverName(server) } as const,
  }));
  const leader = question.leader === undefined ? {} : { leader: serverName(question.leader) };
  return documentOf({ ...setup, seed: 1, nodes: disks.length, disks, ...leader, agenda });
}

const documentOf = (origin: Origin): ScenarioDocument => ({
  run: { origin, branches: [RUN_FILE_DEFAULTS.branch] },
  view: RUN_FILE_DEFAULTS.view,
});
