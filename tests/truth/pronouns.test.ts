import { beforeAll, describe, expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import {
  headlineForMoment,
  formatSubject,
} from '../../src/app/diagrams/headline/headline-content.js';
import { stopHeadlineOf } from '../../src/app/diagrams/headline/stop-headline.js';
import { isRoutineFact } from '../../src/core/history/fact-priority.js';
import { en, type Words } from '../../src/i18n/en/words.js';
import { loadLanguage } from '../../src/i18n/languages.js';
import type { Headline } from '../../src/i18n/phrases.js';
import { zh } from '../../src/i18n/zh/words.js';
import { chooseStepSubject } from '../../src/teaching/headline/step-subject.js';
import { replaySpan } from '../../src/teaching/spans/span-events.js';
import { summarizeSpan } from '../../src/teaching/spans/summarize-span.js';
import { improviseRun } from '../browser/support/improvised-run.js';
import { openAsItem, statesAtStops } from '../support/drafted-class.js';
import { improvise } from '../support/improvisations.js';
import { runCount } from '../support/sample-size.js';
import { crash, isolate, timeOut } from '../support/short-runs.js';
import { byHand, stageRun, type StagedMove } from '../support/staged-run.js';
import { findLostPronouns } from './pronouns.js';
import { runsOfEveryKind } from './runs.js';
import { scenesOf } from './scene.js';
import { playRandomMoves } from './spans/random-moves.js';

const RUNS = runCount(4, 16);
const MIN_HEADLINES = 50;

/** Collects the lost pronouns of headlines in both languages. Numbers are masked, so that each fault is listed once. */
class PronounChecker {
  readonly lost = new Set<string>();
  readonly texts = new Set<string>();

  check(headlineIn: (words: Words) => Headline): void {
    for (const words of [en, zh]) {
      const headline = headlineIn(words);
      const text = `${headline.title} ${headline.why ?? ''}`;
      if (this.texts.has(text)) continue;
      this.texts.add(text);
      for (const pair of findLostPronouns(headline, words))
        this.lost.add(pair.replaceAll(/\d+/g, '#'));
    }
  }
}

describe('The check of pronouns', () => {
  it.each<readonly [string, string, number, Words]>([
    ['S3 refuses to vote for S2.', 'It has voted. Its timer runs.', 0, en],
    ['You crashed S3.', 'It sends nothing.', 0, en],
    ['S3 refuses to vote for S2.', 'The vote is split. It has voted.', 1, en],
    ['S3 refuses to vote for S2.', 'S2 had asked before. Its timer runs.', 1, en],
    ['S3 and S4 refuse to vote for S2.', 'It has voted.', 1, en],
    ['It has voted.', '', 1, en],
    ['S3 拒绝投票给 S2', '它已投票。', 0, zh],
    ['S3 拒绝投票给 S2', '选票分裂。它已投票。', 1, zh],
  ])('counts the lost pronouns in "%s %s" as %i', (title, why, count, words) => {
    expect(findLostPronouns({ title, why }, words)).toHaveLength(count);
  });
});

describe('The headline of an event that completes a split vote', () => {
  const TWO_CANDIDATES: readonly StagedMove[] = [timeOut('S1'), timeOut('S2'), byHand('S1 → S3')];
  /** S1 and S2 have two votes each, and S5 has not voted. */
  const TIE: readonly StagedMove[] = [...TWO_CANDIDATES, byHand('S2 → S4')];
  const REFUSALS: readonly StagedMove[] = ['S1 → S2', 'S2 → S1', 'S2 → S3', 'S1 → S4'].map((ends) =>
    byHand(ends),
  );

  it.each<readonly [string, number, readonly StagedMove[]]>([
    ['votes and refusals', 4, [...TIE, byHand('S2 → S3'), 30]],
    ['refusals by candidates', 2, [timeOut('S1'), timeOut('S2'), ...REFUSALS.slice(0, 2), 30]],
    ['a third candidate', 5, [...TIE, ...REFUSALS, timeOut('S5'), 30]],
    ['a crash', 5, [...TIE, ...REFUSALS, crash('S5'), 30]],
    ['a freeze', 5, [...TIE, ...REFUSALS, { do: 'freeze', node: 'S5' }, 30]],
    ['a wiped disk', 5, [...TIE, ...REFUSALS, { do: 'wipe', node: 'S5' }, 30]],
    ['a partition', 5, [...TIE, ...REFUSALS, isolate('S5'), 30]],
  ])('has no lost pronoun after %s', (_, nodes, moves) => {
    const run = stageRun(moves, { nodes });
    const checker = new PronounChecker();
    const last = run.branches[0]!.tip.world.events;
    const past = { at: (events: number) => run.at(0, events), peek: run.peek.bind(run, 0) };
    for (const event of replaySpan(past, 0, run.at(0, last)))
      checker.check((words) => formatSubject(chooseStepSubject(summarizeSpan([event])), words));
    expect([...checker.texts].join()).toContain('Split vote');
    expect([...checker.lost]).toEqual([]);
  });
});

describe('No sentence opens with a lost pronoun', { tags: 'slow', timeout: 0 }, () => {
  beforeAll(() => loadLanguage('zh'));

  it('at an event or between events', () => {
    const checker = new PronounChecker();
    for (const { worlds } of runsOfEveryKind(RUNS))
      for (const { moment, after } of scenesOf(worlds)) {
        const { facts } = after.event;
        if (facts.every(isRoutineFact) && after.events % 7 !== 0) continue;
        checker.check((words) => headlineForMoment(moment!, words, facts));
        if (after.events % 3 === 0) checker.check((words) => headlineForMoment(moment!, words, []));
      }
    expect(checker.texts.size).toBeGreaterThan(MIN_HEADLINES);
    expect([...checker.lost]).toEqual([]);
  });

  it('after a step, a delivery or an action', () => {
    const checker = new PronounChecker();
    for (let seed = 1; seed <= 3 * RUNS; seed++) {
      const capabilities = seed % 3 === 0 ? (['pre-vote', 'check-quorum'] as const) : [];
      for (const { page } of playRandomMoves(seed, undefined, capabilities))
        checker.check((words) => currentHeadline(page.store.getState(), words));
    }
    expect(checker.texts.size).toBeGreaterThan(MIN_HEADLINES);
    expect([...checker.lost]).toEqual([]);
  });

  it('during playback', () => {
    const checker = new PronounChecker();
    for (let seed = 1; seed <= RUNS; seed++)
      for (const { now, state } of improvise({ seed, nodes: seed % 2 === 0 ? 3 : 5 }))
        if (now % 500 === 0) checker.check((words) => currentHeadline(state, words));
    expect(checker.texts.size).toBeGreaterThan(MIN_HEADLINES);
    expect([...checker.lost]).toEqual([]);
  });

  it('at a drafted stop', async () => {
    const checker = new PronounChecker();
    for (let seed = 1; seed <= RUNS; seed++) {
      const page = await openAsItem(improviseRun(seed, seed % 2 === 0 ? 3 : 5).document);
      for (const state of statesAtStops(page))
        checker.check((words) => stopHeadlineOf(state, words)!);
    }
    expect(checker.texts.size).toBeGreaterThan(MIN_HEADLINES);
    expect([...checker.lost]).toEqual([]);
  });
});
