import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../../src/app/diagrams/headline/current-headline.js';
import { subjectMessagesOf } from '../../../../src/app/diagrams/subject/message-subject.js';
import { STARTER_SCENARIOS } from '../../../../src/app/features/course/scenarios/scenario-order.js';
import { activeStops } from '../../../../src/app/store/playback/scenario-stops.js';
import { visibleVerdicts } from '../../../../src/app/store/playback/visible-verdicts.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { findLeader, type Origin } from '../../../../src/core/simulation/world.js';
import { en } from '../../../../src/i18n/en/words.js';
import { formatVerdict } from '../../../../src/i18n/format-verdict.js';
import { localizeText } from '../../../../src/i18n/localized-text.js';
import { visibleTallies } from '../../../../src/teaching/annotations/server-annotations.js';
import { loadScenario } from '../../../../src/teaching/scenarios/load-scenario.js';
import { scenarioAt } from '../../../support/opened-scenario.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { sampleSize } from '../../../support/sample-size.js';
import { crash, isolate, write } from '../../../support/short-runs.js';
import { factPattern } from '../../../support/words.js';

const headlineOf = (page: Raftarium) => currentHeadline(page.store.getState(), en);
const titleOf = (page: Raftarium): string => headlineOf(page).title.replaceAll(/\s/g, ' ');

const notesOf = (page: Raftarium): readonly string[] =>
  visibleVerdicts(page.store.getState()).map(
    ({ node, phrase }) => `${node} ${formatVerdict(en.verdicts, phrase)}`,
  );

/** Presses → until nothing more will change, and returns the titles. */
function stepToRest(page: Raftarium): readonly string[] {
  const titles: string[] = [];
  do {
    expect(titles.length).toBeLessThan(30);
    page.stepOver(1);
    titles.push(titleOf(page));
  } while (!page.store.getState().isAtRest);
  return titles;
}

function stepUntil(page: Raftarium, title: RegExp): void {
  for (let presses = 0; !title.test(titleOf(page)); presses++) {
    expect(presses).toBeLessThan(12);
    page.stepOver(1);
  }
}

function pageAtRest(origin: Origin): Raftarium {
  const page = createRaftarium(origin, returningVisitorPreferences);
  stepToRest(page);
  return page;
}

function pageAfterWrite(origin: Origin): Raftarium {
  const page = pageAtRest(origin);
  page.dispatch(write(1));
  return page;
}

function pageAfterCrash(): Raftarium {
  const page = pageAtRest({ seed: 26, nodes: 5 });
  page.dispatch(crash(findLeader(page.playhead().moment.world)!.id));
  return page;
}

function resultsOf({ store }: Raftarium): readonly string[] {
  const { moment, highlight } = store.getState();
  return visibleTallies(moment.world, highlight, moment).map(({ result }) => result);
}

const pressesOfWrite = (seed: number): number =>
  stepToRest(pageAfterWrite({ seed, nodes: seed % 2 === 0 ? 5 : 3 })).length;

describe('A write', () => {
  it('is stored, committed, learned and at rest after four presses', () => {
    expect(stepToRest(pageAfterWrite({ seed: 23, nodes: 5 }))).toEqual([
      'S1, S3, S4 and S5 store entry 1 from S2.',
      'S2 commits entry 1.',
      'S1, S3, S4 and S5 learn that entry 1 is committed.',
      'S2 has committed x = 1.',
    ]);
  });

  it('rests after at most four presses with any seed', { tags: 'slow' }, () => {
    const seeds = Array.from({ length: sampleSize(100, 400) }, (_, i) => i + 1);
    expect(seeds.filter((seed) => pressesOfWrite(seed) > 4)).toEqual([]);
  });

  it.each([
    ['a reply overtakes another request', { seed: 184, nodes: 5 }],
    ['the commit comes before the last copy', { seed: 39, nodes: 3 }],
  ])('needs no fifth press if %s', (_, origin) => {
    expect(stepToRest(pageAfterWrite(origin))).toHaveLength(4);
  });

  it('keeps the count of copies that are not a majority yet', () => {
    const page = pageAtRest({ seed: 23, nodes: 5 });
    page.dispatchAll([crash('S1'), crash('S3'), crash('S4'), write(1)]);
    expect(stepToRest(page).join()).toContain('that makes 2');
  });

  it('keeps the steps of the leader’s records in Replication, where one note names every follower', () => {
    const page = pageAfterWrite({ seed: 101, nodes: 5 });
    page.store.setState({ chosenView: 'replication' });
    stepUntil(page, /records that S2 and S4 have entry 1/);
    expect(notesOf(page).join()).toContain('notes that S2 and S4 have entry 1');
    page.stepOver(1);
    expect(titleOf(page)).toMatch(/^S\d sends heartbeats to announce that entry 1 is committed/);
  });

  it('says what the first entry still waits for, in a round as in a single message', () => {
    const [ofRound, ofMessage] = (['round', 'message'] as const).map((stepSize) => {
      const page = pageAfterWrite({ seed: 23, nodes: 5 });
      page.updatePreferences({ stepSize });
      page.stepOver(1);
      return headlineOf(page).why;
    });
    expect(ofRound).toMatch(factPattern('awaits-copies', { leader: 'S2', from: 1 }));
    expect(ofMessage).toBe(ofRound);
  });
});

