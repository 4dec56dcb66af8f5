import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { openScenario } from '../../src/app/features/course/scenarios/open-scenario.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { visibleVerdicts } from '../../src/app/store/playback/visible-verdicts.js';
import { BUG_EDITS, type BugName } from '../../src/core/edits/bugs.js';
import { replayEvent, withoutEdits } from '../../src/core/simulation/replay-event.js';
import type { Origin } from '../../src/core/simulation/world.js';
import { en, type Words } from '../../src/i18n/en/words.js';
import { zh } from '../../src/i18n/zh/words.js';
import { ELECT_S1_COMMAND, runSetupOfRepro } from '../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../src/teaching/bug-lab/repros.js';
import { mainEventsOf } from '../../src/teaching/story/main-events.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { runCount } from '../support/sample-size.js';
import { showsConduct } from './conduct.js';
import { runsOfEveryKind, scriptedWorlds, type NamedRun } from './runs.js';
import { Scene, scenesOf } from './scene.js';
import { checkWrongStepClauses, WRONG_STEP_CLAUSES } from './wrong-step-clauses.js';

const RUNS = runCount(10, 40);
const FRAME_MS = 200;

const open = (origin: Origin): Raftarium => createRaftarium(origin, returningVisitorPreferences);

function textOf({ store }: Raftarium, words: Words = en): string {
  const { title, why = '' } = currentHeadline(store.getState(), words);
  return `${title} ${why}`;
}

/** Returns false if no step has such a headline. */
function stepTo(page: Raftarium, text: string | RegExp, steps = 80): boolean {
  const isShown = () => textOf(page).search(text) >= 0;
  for (let i = 0; i < steps && !isShown(); i++) page.stepOver(1);
  return isShown();
}

/** Calls `look` after each frame, for a second of the run or until it pauses. */
function play(page: Raftarium, look: () => void): void {
  page.play();
  for (let now = 0; page.store.getState().playing && page.playhead().time < 1000; now += FRAME_MS) {
    page.tick(FRAME_MS, now);
    look();
  }
}

/** Adds two wrong steps that the other runs lack. */
function* runsWithWrongSteps(): Generator<NamedRun> {
  const bug = 'late-acks-counted';
  const agenda = [
    ...BUG_REPROS[bug].agenda!,
    { at: 170, do: 'deliver', exchange: 5 } as const,
  ].toSorted((a, b) => a.at - b.at);
  const byHand = runSetupOfRepro(bug, { ...BUG_REPROS[bug], agenda });
  yield { name: 'an old reply by hand', worlds: scriptedWorlds(byHand, 0) };
  const edits = { commit: 'count(matchIndex[i] ≥ N) ≥ n and log[N].term = currentTerm' };
  const writes = [60, 100].map(
    (at) => ({ at, do: 'request', to: 'S1', command: 'SET x = 1' }) as const,
  );
  const withoutS3 = runSetupOfRepro(null, {
    breaks: 'committed',
    agenda: [{ at: 0, do: 'kill', node: 'S3' }, ELECT_S1_COMMAND, ...writes],
  });
  yield {
    name: 'a write after a withheld commit',
    worlds: scriptedWorlds({ ...withoutS3, edits }, 0),
  };
  yield* runsOfEveryKind(RUNS);
}

describe.each(Object.keys(BUG_EDITS) as BugName[])(
  'The demonstration of %s',
  { tags: 'slow' },
  (bug) => {
    const origin = runSetupOfRepro(bug, BUG_REPROS[bug]);

    it('has a step that says what correct Raft would do, and a line in the Story that names the bug', () => {
      const page = open(origin);
      expect(stepTo(page, /correct Raft(, it)? would|In Raft/)).toBe(true);
      expect(textOf(page, zh)).toMatch(/Raft|论文/);
      const { feed, world } = page.playhead().moment;
      expect(mainEventsOf(feed).items.at(-1)).toMatchObject({ event: world.events, fact: { bug } });
    });

    it('is not called a bug if the user typed the edit', () => {
      const page = open({ ...runSetupOfRepro(null, BUG_REPROS[bug]), edits: BUG_EDITS[bug] });
      expect(stepTo(page, /With the original rules, it would|Because of an edit|crashed: /)).toBe(
        true,
      );
      expect(textOf(page)).not.toMatch(/bug|correct/i);
      expect(
        visibleVerdicts(page.store.getState())
          .map(({ phrase }) => phrase.text)
          .join(),
      ).not.toContain('has-bug');
    });
  },
);

