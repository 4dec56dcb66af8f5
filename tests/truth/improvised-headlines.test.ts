// @module-tag slow
import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import {
  findLeader,
  findServer,
  type Origin,
  type World,
} from '../../src/core/simulation/world.js';
import type { Words } from '../../src/i18n/en/words.js';
import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import { FRAME_MS, improvise, IMPROVISED_SETUPS } from '../support/improvisations.js';
import { languages } from '../support/languages.js';
import { runCount } from '../support/sample-size.js';
import { SEED } from '../support/seed.js';
import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { termIn } from './paper-rules.js';

const RUNS_PER_SETUP = Math.ceil(runCount(12, 40) / 4);
const NAMED_WITHIN_MS = 2000;
/** A result counts if the next action leaves this much time for it. */
const RESULT_MS = 3000;
const MIN_SHOWN_MS = 1000;

/** Any of these sentences tells of something, if it has that name in it. */
interface Expected {
  readonly keys: readonly HeadlinePhrase['text'][];
  readonly name: string;
}

function expectedFor(click: SimulationCommand): Expected {
  const name = 'node' in click ? (click.node ?? '') : '';
  const keys: Partial<Record<SimulationCommand['do'], Expected['keys']>> = {
    request: ['client-wrote', 'requests-came'],
    kill: ['user-killed', 'user-killed-leader'],
    restart: ['user-restarted'],
    'time-out': ['servers-timed-out'],
    transfer: ['handover-began'],
    partition: ['user-cut-off', 'user-cut-off-leader', 'user-cut-off-with-leader'],
    'heal-all': ['you-healed-network'],
  };
  return { keys: keys[click.do]!, name };
}

const RESULT_KEYS = {
  win: [
    'took-over',
    'elected-first',
    'elected-again',
    'was-elected',
    'was-elected-in',
    'is-leading',
    'another-leads',
  ],
  commit: ['write-committed', 'writes-committed'],
  stepDown: ['gave-way', 'has-stepped-down'],
  deletion: [
    'deleted-entry',
    'deleted-entries',
    'deleted-uncommitted-entry',
    'deleted-uncommitted-entries',
    'deleted-various',
    'deleted-uncommitted-various',
    'deleted-to-catch-up',
    'deleted-several-to-catch-up',
  ],
  catchUp: ['has-caught-up', 'have-stored-missing'],
} as const;

const REPAIRS: readonly Expected['keys'][] = [RESULT_KEYS.deletion, RESULT_KEYS.catchUp];

/** The results that someone sees who compares two pictures. */
function resultsBetween(before: World, after: World): readonly Expected[] {
  const leader = findLeader(before)?.node;
  return after.servers.flatMap(({ id: name, node: is, status }) => {
    const was = findServer(before, name)!.node;
    const end = was.log.length;
    const deletion = end > is.log.start && termIn(is.log, end) !== termIn(was.log, end);
    const isAllCommitted = is.commitIndex > was.commitIndex && is.commitIndex === is.log.length;
    const happened = {
      win: is.leadership && !was.leadership,
      commit: is.leadership && isAllCommitted && is.log.last()?.command,
      // A step-down is a result only if no election, whose winner is the result, has caused it.
      stepDown:
        was.leadership &&
        !is.leadership &&
        status === 'up' &&
        after.servers.every(({ node }) => node.candidacy === null),
      deletion,
      catchUp: leader && !deletion && is.commitIndex > end && is.log.length === leader.log.length,
    };
    return Object.entries(RESULT_KEYS).flatMap(([kind, keys]) =>
      happened[kind as keyof typeof happened] ? { keys, name } : [],
    );
  });
}

function says(text: string, { keys, name }: Expected, { facts }: Words): boolean {
  const patterns = keys.map((key) =>
    textPattern(
      facts.texts[key]
        .split('. ')
        .at(-1)!
        .replaceAll(/ ?\{.*?\} ?/g, ANY_VALUE)
        .replace(/[.。]$/, ''),
    ),
  );
  return text
    .split(/(?<=[.?。？])|\n/)
    .some(
      (sentence) => sentence.includes(name) && patterns.some((pattern) => pattern.test(sentence)),
    );
}

function watch(origin: Origin, words: Words) {
  const frames = Array.from(improvise(origin), ({ now, click, state }) => {
    const { title, why = '' } = currentHeadline(state, words);
    return { now, click, world: state.moment.world, title, text: `${title}\n${why}` };
  });
  const actions: { place: string; isNamed: boolean; returns: boolean }[] = [];
  const results: { place: string; isShown: boolean }[] = [];
  for (const [i, { now, click, world }] of frames.entries()) {
    const next = frames.findIndex((frame, j) => j > i && frame.click !== undefined);
    const following = frames.slice(i, next < 0 ? undefined : next);
    const place = `seed ${origin.seed} at ${now} ms`;
    if (click !== undefined) {
      const named = following.map(({ title }) => says(title, expectedFor(click), words));
      const gone = named.indexOf(false, named.indexOf(true));
      // A server can time out again by itself.
      const returns = gone >= 0 && named.includes(true, gone) && click.do !== 'time-out';
      actions.push({
        place,
        returns,
        isNamed: named.slice(0, NAMED_WITHIN_MS / FRAME_MS).includes(true),
      });
    }
    if (i === 0 || following.length * FRAME_MS < RESULT_MS) continue;
    // A click can catch up with earlier events in the same frame, and then leaves no time for their results.
    if (click !== undefined && world.events > frames[i - 1]!.world.events + 1) continue;
    const lastClick = frames.findLast((frame, j) => j <= i && frame.click !== undefined)?.click;
    for (const result of resultsBetween(frames[i - 1]!.world, world)) {
      // The answer to a request keeps the title. The picture shows the repairs on its way.
      if (lastClick?.do === 'request' && REPAIRS.includes(result.keys)) continue;
      const shownMs = FRAME_MS * following.filter(({ text }) => says(text, result, words)).length;
      results.push({
        place: `${place}: ${result.keys[0]} ${result.name}`,
        isShown: shownMs >= MIN_SHOWN_MS,
      });
    }
  }
  return { actions, results, texts: frames.map(({ text }) => text) };
}

describe.each(Object.values(languages))(
  'When a user acts without waiting, the headline in $language',
  (words) => {
    it('names each action once, and nearly all results', { timeout: 0 }, () => {
      const runs = Object.values(IMPROVISED_SETUPS).flatMap((setup, kind) =>
        Array.from({ length: RUNS_PER_SETUP }, (_, i) =>
          watch({ ...setup, seed: SEED * 10_000 + 4 * i + kind }, words),
        ),
      );
      const actions = runs.flatMap((run) => run.actions);
      const results = runs.flatMap((run) => run.results);
      const missed = results.filter(({ isShown }) => !isShown).map(({ place }) => place);
      if (process.env['RUNS'])
        console.log(
          `${actions.length} actions; ${missed.length} of ${results.length} results missed`,
          missed,
        );
      expect(actions.filter(({ isNamed, returns }) => !isNamed || returns)).toEqual([]);
      expect(results.length).toBeGreaterThan(runs.length);
      expect(missed.length / results.length).toBeLessThanOrEqual(0.05);
      // Typed entries have no command that the user has seen.
      expect(
        runs.flatMap(({ texts }) => texts).find((text) => /k\d+ = /.test(text)),
      ).toBeUndefined();
    });
  },
);