it('The step that overrules a write says so, and its row in Story opens that step', () => {
  const page = pageAtRest({ seed: 23, nodes: 5 });
  const leader = findLeader(page.playhead().moment.world)!.id;
  page.dispatchAll([isolate(leader), write(1, leader)]);
  stepUntil(page, /leads term 2/);
  page.dispatch(write(2, findLeader(page.playhead().moment.world)!.id));
  stepToRest(page);
  page.seekOutcome(
    [...page.branch().tip.record.outcomes].find(({ kind }) => kind === 'lost-write')!,
  );
  expect(titleOf(page)).toMatch(/commits entry 1/);
  expect(headlineOf(page).why).toMatch(/x\s=\s1 is lost/);
});

describe('A split vote', () => {
  it('is not forgotten by the headline about the next leader, which blames no earlier timeout', () => {
    const page = pageAfterCrash();
    stepToRest(page);
    expect(titleOf(page)).toMatch(/took over in term 3/);
    expect(headlineOf(page).why).not.toContain('started an election');
  });

  it('leaves the tallies open while the votes travel, and then shows both counts and no message', () => {
    const page = pageAfterCrash();
    stepUntil(page, /S1 votes for S3, while S5 votes for S2/);
    expect(resultsOf(page)).toEqual(['open', 'open']);
    page.stepOver(1);
    expect(resultsOf(page)).toEqual(['split', 'split']);
    expect(notesOf(page)).toEqual(['S2 split: 2 of 5 votes', 'S3 split: 2 of 5 votes']);
    expect(subjectMessagesOf(page.store.getState())).toEqual([]);
  });

  it('opens at the step that announces it from its row in Story', () => {
    const page = pageAfterCrash();
    stepToRest(page);
    page.seekOutcome(
      [...page.branch().tip.record.outcomes].find(({ kind }) => kind === 'split-election')!,
    );
    expect(titleOf(page)).toMatch(/^Split vote in term 2/);
  });

  it.each([
    ['split-vote', 145, ['S1 split: 2 of 4 votes', 'S2 split: 2 of 4 votes']],
    ['split-after-crash', 356, ['S2 split: 2 of 5 votes', 'S3 split: 2 of 5 votes']],
  ] as const)('has both counts at its stop in %s', (name, time, notes) => {
    const page = scenarioAt(name);
    page.goToStop(activeStops(page.store.getState()).find(({ at }) => at === time)!);
    expect(notesOf(page)).toEqual(notes);
  });

  it('ends with a note for the winner', () => {
    const page = pageAfterCrash();
    stepUntil(page, /leads term 3/);
    expect(notesOf(page)).toEqual(['S5 wins: 3 of 5 votes']);
  });
});

it('The step at which a cluster comes to rest says that nothing more will change', () => {
  const page = pageAtRest({ seed: 23, nodes: 5 });
  page.dispatch({ do: 'isolate', node: 'S2' });
  stepToRest(page);
  expect(headlineOf(page).why).toContain(en.headline.quiet.atRest);
});

it.each([...STARTER_SCENARIOS, 'split-vote', 'split-after-crash'] as const)(
  'In %s, a question on the way to a stop was first asked at the stop before',
  (name) => {
    const { stops = [], end } = loadScenario(name).runDescription ?? {};
    for (const language of ['en', 'zh'] as const) {
      const unasked = [...stops, end].flatMap((stop, i) => {
        const watch = localizeText(stop?.watch ?? '', language);
        const { title = '', why = '' } = stops[i - 1] ?? {};
        const isAsked = [title, why].some((text) => localizeText(text, language).endsWith(watch));
        return /[?？]$/.test(watch) && !isAsked ? watch : [];
      });
      expect(unasked).toEqual([]);
    }
  },
);
