/* Judges the headlines of a watched run. It reads only their text and the servers' states. */
import type { NodeId } from '../../../src/core/raft/node.js';
import { findServer, type World, findLeader } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import type { HeadlinePhrase } from '../../../src/i18n/format-headlines.js';
import { splitSentences } from '../claims.js';
import type { ServerChange, ShownHeadline, WatchedRun } from './watch.js';

type Key = HeadlinePhrase['text'];
type Values = Readonly<Record<string, string>>;

const MS_PER_WORD = 60_000 / 238;

/** Matches a template, with a named group for each placeholder. */
function patternOf(key: Key): RegExp {
  const source = en.facts.texts[key]
    .replaceAll(/[.?()]/g, String.raw`\$&`)
    .replaceAll(/\{(\w+)(?:\|([^}]*))?\}/g, (whole, name, forms, at: number, text: string) => {
      if (forms !== undefined) return `(?:${forms})`;
      return text.indexOf(whole) < at ? String.raw`\k<${name}>` : `(?<${name}>[^.?]+?)`;
    });
  return new RegExp(`(?<=^|[.?] )${source}`);
}

/** What the servers did around a headline, between the user's actions before and after it. */
class Surroundings {
  readonly world: World;
  readonly #run: WatchedRun;
  readonly #shown: ShownHeadline;

  constructor(run: WatchedRun, shown: ShownHeadline) {
    [this.#run, this.#shown, this.world] = [run, shown, shown.first];
  }

  get isInterrupted(): boolean {
    return this.#shown.action < this.#run.actionStarts.length;
  }

  get hasRandomFaults(): boolean {
    return this.world.weather !== null;
  }

  earlier(kind: ServerChange['kind']): readonly ServerChange[] {
    return this.#run.changes.filter(
      (change) => change.kind === kind && change.after.events <= this.world.events,
    );
  }

  sinceAction(kind: ServerChange['kind']): readonly ServerChange[] {
    const start = this.#run.actionStarts[this.#shown.action - 1] ?? 0;
    return this.earlier(kind).filter(({ after }) => after.events > start);
  }

  later(kind: ServerChange['kind']): readonly ServerChange[] {
    const end = this.#run.actionStarts[this.#shown.action] ?? Infinity;
    return this.#run.changes.filter(
      ({ kind: own, after: { events } }) =>
        own === kind && this.world.events < events && events <= end,
    );
  }

  /** The worlds just before the timeouts so far in which a server's rival led. */
  timeoutsUnder(leader: NodeId, node: NodeId): readonly World[] {
    return this.earlier('times out')
      .filter(({ id, before }) => id === node && findLeader(before)?.id === leader)
      .map(({ before }) => before);
  }
}

const namesIn = (text: string): readonly NodeId[] => text.match(/S\d/g) ?? [];
const clockOf = ({ oddities }: World, id: NodeId) => oddities.clocks[id] ?? 1;
const isCut = ({ cuts }: World, from: NodeId, to: NodeId) => cuts.includes(`${from}>${to}`);
const linkOf = ({ oddities, settings }: World, from: NodeId, to: NodeId) => ({
  latency: oddities.links[`${from}>${to}`]?.latency ?? settings.latency,
  loss: oddities.links[`${from}>${to}`]?.loss ?? settings.loss,
});

type Check = (around: Surroundings, values: Values) => boolean;

const leadsToElection: Check = (around) =>
  around.isInterrupted ||
  [...around.later('wins'), ...around.later('times out')].length > 0 ||
  around.earlier('wins').at(-1)?.after.events === around.world.events;

const recurs =
  (holds: (world: World, leader: NodeId, node: NodeId, values: Values) => boolean): Check =>
  (around, values) => {
    const { leader, node } = values;
    const ids = around.world.servers.map(({ id }) => id);
    const pairs = ids
      .flatMap((a) => ids.map((b) => [a, b] as const))
      .filter(([a, b]) => a !== b && a === (leader ?? a) && b === (node ?? b))
      .filter(([a, b]) => holds(around.world, a, b, values));
    return pairs.some(([a, b]) => around.timeoutsUnder(a, b).length > 0);
  };

/** Two leaders have been replaced since the user's last action, and each server in the title has timed out since. */
const isCycle: Check = (around, { nodes = '' }) =>
  around.sinceAction('wins').length >= 2 &&
  namesIn(nodes).every((id) =>
    around.sinceAction('times out').some((timeout) => timeout.id === id),
  );

const takes = (world: World, from: NodeId, to: NodeId, ms = '') => {
  const [min, max] = linkOf(world, from, to).latency;
  return min <= Number(ms) && Number(ms) <= max;
};

