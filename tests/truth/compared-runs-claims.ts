/* Parses the English texts of a comparison, and checks each sentence against the replayed runs. */
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import type { World } from '../../src/core/simulation/world.js';
import {
  describeActionMark,
  describeSetupComparison,
  type ComparedRunText,
} from '../../src/app/features/course/comparison/describe-setup-comparison.js';
import { commandLabel } from '../../src/i18n/command-labels.js';
import { enSetupComparison } from '../../src/i18n/en/setup-comparison.js';
import { en } from '../../src/i18n/en/words.js';
import type { SetupComparison } from '../../src/teaching/comparison/compare-setups.js';
import {
  accountOf,
  factsOf,
  newestLeaderIn,
  replayCluster,
  serverIn,
  type Account,
  type Replay,
} from './compared-runs-replay.js';

/** A kind of sentence, and the check that it is true. In the pattern, `#` is a number and `@` a list of servers. */
type Claims<Subject> = Readonly<Record<string, (subject: Subject, ...parts: string[]) => boolean>>;

const toRegExp = (pattern: string): RegExp =>
  new RegExp(
    `^${pattern
      .replaceAll('#', String.raw`(no|none|\d[\d,]*)`)
      .replaceAll('@', String.raw`(S\d(?:(?:, | and )S\d)*)`)}$`,
    'i',
  );

const count = (text: string): number => (/^no/i.test(text) ? 0 : Number(text.replaceAll(',', '')));
const idsIn = (text: string): readonly string[] => text.match(/S\d/g) ?? [];
const areSame = (one: Iterable<string>, other: Iterable<string>): boolean =>
  new Set(one).symmetricDifference(new Set(other)).size === 0;
const losersOf = ({ diskLosses }: Account, kind: string): readonly string[] =>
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
  'writes never blocked': (run) => run.blockedMs === 0 && !run.isBlockedAtEnd,
  'writes blocked for # ms': (run, ms) => run.blockedMs === count(ms) && !run.isBlockedAtEnd,
  'writes blocked for # ms, and still at the end': (run, ms) =>
    run.blockedMs === count(ms) && run.isBlockedAtEnd,
  'writes blocked for a while(, and still at the end|)': (run, atEnd) =>
    run.blockedMs === null && run.isBlockedAtEnd === (atEnd !== ''),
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

interface Pair {
  readonly before: Account;
  readonly after: Account;
  /** Each action in the user's run and in the other. */
  readonly actions: readonly (readonly [Action, Action])[];
  /** Collects 1 for each stated difference that is a gain, and -1 for each that is a loss. */
  readonly directions: number[];
}

type Figure = (run: Account) => number | null;

const failures: Figure = (run) => run.refused + run.unanswered;
const blockedMs: Figure = (run) => run.blockedMs;
const violations: Figure = (run) => Math.min(1, run.violated.length);
const diskLosers: Figure = (run) => losersOf(run, 'data').length;

/** Checks a sentence of the form "…, instead of …", in which less is better. */
const differs =
  (figure: Figure) =>
  ({ before, after, directions }: Pair, now: string, earlier: string): boolean => {
    directions.push(Math.sign(count(earlier) - count(now)));
    return (
      figure(after) === count(now) &&
      figure(before) === count(earlier) &&
      count(now) !== count(earlier)
    );
  };

/** True if a follower stored entries this long after a win, a command or a sign that its log differs. */
function hasRepairOf({ worlds }: Account, ms: number): boolean {
  const signs = new Set([
    'became-leader',
    'append-refused',
    'entries-deleted',
    'snapshot-installed',
  ]);
  const starts = worlds
    .filter(({ event }) => event.kind === 'command' || event.facts.some((f) => signs.has(f.kind)))
    .map(({ time }) => time);
  const stores = [
    ...factsOf(worlds, 'append-accepted').filter(({ stored }) => stored > 0),
    ...factsOf(worlds, 'snapshot-installed'),
  ];
  return starts.some(
    (start) =>
      stores.some(({ time }) => time >= start && time <= start + ms) &&
      [...stores.map(({ time }) => time), ...starts].includes(start + ms),
  );
}

const haveOtherRandomFaults = ({ before, after }: Pair): boolean =>
  before.randomFaults.length > 0 &&
  after.randomFaults.length > 0 &&
  before.randomFaults.join() !== after.randomFaults.join();

const haveEqual = ({ before, after }: Pair, ...figures: Figure[]): boolean =>
  figures.every((figure) => figure(before) === figure(after));

const HARMS: readonly Figure[] = [
  violations,
  (run) => run.confirmed,
  diskLosers,
  blockedMs,
  failures,
  (run) => run.unconfirmed,
];

