/* Judges the headlines of a watched run. It reads only their text and the servers' states. */
import type { NodeId } from '../../../src/core/raft/node.js';
import { findServer, type World } from '../../../src/core/simulation/world.js';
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

  later(kind: ServerChange['kind']): readonly ServerChange[] {
    const end = this.#run.actionStarts[this.#shown.action] ?? Infinity;
    return this.#run.changes.filter(
      ({ kind: own, after: { events } }) =>
        own === kind && this.world.events < events && events <= end,
    );
  }

  /** The timeouts of a server since the election of the leader that has just been replaced. */
  timeoutsUnder(leader: NodeId | undefined, node: NodeId): readonly ServerChange[] {
    const win = this.earlier('wins').at(-2);
    return this.earlier('times out').filter(
      ({ id, after }) =>
        win?.id === (leader ?? win?.id) &&
        id === node &&
        after.events > (win?.after.events ?? Infinity),
    );
  }

  /** The worlds just before the timeouts, from this moment on, in which a server's rival leads. */
  comingTimeoutsUnder(leader: NodeId, node: NodeId): readonly World[] {
    const wins = [...this.earlier('wins'), ...this.later('wins')];
    return [...this.earlier('times out').slice(-1), ...this.later('times out')]
      .filter(({ id }) => id === node)
      .map(({ before }) => before)
      .filter(({ events }) => wins.findLast(({ after }) => after.events <= events)?.id === leader);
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

/** With random faults, the next fault is as unforeseeable as the user's next action. */
const keepsLeader: Check = (around) => around.hasRandomFaults || around.later('wins').length === 0;

const leadsToElection: Check = (around) =>
  around.isInterrupted ||
  [...around.later('wins'), ...around.later('times out')].length > 0 ||
  around.earlier('wins').at(-1)?.after.events === around.world.events;

const followsTimeout =
  (holds: (timeout: ServerChange, leader: NodeId) => boolean): Check =>
  (around, { leader, node = '' }) =>
    around.timeoutsUnder(leader, node).some((timeout) => holds(timeout, leader ?? ''));

const recurs =
  (holds: (world: World, leader: NodeId, node: NodeId, values: Values) => boolean): Check =>
  (around, values) => {
    const { leader, node } = values;
    const ids = around.world.servers.map(({ id }) => id);
    const pairs = ids
      .flatMap((a) => ids.map((b) => [a, b] as const))
      .filter(([a, b]) => a !== b && a === (leader ?? a) && b === (node ?? b))
      .filter(([a, b]) => holds(around.world, a, b, values));
    return pairs.some(
      ([a, b]) => around.isInterrupted || around.comingTimeoutsUnder(a, b).length > 0,
    );
  };

const isCycle: Check = (around, { nodes = '' }) =>
  around.isInterrupted ||
  (around.later('wins').length >= 2 &&
    namesIn(nodes).every((id) =>
      around.earlier('times out').some((timeout) => timeout.id === id),
    ) &&
    namesIn(nodes).every((id) =>
      [...around.earlier('times out').slice(-1), ...around.later('times out')].some(
        (timeout) => timeout.id === id,
      ),
    ));

const takes = (world: World, from: NodeId, to: NodeId, ms = '') =>
  String(linkOf(world, from, to).latency[1]) === ms;

/** The forecasts and causes. */
const CHECKS = {
  'still-leads': keepsLeader,
  'majority-remains': keepsLeader,
  'heartbeats-suffice': (around) => around.later('times out').length === 0,
  'heartbeats-prevent-election': keepsLeader,
  'who-leads': leadsToElection,
  'who-takes-over': leadsToElection,
  'keeps-campaigning': (around, { node }) =>
    around.isInterrupted ||
    around.hasRandomFaults ||
    around.later('times out').some(({ id }) => id === node),

  'after-handover': followsTimeout(({ after }) => after.event.kind === 'message'),
  'after-forced-timeout': (around, { node = '' }) =>
    around
      .earlier('times out')
      .some(({ id, after }) => id === node && after.event.kind === 'command'),
  'after-silence': followsTimeout(
    ({ id, before }, leader) =>
      findServer(before, leader)?.status !== 'up' || isCut(before, leader, id),
  ),
  'after-fast-clock': followsTimeout(({ id, before }) => clockOf(before, id) > 1),
  'after-slow-clock': followsTimeout(({ before }, leader) => clockOf(before, leader) < 1),
  'after-late-heartbeat': followsTimeout(({ after }) => after.event.kind !== 'command'),

  'depose-each-other': isCycle,
  'keeps-forcing-elections': isCycle,
  'followers-force-elections': isCycle,
  'each-is-cut-off': recurs((world, a, b) => isCut(world, a, b) && isCut(world, b, a)),
  'each-hears-late': recurs(
    (world, a, b, { ms }) => takes(world, a, b, ms) && takes(world, b, a, ms),
  ),
  'again-by-cut-link': recurs(isCut),
  'again-by-fast-clock': recurs((world, _, node) => clockOf(world, node) > 1),
  'again-by-slow-clock': recurs((world, leader) => clockOf(world, leader) < 1),
  'again-by-lost-messages': recurs((world, leader, node) => linkOf(world, leader, node).loss > 0),
  'again-by-slow-messages': recurs((world, leader, node, { ms }) => takes(world, leader, node, ms)),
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

/** A title may come back only with a command, a change of one of its servers, or another such message. */
function* returningTitles(run: WatchedRun): Generator<string> {
  const titles = titlesOf(run);
  for (const [i, { title, from, first, action }] of titles.entries()) {
    const same = titles.slice(0, i).filter((one) => one.title === title && one.action === action);
    if (same.length === 0) continue;
    const since = titles[i - 1]!.first.events;
    const isNew = ({ events }: World) => since < events && events <= first.events;
    const [subject] = namesIn(title);
    const hasHappenedAgain =
      (/^S\d (replies|has not won)/.test(title) && first.event.kind === 'message') ||
      run.commands.some(isNew) ||
      run.changes.some(({ id, after }) => id === (subject ?? id) && isNew(after));
    if (!hasHappenedAgain) yield `came back at ${from} ms: ${title}`;
    else if (same.length > 1 && first.weather === null)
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

/** Describes every headline that is false, too brief or repetitive. */
export const findHeadlineFaults = (run: WatchedRun): readonly string[] =>
  [falseSentences, unreadableTitles, returningTitles, repeatedNews].flatMap((find) => [
    ...find(run),
  ]);
