/* Parses the English rows and action marks of a comparison, and checks each sentence against the replayed runs. */
import {
  describeActionMark,
  describeRows,
  type ComparedRunText,
} from '../../src/app/features/course/comparison/describe-rows.js';
import type { World } from '../../src/core/simulation/world.js';
import { enSetupComparison } from '../../src/i18n/en/setup-comparison.js';
import { en } from '../../src/i18n/en/words.js';
import type { SetupComparison } from '../../src/teaching/comparison/compare-setups.js';
import { COMPARISON_SIDES } from '../../src/teaching/comparison/run-pair.js';
import {
  nameOf,
  refusalIn,
  replayPair,
  roleIn,
  serversInOtherRole,
  type ReplayedAction,
  type ReplayedPair,
} from './compared-runs-actions.js';
import { factsOf, newestLeaderIn, type Account } from './compared-runs-replay.js';
import {
  checkSentence,
  count,
  createSentenceReport,
  idsIn,
  sentencesOf,
  type Claims,
  type SentenceReport,
} from './compared-runs-sentences.js';

const areSame = (one: Iterable<string>, other: Iterable<string>): boolean =>
  new Set(one).symmetricDifference(new Set(other)).size === 0;
export const losersOf = ({ diskLosses }: Account, kind: string): readonly string[] =>
  [...diskLosses].filter((loss) => loss.endsWith(kind)).flatMap(idsIn);
const hasLost = (run: Account, nodes: string, kind: string): boolean =>
  areSame(idsIn(nodes), losersOf(run, kind)) && areSame(idsIn(nodes), losersOf(run, 'data'));
const ledInOrder = (run: Account, ...ids: string[]): boolean => run.leaders.join() === ids.join();

const TITLES: Claims<Account> = {
  'nobody led': (run) => run.worlds.every((world) => newestLeaderIn(world) === undefined),
  '@ led throughout': (run, id) => run.steadyLeader === id && ledInOrder(run, id),
  '@ led': ledInOrder,
  '@ led, then @': ledInOrder,
  '@ led, then @, then @': ledInOrder,
  '@ took turns as leader': (run, ids) =>
    run.leaders.length > 3 && areSame(idsIn(ids), run.leaders),
};

const FIGURES: Claims<Account> = {
  '# elections?': (run, n) => run.elections === count(n) && run.won === count(n),
  '# elections? \\(# won\\)': (run, n, won) => run.elections === count(n) && run.won === count(won),
  'always a working leader': (run) => run.leaderlessMs === 0 && !run.isLeaderlessAtEnd,
  '# ms without a working leader': (run, ms) =>
    run.leaderlessMs === count(ms) && !run.isLeaderlessAtEnd,
  '# ms without a working leader, and none at the end': (run, ms) =>
    run.leaderlessMs === count(ms) && run.isLeaderlessAtEnd,
  'some time without a working leader(, and none at the end|)': (run, atEnd) =>
    run.leaderlessMs === null && run.isLeaderlessAtEnd === (atEnd !== ''),
  'nothing lost': (run) => run.confirmed + run.unconfirmed + run.diskLosses.size === 0,
  '# confirmed writes? lost': (run, n) => run.confirmed === count(n),
  '# unconfirmed writes? lost': (run, n) => run.unconfirmed === count(n),
  '@ lost (?:its|their) (log)s?': hasLost,
  '@ lost (?:its|their) (term)s?': hasLost,
  '@ lost saved (data)': hasLost,
};

const hasRequests = (run: Account, all: string, refused: string, unanswered: string): boolean =>
  [run.requests, run.refused, run.unanswered].join() ===
  [all, refused, unanswered].map(count).join();

const DETAILS: Claims<Account> = {
  '(.+) was violated': (run, property) => run.violated.includes(property),
  'No confirmed write was lost this time': (run) => run.confirmed === 0,
  '@ still acts? as leader, but cannot reach a majority': (run, ids) =>
    areSame(idsIn(ids), run.cutOff),
  '@ stepped down, because it had lost its majority': (run, id) => run.resigned.includes(id),
  'The request was refused': (run) => hasRequests(run, '1', '1', '0'),
  'The request got no answer': (run) => hasRequests(run, '1', '0', '1'),
  'Of # requests, # (?:was|were) refused': (run, all, n) => hasRequests(run, all, n, '0'),
  'Of # requests, # got no answer': (run, all, n) => hasRequests(run, all, '0', n),
  'Of # requests, # (?:was|were) refused and # got no answer': hasRequests,
  'The slowest answer to a client took # ms': (run, ms) => run.slowestMs === count(ms),
};