/** The questions and cycles. `truth.test.ts` checks the causes of single elections. */
const CHECKS = {
  'who-leads': leadsToElection,
  'who-takes-over': leadsToElection,
  'keeps-campaigning': (around, { node }) =>
    around.isInterrupted ||
    around.hasRandomFaults ||
    around.later('times out').some(({ id }) => id === node),
  'depose-each-other': isCycle,
  'keeps-forcing-elections': isCycle,
  'followers-force-elections': isCycle,
  'again-by-rare-heartbeats': recurs(
    ({ settings }, _, __, { ms }) => String(settings.heartbeatInterval) === ms,
  ),
  'each-is-cut-off': recurs((world, a, b) => isCut(world, a, b) && isCut(world, b, a)),
  'each-hears-late': recurs(
    (world, a, b, { ms }) => takes(world, a, b, ms) && takes(world, b, a, ms),
  ),
  'again-by-cut-link': recurs(isCut),
  'again-by-fast-clock': recurs((world, _, node) => clockOf(world, node) > 1),
  'again-by-slow-clock': recurs((world, leader) => clockOf(world, leader) < 1),
  'again-by-lost-heartbeat': recurs((world, leader, node) => linkOf(world, leader, node).loss > 0),
  'again-by-slow-heartbeat': recurs((world, leader, node, { ms }) =>
    takes(world, leader, node, ms),
  ),
  'elections-raise-term': (around) =>
    around
      .later('stops leading')
      .every(
        ({ id, before, after }) =>
          around.world.capabilities.includes('check-quorum') ||
          findServer(after, id)!.node.currentTerm > findServer(before, id)!.node.currentTerm,
      ),
} satisfies Partial<Record<Key, Check>>;

export const CHECKED_KEYS = Object.keys(CHECKS) as readonly (keyof typeof CHECKS)[];
const PATTERNS = new Map(CHECKED_KEYS.map((key) => [key, patternOf(key)]));

const valuesIn = ({ title, why }: ShownHeadline, key: keyof typeof CHECKS): Values | null => {
  const match = PATTERNS.get(key)!.exec(title) ?? PATTERNS.get(key)!.exec(why);
  return match && { ...match.groups };
};

/** Lists the forecasts and causes that a run's headlines contain. */
export const checkedKeysIn = ({ headlines }: WatchedRun): readonly Key[] =>
  CHECKED_KEYS.filter((key) => headlines.some((shown) => valuesIn(shown, key) !== null));

function* falseSentences(run: WatchedRun): Generator<string> {
  for (const shown of run.headlines)
    for (const key of CHECKED_KEYS) {
      const values = valuesIn(shown, key);
      if (values !== null && !CHECKS[key](new Surroundings(run, shown), values))
        yield `false (${key}) at ${shown.from} ms: ${shown.title} ${shown.why}`;
    }
}

/** Joins consecutive headlines that differ only in their second line. */
function titlesOf({ headlines }: WatchedRun): readonly ShownHeadline[] {
  const titles: ShownHeadline[] = [];
  for (const shown of headlines) {
    const last = titles.at(-1);
    if (last?.title === shown.title && last.action === shown.action)
      [last.to, last.last] = [shown.to, shown.last];
    else titles.push({ ...shown });
  }
  return titles;
}

function* unreadableTitles(run: WatchedRun): Generator<string> {
  const titles = titlesOf(run);
  for (const [i, { title, from, to, action }] of titles.entries()) {
    const words = title.split(' ').filter((word) => /\w/.test(word)).length;
    if (titles[i + 1]?.action === action && to - from < words * MS_PER_WORD)
      yield `shown for only ${to - from} ms at ${from} ms: ${title}`;
  }
}

/** One win among repeated timeouts does not show a cycle yet, whether of leaders or of failed elections. */
const winsSince = ({ changes }: WatchedRun, { first }: ShownHeadline, now: World): number =>
  changes.filter(
    ({ kind, after }) =>
      kind === 'wins' && first.events < after.events && after.events <= now.events,
  ).length;

/** A title may come back only with a command, a change of one of its servers, or another such message. */
function* returningTitles(run: WatchedRun): Generator<string> {
  const titles = titlesOf(run);
  for (const [i, { title, from, first, action }] of titles.entries()) {
    const same = titles.slice(0, i).filter((one) => one.title === title && one.action === action);
    if (same.length === 0) continue;
    const previous = titles[i - 1]!;
    // A cycle is named instead of a win, which is told once its leader stays.
    const since = previous.first.events - Number(/ keeps? /.test(previous.title));
    const isNew = ({ events }: World) => since < events && events <= first.events;
    const [subject] = namesIn(title);
    const hasHappenedAgain =
      (/^S\d (replies|has not won)/.test(title) && first.event.kind === 'message') ||
      run.commands.some(isNew) ||
      run.changes.some(({ id, after }) => id === (subject ?? id) && isNew(after));
    if (!hasHappenedAgain) yield `came back at ${from} ms: ${title}`;
    else if (same.length > 1 && first.weather === null && winsSince(run, same.at(-2)!, first) !== 1)
      yield `repeats as a cycle at ${from} ms: ${title}`;
  }
}

function* repeatedNews({ headlines, commands }: WatchedRun): Generator<string> {
  for (const [i, { why, from, first }] of headlines.entries()) {
    const command = commands.findLast(({ events }) => events <= first.events);
    const oldTitles = headlines
      .slice(0, i)
      .filter((one) => one.first.events >= (command?.events ?? 0))
      .flatMap(({ title }) => splitSentences(title));
    const repeated = splitSentences(why).find((sentence) => oldTitles.includes(sentence));
    if (repeated !== undefined) yield `old news in the second line at ${from} ms: ${repeated}`;
  }
}

const longStandstill = ({ standstillMs }: WatchedRun): readonly string[] =>
  standstillMs > 3000 ? [`the clock stood still for ${standstillMs} ms`] : [];

/** Describes every headline that is false, too brief or repetitive, or that holds the clock for too long. */
export const findHeadlineFaults = (run: WatchedRun): readonly string[] =>
  [falseSentences, unreadableTitles, longStandstill, returningTitles, repeatedNews].flatMap(
    (find) => [...find(run)],
  );