const wentTheSameWay = (pair: Pair): boolean =>
  pair.before.leaders.join() === pair.after.leaders.join() &&
  haveEqual(
    pair,
    ...HARMS,
    (run) => run.elections,
    (run) => run.won,
    (run) => run.requests,
    (run) => run.slowestMs,
  );

const REASONS: Claims<Pair> = {
  '(.+) was violated': (pair, property) =>
    pair.after.violated.includes(property) && differs(violations)(pair, '1', '0'),
  '(.+) was no longer violated': (pair, property) =>
    pair.before.violated.includes(property) && differs(violations)(pair, '0', '1'),
  '# confirmed writes? (?:was|were) lost, instead of #': differs((run) => run.confirmed),
  '# unconfirmed writes? (?:was|were) lost, instead of #': differs((run) => run.unconfirmed),
  '# servers? lost data in a crash, instead of #': differs(diskLosers),
  '@ lost (?:its|their|saved) (log|term|data)s? after crashing': (pair, ids, kind) => {
    pair.directions.push(-1);
    return hasLost(pair.after, ids, kind) && pair.before.diskLosses.size === 0;
  },
  'Writes were never blocked, instead of for # ms': (pair, ms) =>
    differs(blockedMs)(pair, '0', ms) && !pair.after.isBlockedAtEnd,
  'Writes were blocked for # ms, instead of not at all': (pair, ms) =>
    differs(blockedMs)(pair, ms, '0') && !pair.before.isBlockedAtEnd,
  'Writes were blocked for # ms, instead of # ms': differs(blockedMs),
  'Writes were still blocked at the end, after # ms in all instead of # ms': (pair, now, earlier) =>
    differs(blockedMs)(pair, now, earlier) && pair.after.isBlockedAtEnd,
  '# requests? failed, instead of #': differs(failures),
  'There (?:was|were) # elections?, instead of #': differs((run) => run.elections),
  'At the end, there (?:was|were) # leaders? without a majority, instead of #': differs(
    (run) => run.cutOff.length,
  ),
  '@ stepped down when it had no majority, instead of still acting as leader': (pair, id) => {
    pair.directions.push(1);
    const { before, after } = pair;
    return after.resigned.includes(id) && !after.cutOff.includes(id) && before.cutOff.includes(id);
  },
  'The slowest answer took # ms, instead of # ms': differs((run) => run.slowestMs),
  'The longest log repair took # ms, instead of # ms': (pair, now, earlier) => {
    pair.directions.push(Math.sign(count(earlier) - count(now)));
    return hasRepairOf(pair.after, count(now)) && hasRepairOf(pair.before, count(earlier));
  },
  'The change made no difference to who led, to the elections or to the requests': wentTheSameWay,
  'Some details differ, but no figure below is clearly better or worse': (pair) =>
    haveEqual(pair, ...HARMS),
  'The random faults differ too, so chance may be the cause': haveOtherRandomFaults,
  'Unlike in your run, @ was (.+) at “(.+)”': ({ actions }, id, role, name) =>
    actions.some(
      ([, action]) =>
        nameOf(action) === name &&
        serversInOtherRole(action).includes(id) &&
        roleIn(action.before!, id) === role,
    ),
  'Unlike in your run, “(.+)” was not possible': ({ actions }, name) =>
    actions.some(
      ([own, action]) =>
        nameOf(action) === name &&
        refusalIn(own.after) === undefined &&
        refusalIn(action.after) !== undefined,
    ),
};

/** True if a harm is half as large again in one run as in the other. No verdict may overlook that. */
const isFarWorse = (one: Account, other: Account): boolean =>
  HARMS.some(
    (harm) => (harm(one) ?? 0) > 1.5 * (harm(other) ?? Infinity) + (harm === blockedMs ? 30 : 0),
  );

const statesOnly = ({ directions }: Pair, ...expected: number[]): boolean =>
  areSame(directions.map(String), expected.map(String));

const VERDICTS: Claims<Pair> = {
  'this run went better': (pair) => statesOnly(pair, 1) && !isFarWorse(pair.after, pair.before),
  'this run went worse': (pair) => statesOnly(pair, -1) && !isFarWorse(pair.before, pair.after),
  'one result is better and another is worse': (pair) =>
    // A caveat can take the place of the second difference. The rows then show it.
    pair.directions.length === 1 ? !wentTheSameWay(pair) : statesOnly(pair, 1, -1),
  'this run went almost the same way': ({ before, after }) =>
    !isFarWorse(before, after) && !isFarWorse(after, before),
  'this run went the same way': wentTheSameWay,
};

/** One action in both runs. `after` is undefined if the row's run has no such command. */
interface Action {
  readonly command: SimulationCommand;
  readonly original: World;
  readonly before: World | undefined;
  readonly after: World | undefined;
  readonly changedSettings: readonly string[];
}