const MARKS: Claims<ReplayedAction> = {
  '': (action) =>
    action.after !== undefined &&
    refusalIn(action.after) === undefined &&
    serversInOtherRole(action).length === 0,
  ' \\(left out\\)': ({ command, after, changedSettings }) =>
    after === undefined &&
    command.do === 'configure' &&
    Object.keys(command.settings).every((name) => changedSettings.includes(name)),
  ' \\(not possible\\)': ({ after }) => refusalIn(after) !== undefined,
  ' \\(no leader\\)': ({ before, after }) =>
    refusalIn(after) !== undefined && newestLeaderIn(before!) === undefined,
  ...Object.fromEntries(
    ['the leader', 'a follower', 'a candidate', 'down'].map((role) => [
      ` \\(here @ is ${role}\\)`,
      (action: ReplayedAction, id: string): boolean =>
        serversInOtherRole(action).includes(id) && roleIn(action.before!, id) === role,
    ]),
  ),
};

/** Every kind of sentence that the check knows. */
export const SENTENCE_KINDS: readonly string[] = [TITLES, FIGURES, DETAILS, MARKS].flatMap(
  Object.keys,
);

function checkRow(report: SentenceReport, run: Account, text: ComparedRunText): void {
  const { label, title, figures, why } = text;
  checkSentence(report, TITLES, run, title.replace(`${label}: `, ''), label);
  const [, duration = '', list = ''] = /^In ([\d,]+) ms: (.+)$/.exec(figures) ?? [];
  if (count(duration) !== run.durationMs) report.problems.push(`${label}: false: "${figures}"`);
  for (const figure of list.split('; ')) checkSentence(report, FIGURES, run, figure, label);
  // A label that only counts the changes is followed by their list, which is no claim about the run.
  const details = sentencesOf(why).slice(/^With \d+ changes$/.test(label) ? 1 : 0);
  for (const detail of details) checkSentence(report, DETAILS, run, detail, label);
  const omitted = [
    run.confirmed > 0 && !/\bconfirmed/.test(figures) && 'the lost confirmed writes',
    run.unconfirmed > 0 && !/unconfirmed/.test(figures) && 'the lost unconfirmed writes',
    run.violated.length > 0 && !details.join().includes('violated') && 'the violation',
  ];
  for (const one of omitted) if (one) report.problems.push(`${label}: omits ${one}`);
  if (run.leaderless.some(({ worlds }) => commitsNewWrite(worlds)))
    report.problems.push(`${label}: a write is committed without a working leader`);
}

const reachOf = ({ servers, cuts }: World): string =>
  `${servers.map(({ status }) => status).join()} ${cuts.join()}`;

/**
 * True if a write is both stored and committed in these worlds. A leader can collect a majority from followers that it
 * reaches at different times, so a write does not count if a process or a link changes in between.
 */
function commitsNewWrite(worlds: readonly World[]): boolean {
  const commits = factsOf(worlds, 'committed');
  return factsOf(worlds, 'entry-stored').some((write) =>
    commits.some(({ node, from, to, event }) => {
      if (node !== write.node || write.index < from || write.index > to || event < write.event)
        return false;
      const between = worlds.filter(({ events }) => events >= write.event && events <= event);
      return new Set(between.map(reachOf)).size === 1;
    }),
  );
}

/** Checks both rows and their action marks. The pair can be the user's own, or that of a trial. */
export function checkRows(pair: ReplayedPair): SentenceReport {
  const report = createSentenceReport();
  const text = describeRows(pair.comparison, en, 'en');
  for (const side of COMPARISON_SIDES) {
    const { account, actions } = pair[side];
    const { marks } = pair.comparison[side];
    if (marks.length !== pair.actionCount) report.problems.push('an action has no mark');
    for (const [n, mark] of marks.entries()) {
      const name = nameOf(mark.command);
      const note = describeActionMark(mark, enSetupComparison, en).replace(name, '');
      checkSentence(report, MARKS, actions[n]!, note, name);
    }
    checkRow(report, account, text[side]);
  }
  return report;
}

export interface CheckedComparison extends SentenceReport {
  /** Whether both runs have the same leader at the user's first action. It is null if the user's run has none. */
  readonly hasSameLeader: boolean | null;
}

/** Checks the rows of the user's own pair, and that the second run repeats the first. */
export function checkComparison(comparison: SetupComparison): CheckedComparison {
  const pair = replayPair(comparison);
  const report = checkRows(pair);
  const { without: original, with: repeated } = pair;
  if (original.worlds[0]!.seed !== repeated.worlds[0]!.seed)
    report.problems.push('the seeds differ');
  const ledFrom = original.worlds.find((world) => newestLeaderIn(world))?.events ?? Infinity;
  const times = repeated.actions.flatMap(({ after }, n) =>
    after === undefined ? [] : { own: original.actions[n]!.after!, time: after.time },
  );
  // An action that came before the first leader keeps its time instead.
  const delays = times.flatMap(({ own, time }) => (own.events > ledFrom ? time - own.time : []));
  if (new Set(delays).size > 1) report.problems.push(`the gaps differ: ${delays.join()}`);

  const [leader, other] = [original, repeated].map(({ account }) =>
    newestLeaderIn(account.worlds[0]!),
  );
  return { ...report, hasSameLeader: leader === undefined ? null : leader === other };
}
