/* Exams ask for these reasons, so the page must give them. The other files here check that they are true. */
import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { formatFactHeadline } from '../../src/app/ui/fact-headline.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import type { Origin } from '../../src/core/simulation/world.js';
import { clickedEntryPhrases } from '../../src/i18n/describe/clicked-entry.js';
import { en } from '../../src/i18n/en/words.js';
import { explainClickedEntry } from '../../src/teaching/explain/clicked-entry.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { factPattern, outcomePattern, sideEffectPattern } from '../support/words.js';
import { fastRepairRuns } from './fast-repair-runs.js';

/** Plays a run until a time in ms, and returns the texts of each event. */
function watch(origin: Origin, until: number) {
  const page = createRaftarium(origin, returningVisitorPreferences, {
    lingersAtStops: false,
    pausesAtEnd: false,
  });
  const texts = { stepping: [] as string[], playing: [] as string[], why: [] as string[] };
  while (page.store.getState().moment.world.time < until) {
    page.stepEvent();
    const state = page.store.getState();
    for (const mode of ['stepping', 'playing'] as const) {
      const shown = { ...state, playing: mode === 'playing', isAnimatingHighlight: false };
      const { title, why = '' } = currentHeadline(shown, en);
      texts[mode].push(`${title} ${why}`);
    }
    texts.why.push(
      ...state.moment.world.event.facts.map(
        (fact) => formatFactHeadline(en.facts, fact, state.moment).why ?? '',
      ),
    );
  }
  return { ...texts, moment: page.store.getState().moment };
}

const matching = (pattern: RegExp): unknown => expect.stringMatching(pattern);

const agendaOf = (...commands: readonly (readonly [number, SimulationCommand])[]) =>
  commands.map(([at, command]) => ({ at, command }));

const timeOut = (node: string) => ({ do: 'time-out', node }) as const;

describe('Fast log repair', { tags: 'slow' }, () => {
  it.each([
    [
      'the leader has the conflicting term',
      'tells-conflict',
      { ownTerm: 4, conflictIndex: 1 },
      'hint-shared-term',
      { conflictTerm: 4, last: 3 },
    ],
    [
      'the leader lacks the conflicting term',
      'tells-conflict',
      { ownTerm: 5, conflictIndex: 2 },
      'hint-missing-term',
      { conflictTerm: 5, nextIndex: 2 },
    ],
    [
      'the follower’s log is too short',
      'tells-length',
      { lastLogIndex: 1 },
      'hint-length',
      { last: 1 },
    ],
    ['the follower’s log is empty', 'tells-empty', {}, 'hint-empty', {}],
  ] as const)(
    'gives the report and the leader’s reason when %s',
    (name, report, reported, reason, used) => {
      const { stepping, why } = watch(fastRepairRuns()[name], 300);
      for (const texts of [stepping, why]) {
        expect(texts).toContainEqual(matching(factPattern(report, reported)));
        expect(texts).toContainEqual(matching(factPattern(reason, used)));
      }
      expect(stepping).not.toContainEqual(matching(factPattern('retry-rule')));
    },
  );
});

describe('The end of a split vote', { tags: 'slow' }, () => {
  const tieBreak = outcomePattern('random-timeouts');
  /** The leader crashes, and S2 and S3 each get one more vote. */
  const split = (...later: readonly (readonly [number, SimulationCommand])[]): Origin => ({
    seed: 4,
    nodes: 5,
    agenda: agendaOf(
      [1, timeOut('S1')],
      [100, { do: 'kill', node: 'S1' }],
      [130, { do: 'cut', from: 'S2', to: 'S5' }],
      [130, { do: 'cut', from: 'S3', to: 'S4' }],
      [130, timeOut('S2')],
      [130, timeOut('S3')],
      [170, { do: 'heal-all' }],
      ...later,
    ),
  });

  it.each(['stepping', 'playing'] as const)('is put down to random timeouts when %s', (mode) => {
    const texts = watch(split(), 600)[mode];
    expect(texts).toContainEqual(matching(outcomePattern('split-without')));
    expect(texts).toContainEqual(matching(tieBreak));
  });

  it.each([
    ['a timer is forced', split([200, timeOut('S4')])],
    ['the next timers run out only 4 ms apart', { ...split(), seed: 1 }],
    ['all timeouts are equal', { ...split(), settings: { electionTimeout: [200, 200] } }],
  ] as const)('is not put down to random timeouts when %s', (_, origin) => {
    const { stepping, playing } = watch(origin, 600);
    expect([...stepping, ...playing]).not.toContainEqual(matching(tieBreak));
  });
});

describe('A leftover entry of an old leader', { tags: 'slow' }, () => {
  const origin: Origin = {
    seed: 1,
    agenda: agendaOf(
      [1, timeOut('S1')],
      [100, { do: 'partition', groups: [['S1']] }],
      [100, { do: 'request', to: 'S1', command: 'SET x = 1' }],
      [110, { do: 'kill', node: 'S1' }],
      [130, { do: 'heal-all' }],
      [600, { do: 'restart', node: 'S1' }],
      [1500, { do: 'request', to: 'leader', command: 'SET x = 2' }],
    ),
  };
  const stays = outcomePattern('leftovers-stay', { count: 1 });

  it('is said to stay until the next write when stepping, playing or clicking it', () => {
    const { stepping, playing, moment } = watch(origin, 1200);
    expect(stepping).toContainEqual(matching(factPattern('write-removes-surplus', { count: 1 })));
    expect(playing.at(-1)).toMatch(stays);
    const clicked = clickedEntryPhrases(explainClickedEntry(moment, 'S1', 1)!);
    expect(clicked.map(({ text }) => text)).toContain('stays-until-write');
  });

  it('is no longer mentioned after that write', () => {
    expect(watch(origin, 1700).playing.at(-1)).not.toMatch(stays);
  });
});

describe('A leader that steps down under CheckQuorum', () => {
  const origin: Origin = {
    seed: 1,
    capabilities: ['check-quorum'],
    agenda: agendaOf([1, timeOut('S1')], [100, { do: 'partition', groups: [['S1']] }]),
  };

  it('says what it observed when stepping', () => {
    const text =
      watch(origin, 800).stepping.find((one) => factPattern('leader-steps-down').test(one)) ?? '';
    expect(text).toMatch(factPattern('contact-confirmed', { within: 300 }));
  });

  it('says what it observed when playing', { tags: 'slow' }, () => {
    expect(watch(origin, 800).playing).toContainEqual(matching(sideEffectPattern('heard-too-few')));
  });
});