function roleIn(world: World, id: string): string | undefined {
  const server = serverIn(world, id);
  if (server === undefined || server.status === 'down') return server?.status;
  if (server.node.leadership !== null) return 'the leader';
  return server.node.candidacy === null ? 'a follower' : 'a candidate';
}

const nameOf = ({ command }: Action): string => commandLabel(en.commandLabels, command);

const refusalIn = (world: World | undefined): string | undefined =>
  world && factsOf([world], 'command-refused')[0]?.reason;

/** Lists the servers that an action names and that have another role than in the user's run. */
function serversInOtherRole({ command, original, before }: Action): readonly string[] {
  // These lists describe the result of the command. It does not act on the listed servers.
  const named = idsIn(JSON.stringify({ ...command, voters: [], learners: [], peers: [] }));
  return named.filter((id) => before && roleIn(before, id) !== roleIn(original, id));
}

const MARKS: Claims<Action> = {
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
      (action: Action, id: string): boolean =>
        serversInOtherRole(action).includes(id) && roleIn(action.before!, id) === role,
    ]),
  ),
};

const EXTRA_FIGURES: Claims<Pair> = { 'other random faults': haveOtherRandomFaults };

const GROUPS = { TITLES, FIGURES, EXTRA_FIGURES, DETAILS, REASONS, VERDICTS, MARKS };

/** Every kind of sentence that the check knows. */
export const SENTENCE_KINDS: readonly string[] = Object.entries(GROUPS).flatMap(([name, claims]) =>
  Object.keys(claims).map((pattern) => `${name}: ${pattern}`),
);

export interface Findings {
  readonly problems: string[];
  /** The kinds of sentence that occurred. */
  readonly kinds: Set<string>;
  readonly texts: string[];
}

function check<Subject>(
  findings: Findings,
  claims: Claims<Subject>,
  subject: Subject,
  text: string,
  place: string,
): void {
  findings.texts.push(text);
  const [group] = Object.entries(GROUPS).find(([, one]) => one === claims)!;
  for (const [pattern, isTrue] of Object.entries(claims)) {
    const match = toRegExp(pattern).exec(text);
    if (match === null) continue;
    findings.kinds.add(`${group}: ${pattern}`);
    if (!isTrue(subject, ...match.slice(1))) findings.problems.push(`${place}: false: "${text}"`);
    return;
  }
  findings.problems.push(`${place}: not recognized: "${text}"`);
}

const sentencesOf = (text: string | null | undefined): readonly string[] =>
  text ? text.replace(/\.$/, '').split('. ') : [];