describe('A deviation', () => {
  it('says that a reply was a rejection, if the leader has counted it as a copy', () => {
    const bug = 'reply-success-ignored';
    const page = open(runSetupOfRepro(bug, BUG_REPROS[bug]));
    expect(stepTo(page, 'although S2 rejected the request')).toBe(true);
    expect(page.playhead().moment.world.event).toMatchObject({
      exchange: { to: 'S2', reply: { body: { success: false } } },
    });
  });

  it('keeps its whole title while the run plays on', () => {
    const bug = 'reply-term-ignored';
    const agenda = BUG_REPROS[bug].agenda!.filter((command) => command.do !== 'request');
    const page = open(runSetupOfRepro(bug, { ...BUG_REPROS[bug], agenda }));
    page.seekBy(155);
    const titles = new Map<number, string>();
    play(page, () => {
      const { moment } = page.store.getState();
      const { title } = currentHeadline(page.store.getState(), en);
      if (title.startsWith('S1 carries on')) titles.set(moment.world.events, title);
      if (titles.size > 1) page.pause();
    });
    const title = 'S1 carries on as leader of term 1, although it gets a reply from term 2.';
    expect([...titles.values()]).toEqual([title, title]);
  });

  it('is not found for an edit that changes nothing', () => {
    expect(
      stepTo(
        open({ seed: 1, edits: { 'election-term': '1 + currentTerm' } }),
        'original rules',
        12,
      ),
    ).toBe(false);
  });

  it.each([
    [
      'log-from-zero',
      'S2 replies with matchIndex 0 as it accepts S1’s entries. In correct Raft, it would reply with matchIndex 1.',
    ],
    ['one-majority', 'wait for a majority of S1, S2 and S3 to confirm entry 2'],
    ['removed-leader-counts-itself', 'wait for a majority of S2, S3 and S4 to confirm entry 2'],
    ['match-is-last-index', 'S1 counts'],
    ['vote-forgotten', 'S3 forgets that it voted for S1 as it crashes.'],
    [
      'late-acks-counted',
      'a reply from term 2. S2 meant entry 1 from term 1, but S1’s entry 1 is now from term 3',
    ],
  ] as const)('names the server and the cause at the first faulty step of %s', (bug, text) => {
    const page = open(runSetupOfRepro(bug, BUG_REPROS[bug]));
    stepTo(page, 'correct Raft');
    expect(textOf(page)).toContain(text);
  });

  it('includes the second vote of a server that forgot its first', () => {
    const bug = 'vote-freed-on-yielding';
    const page = open(runSetupOfRepro(bug, BUG_REPROS[bug]));
    expect(stepTo(page, 'S2 forgets that it voted for itself')).toBe(true);
    expect(stepTo(page, 'S2 votes a second time in term 1')).toBe(true);
    page.dispatch({ do: 'time-out', node: 'S2' });
    expect(stepTo(page, 'one vote per term', 12)).toBe(false);
  });

  it(
    'is highlighted during playback of Figure 8 only for the entry that is later lost',
    { tags: 'slow' },
    () => {
      const page = open({ seed: 1 });
      openScenario(page, 'figure-8-mistake');
      const times = new Set<number>();
      play(page, () => {
        for (const { tone, event } of visibleVerdicts(page.store.getState()))
          if (tone === 'bug') times.add(event.after.time);
      });
      expect([...times]).toEqual([463]);
    },
  );

  // Its length depends on `RUNS`, so it has no time limit.
  it(
    'correctly describes the event both with and without the edit',
    { tags: 'slow', timeout: 0 },
    () => {
      const untrue = new Map<string, string>();
      const seen = new Set<string>();
      for (const { name, worlds } of runsWithWrongSteps()) {
        for (const scene of scenesOf(worlds)) {
          const { before, after, history, moment } = scene;
          if (!moment?.deviations.current) continue;
          const { node, actual, correct } = moment.deviations.current;
          const unedited = new Scene(before, replayEvent(withoutEdits(before), after), history);
          const place = `${name}, event ${after.events}`;
          if (!showsConduct(scene, node, actual)) untrue.set(`does ${actual.does}`, place);
          if (!showsConduct(unedited, node, correct)) untrue.set(`would ${correct.does}`, place);
          for (const [key, isTrue] of checkWrongStepClauses(scene, moment)) {
            seen.add(key);
            if (!isTrue) untrue.set(key, place);
          }
        }
      }
      expect([...untrue]).toEqual([]);
      expect(WRONG_STEP_CLAUSES.filter((key) => !seen.has(key))).toEqual([]);
    },
  );
});
