import { beforeAll, describe, expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { headlineKindOf } from '../../src/app/diagrams/headline/headline-source.js';
import { openRerunWithoutBug } from '../../src/app/features/panels/violations/rerun-without-bug.js';
import { openScenario } from '../../src/app/features/course/scenarios/open-scenario.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { BUG_EDITS } from '../../src/core/edits/bugs.js';
import { type LineEdits } from '../../src/core/edits/editable-lines.js';
import { findOriginalOfRerun } from '../../src/core/history/corrected-rerun.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { createWorld, type Origin, type World } from '../../src/core/simulation/world.js';
import { factTitle } from '../../src/i18n/describe/fact-titles.js';
import { reasonPhrase } from '../../src/i18n/describe/reasons.js';
import { enHeadlines } from '../../src/i18n/en/headlines.js';
import { en } from '../../src/i18n/en/words.js';
import { runSetupOfRepro } from '../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../src/teaching/bug-lab/repros.js';
import { lineExecutionForPanic } from '../../src/teaching/explain/pseudocode/panic-marks.js';
import { PSEUDOCODE_PROCEDURES } from '../../src/teaching/explain/pseudocode/pseudocode-procedures.js';
import { chooseFactReason } from '../../src/teaching/headline/choose-reason.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { mechanicalEdits } from '../teaching/model-check/mechanical-edits.js';
import { ClaimChecker } from './claim-checker.js';
import { panicClaims } from './events/panics.js';
import { RunHistory } from './run-history.js';
import { Scene } from './scene.js';
import type { Phrase } from '../../src/i18n/phrases.js';
import { capabilitiesNeededByEdits } from '../../src/core/edits/edit-requirements.js';

const EVENTS_PER_RUN = 700;
const FRAME_MS = 200;
const MAX_PLAY_MS = 300_000;

/** Edits for kinds of crash that the mechanical edits cause rarely or never. */
const RARE_EDITS: readonly LineEdits[] = [
  { 'log-matches': 'log[prevLogIndex / 2].term ≥ 0' },
  { 'log-matches': 'log[-1].term = 0' },
  { 'follower-commit': 'lastLogIndex + |entries|' },
  { 'match-index': 'nextIndex + 1', commit: 'false' },
  { 'match-index': 'nextIndex + 1', commit: 'true' },
  { commit: 'log[1].term > 0' },
];

const panicIn = ({ event }: World) => event.facts.find((fact) => fact.kind === 'panicked');

/** Yields the crashes in two runs with random faults: one of Figure 2, and one with additions to it. */
function* crashesWith(edits: LineEdits, seed: number): Generator<Scene> {
  for (const additions of [[], ['snapshots', 'fast-backup', 'no-op']] as const) {
    let world = createWorld({
      seed,
      nodes: 3,
      edits,
      capabilities: [...new Set([...additions, ...capabilitiesNeededByEdits(edits)])],
      settings: { snapshotAfter: additions.length > 0 ? 5 : 0 },
      agenda: [
        { at: 0, command: { do: 'weather', strength: 0.8 } },
        { at: 0, command: { do: 'stream', to: 'leader', every: 60 } },
      ],
    });
    for (let i = 0; i < EVENTS_PER_RUN; i++) {
      const before = world;
      world = advanceWorldOneEvent(before);
      if (panicIn(world)) yield new Scene(before, world, new RunHistory(before));
    }
  }
}

describe('A crash caused by a known bug or a generated edit', { tags: 'slow' }, () => {
  const checker = new ClaimChecker(panicClaims, enHeadlines);
  const markedLineCounts = new Set<number>();

  beforeAll(() => {
    const lines = PSEUDOCODE_PROCEDURES.flatMap((procedure) => procedure.lines);
    const generated = mechanicalEdits().map(({ line, text }) => ({ [line]: text }));
    const all = [...RARE_EDITS, ...Object.values(BUG_EDITS), ...generated].map((edits, seed) => ({
      edits,
      seed,
    }));
    for (const { edits, seed } of [...all.splice(0, RARE_EDITS.length), ...all]) {
      for (const scene of crashesWith(edits, seed)) {
        const fact = panicIn(scene.after)!;
        const title: Phrase = factTitle(fact);
        checker.check(
          [title, reasonPhrase(chooseFactReason(fact, scene.moment!)!)],
          scene,
          JSON.stringify(edits),
        );
        const marks = lines.map((line) => fact.cause && lineExecutionForPanic(line, fact.cause));
        markedLineCounts.add(marks.filter((mark) => mark?.panics).length);
      }
    }
  }, 0);

  it('is explained in Raft’s terms', () => {
    expect(checker.unmatched).toEqual([]);
  });

  it('is described truthfully', () => {
    expect(checker.results.filter(({ failures }) => failures > 0)).toEqual([]);
  });

  it('uses each sentence in at least one run', () => {
    expect(checker.results.filter(({ occurrences }) => occurrences === 0)).toEqual([]);
  });

  it('is marked at one line of Rules', () => {
    expect([...markedLineCounts]).toEqual([1]);
  });
});

const open = (origin: Origin): Raftarium => createRaftarium(origin, returningVisitorPreferences);

/** Plays for a second of the run, or until it pauses. */
function play(page: Raftarium): World {
  page.play();
  for (
    let now = 0;
    now < MAX_PLAY_MS && page.store.getState().playing && page.playhead().time < 1000;
    now += FRAME_MS
  )
    page.tick(FRAME_MS, now);
  return page.playhead().moment.world;
}

describe.each([
  [
    'no-bounds-check',
    /read entry 1, but its log was empty.*prevLogIndex, which is 1.*rejects the request/,
  ],
  ['commits-blindly', /its log was empty.*set commitIndex to 1/],
  ['no-op-not-understood', /execute entry 1, which has no command/],
] as const)('The crash from %s', (bug, text) => {
  const origin = runSetupOfRepro(bug, BUG_REPROS[bug]);

  it('stops playback with an explanation', () => {
    const page = open(origin);
    expect(panicIn(play(page))).toBeDefined();
    expect(headlineKindOf(page.store.getState())).toBe('broken');
    const { title, why } = currentHeadline(page.store.getState(), en);
    expect(`${title} ${why}`).toMatch(text);
  });

  it('does not stop a scenario', { tags: 'slow' }, () => {
    const page = open({ seed: 1 });
    openScenario(page, 'first-election');
    const scripted = open(origin);
    const description = page.store.getState().runDescription!;
    const outline = { ...description.outline!, script: [], stops: [] };
    scripted.store.setState({ runDescription: { ...description, outline } });
    play(scripted);
    expect(scripted.playhead().time).toBeGreaterThanOrEqual(1000);
    expect(scripted.playhead().moment.world.servers.some(({ panic }) => panic)).toBe(true);
  });

  it('is gone in a rerun without the edit', async () => {
    const page = open({ ...runSetupOfRepro(null, BUG_REPROS[bug]), edits: BUG_EDITS[bug] });
    play(page);
    const broken = page.branch().id;
    await openRerunWithoutBug(page, page.playhead().moment, 'Fixed');
    expect(findOriginalOfRerun(page.run(), page.branch().id)).toBe(broken);
    expect(play(page).servers.filter(({ panic }) => panic)).toEqual([]);
  });
});