function checkRow(findings: Findings, pair: Pair, run: Account, text: ComparedRunText): void {
  const { label, title, figures, why } = text;
  check(findings, TITLES, run, title.replace(`${label}: `, ''), label);
  const [, duration = '', list = ''] = /^In ([\d,]+) ms: (.+)$/.exec(figures) ?? [];
  if (count(duration) !== run.durationMs) findings.problems.push(`${label}: false: "${figures}"`);
  for (const figure of list.split('; ')) {
    if (figure in EXTRA_FIGURES) check(findings, EXTRA_FIGURES, pair, figure, label);
    else check(findings, FIGURES, run, figure, label);
  }
  // A label that only counts the changes is followed by their list, which is no claim about the run.
  const details = sentencesOf(why).slice(/^With \d+ changes$/.test(label) ? 1 : 0);
  for (const detail of details) check(findings, DETAILS, run, detail, label);
  const omitted = [
    run.confirmed > 0 && !/\bconfirmed/.test(figures) && 'the lost confirmed writes',
    run.unconfirmed > 0 && !/unconfirmed/.test(figures) && 'the lost unconfirmed writes',
    run.violated.length > 0 && !details.join().includes('violated') && 'the violation',
    run === pair.after &&
      haveOtherRandomFaults(pair) &&
      !figures.includes('random') &&
      'the other random faults',
  ];
  for (const one of omitted) if (one) findings.problems.push(`${label}: omits ${one}`);
  if (run.blocked.some(({ worlds }) => commitsNewWrite(worlds)))
    findings.problems.push(`${label}: a write is committed while writes are blocked`);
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

const isByUser = ({ event }: World): boolean => event.kind === 'command' && event.by === 'you';

/** Returns the indexes of the worlds in which the user or the script gave a command, without the automatic requests. */
const commandIndexes = ({ worlds }: Replay): readonly number[] =>
  worlds.flatMap(({ event, stream }, i) => {
    if (i === 0 || event.kind !== 'command' || event.by === 'weather') return [];
    return event.command.do === 'request' && stream !== worlds[i - 1]!.stream ? [] : i;
  });

export interface CheckedComparison extends Findings {
  /** Whether both runs have the same leader at the user's first action. It is null if the user's run has none. */
  readonly hasSameLeader: boolean | null;
}

export function checkComparison(comparison: SetupComparison): CheckedComparison {
  const { without, with: changed, to } = comparison;
  const findings: Findings = { problems: [], kinds: new Set(), texts: [] };
  const [original, repeated] = [replayCluster(without, to), replayCluster(changed, to)];
  const commands = commandIndexes(original);
  const byUser = commands.filter((i) => isByUser(original.worlds[i]!));
  const shown = byUser.length > 0 ? commands.filter((i) => i >= byUser[0]!) : commands;

  // The index of each action's world in each run, or undefined if the action is left out.
  function findActions(row: typeof without): readonly (number | undefined)[] {
    const replay = row === without ? original : repeated;
    const left = [...commandIndexes(replay)];
    if (row.marks.length !== shown.length) findings.problems.push('an action has no mark');
    return row.marks.map((mark, n) => {
      const own = original.worlds[shown[n]!]!;
      const isLeftOut = describeActionMark(mark, enSetupComparison, en).endsWith('(left out)');
      const found = left.findIndex((i) => {
        const world = replay.worlds[i]!;
        const { time, event } = world;
        return (
          time === mark.at + row.offset &&
          isByUser(world) === isByUser(own) &&
          event.kind === 'command' &&
          event.command.do === mark.command.do &&
          (!isLeftOut || JSON.stringify(event.command) === JSON.stringify(mark.command))
        );
      });
      return found < 0 ? undefined : left.splice(0, found + 1).at(-1);
    });
  }
  const [ownIndexes, otherIndexes] = [findActions(without), findActions(changed)];

  const actionsIn = ({ worlds }: Replay, indexes: typeof ownIndexes): readonly Action[] =>
    indexes.map((i, n) => ({
      command: without.marks[n]!.command,
      original: original.worlds[shown[n]! - 1]!,
      before: i === undefined ? undefined : worlds[i - 1],
      after: i === undefined ? undefined : worlds[i],
      changedSettings: Object.keys(comparison.change.settings ?? {}),
    }));
  const [ownActions, otherActions] = [
    actionsIn(original, ownIndexes),
    actionsIn(repeated, otherIndexes),
  ];
  for (const row of [without, changed]) {
    for (const [n, mark] of row.marks.entries()) {
      const name = commandLabel(en.commandLabels, mark.command);
      const note = describeActionMark(mark, enSetupComparison, en).replace(name, '');
      check(findings, MARKS, (row === without ? ownActions : otherActions)[n]!, note, name);
    }
  }

  function accountFor(replay: Replay, row: typeof without, indexes: typeof ownIndexes): Account {
    const { worlds } = replay;
    if (byUser.length === 0) return accountOf(replay, 0, worlds[0]!.time, row.offset);
    const from = row.marks[0]!.at + row.offset;
    // The first action may be left out. The part then begins at its time, and before the next action.
    const next = indexes.find((i) => i !== undefined) ?? Infinity;
    const start = worlds.findLastIndex(({ time }, i) => time <= from && i < next);
    return accountOf(replay, start, from, row.offset);
  }
  const pair: Pair = {
    before: accountFor(original, without, ownIndexes),
    after: accountFor(repeated, changed, otherIndexes),
    actions: ownActions.map((action, n) => [action, otherActions[n]!]),
    directions: [],
  };

  const text = describeSetupComparison(comparison, en, 'en');
  checkRow(findings, pair, pair.before, text.without);
  checkRow(findings, pair, pair.after, text.with);
  for (const reason of sentencesOf(text.headline.why))
    check(findings, REASONS, pair, reason, 'headline');
  const verdict = text.headline.title.replace(`${text.with.label}, `, '');
  check(findings, VERDICTS, pair, verdict, 'headline');

  if (original.worlds[0]!.seed !== repeated.worlds[0]!.seed)
    findings.problems.push('the seeds differ');
  const ledFrom = original.worlds.find((world) => newestLeaderIn(world))?.events ?? Infinity;
  const times = otherActions.flatMap(({ after }, n) =>
    after === undefined ? [] : { own: ownActions[n]!.after!, time: after.time },
  );
  // An action that came before the first leader keeps its time instead.
  const delays = times.flatMap(({ own, time }) => (own.events > ledFrom ? time - own.time : []));
  if (new Set(delays).size > 1) findings.problems.push(`the gaps differ: ${delays.join()}`);

  const [leader, other] = [pair.before, pair.after].map((run) => newestLeaderIn(run.worlds[0]!));
  return { ...findings, hasSameLeader: leader === undefined ? null : leader === other };
}
