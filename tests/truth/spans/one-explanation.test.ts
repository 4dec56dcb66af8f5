/* Reaches each step of random runs by stepping, by Story, by a link and by printing, and compares what is shown. */
import { beforeAll, describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { subjectMessagesOf } from '../../../src/app/diagrams/subject/message-subject.js';
import { documentWithStops } from '../../../src/app/features/course/scenarios/document-with-stops.js';
import { createScratchPage } from '../../../src/app/features/sharing/export/scratch-page.js';
import { currentRunPart } from '../../../src/app/features/sharing/hand-out/current-run-part.js';
import { newStopAt } from '../../../src/app/features/teacher-tools/class-editor/scratch-item.js';
import { visibleVerdicts } from '../../../src/app/store/playback/visible-verdicts.js';
import { openRunDocument, toRunDocument } from '../../../src/app/store/runs/run-document.js';
import type { AppState } from '../../../src/app/store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { goToStoryItem } from '../../../src/app/ui/use-story-items.js';
import type { World } from '../../../src/core/simulation/world.js';
import { decodeRunLink, encodeRunLink } from '../../../src/formats/run-link.js';
import { en } from '../../../src/i18n/en/words.js';
import { formatVerdict } from '../../../src/i18n/format-verdict.js';
import { loadLanguage } from '../../../src/i18n/languages.js';
import { wordsForReader } from '../../../src/i18n/words-for-reader.js';
import { visibleTallies } from '../../../src/teaching/annotations/server-annotations.js';
import { mainEventsOf } from '../../../src/teaching/story/main-events.js';
import { openAsItem, statesAtStops, textAtStop } from '../../support/drafted-class.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { runCount } from '../../support/sample-size.js';
import { SEED } from '../../support/seed.js';
import { createRandom, randomCapabilities } from '../runs.js';
import { playRandomMoves } from './random-moves.js';
import {
  writeOf,
  repairAll,
  isolateFollower,
  cutLeaderLink,
  crashLeader,
  replayLecture,
  giveLecture,
  type Demonstration,
  type LiveLecture,
} from '../../support/live-lecture.js';
import { listSummaryRows } from '../../../src/app/features/panels/story/summary-rows.js';
import { historyOfBranch } from '../../../src/app/store/state/playhead.js';
import { formatSubject } from '../../../src/app/diagrams/headline/headline-content.js';
import { goToRow } from '../../../src/app/features/panels/story/row-items.js';
import { crash, write } from '../../support/short-runs.js';
import { applyUserCommand } from '../../../src/core/simulation/apply-command.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';

beforeAll(() => loadLanguage('en'));

/** Paper says "S1 crashes" where the screen says "You crashed S1", so all titles are taken in that form. */
const titleOf = (state: AppState): string =>
  currentHeadline(state, wordsForReader(en)).title.replaceAll(/\s/g, ' ');

const notesOf = (state: AppState): readonly string[] =>
  visibleVerdicts(state).map(({ node, phrase, compared }) =>
    [node, ...[phrase, compared ?? []].flat().map((one) => formatVerdict(en.verdicts, one))].join(
      ' ',
    ),
  );

const shownIn = (state: AppState) => ({
  event: state.moment.world.events,
  title: titleOf(state),
  subject: state.span?.subject?.events.map(({ after }) => after.events),
  servers: state.highlight?.highlightedServers,
  messages: subjectMessagesOf(state).map(({ id }) => id),
  notes: notesOf(state),
});

/** Plays a run with faults. Every other one has capabilities. */
function randomPage(seed: number, moves: number): Raftarium {
  const capabilities = seed % 4 < 2 ? [] : randomCapabilities(createRandom(seed));
  const played = playRandomMoves(seed, ['step'], capabilities);
  for (let count = 1; count < moves; count++) played.next();
  const { page } = played.next().value as { page: Raftarium };
  page.updatePreferences({ skipQuiet: false });
  return page;
}

/** Steps from the start to an event. Returns the state at each step, except where it only rests once more. */
function stepThrough(page: Raftarium, last: number): readonly AppState[] {
  const states: AppState[] = [];
  for (page.seekStart(); page.playhead().moment.world.events < last;) {
    page.stepOver(1);
    const state = page.store.getState();
    const isAgain = states.length > 0 && titleOf(state) === titleOf(states.at(-1)!);
    if (state.span?.subject || (state.span === null && !isAgain)) states.push(state);
  }
  return states;
}

async function openLinkTo(page: Raftarium): Promise<AppState> {
  const read = await decodeRunLink((await encodeRunLink(toRunDocument(page)))!);
  const reader = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  expect(read.ok && openRunDocument(reader, read.value)).toEqual([]);
  return reader.store.getState();
}

/** Compares the routes to each step of a run. Returns the number of steps. */
async function compareRoutes(page: Raftarium): Promise<number> {
  const printed = createScratchPage(page);
  await currentRunPart('Run').open(printed);
  const pages = statesAtStops(printed);
  const last = Math.max(page.branch().tip.world.events, pages.at(-1)!.moment.world.events);
  const states = stepThrough(page, last);
  const steps = new Map(states.map((state) => [state.moment.world.events, shownIn(state)]));

  for (const state of pages) {
    const step = steps.get(state.moment.world.events);
    expect({ ...shownIn(state), title: textAtStop(state).title }).toEqual(step);
  }
  for (const [event, step] of steps) {
    page.seekStart();
    page.seekStep(event);
    expect(shownIn(page.store.getState())).toEqual(step);
    expect(shownIn(await openLinkTo(page))).toEqual(step);
  }
  for (const row of mainEventsOf(page.branch().tip.feed).items) {
    goToStoryItem(page, row);
    const shown = shownIn(page.store.getState());
    expect(shown).toEqual(steps.get(row.event) ?? steps.get(shown.event) ?? shown);
    expect(steps.has(row.event) || shown.subject?.includes(row.event)).toBe(true);
  }
  // Only some steps are printed by default, but a teacher can give a page to any of them.
  const some = states.slice(0, 90);
  const stops = some.map(({ moment: { world } }) => {
    page.seekStep(world.events);
    return newStopAt(page, { at: world.time, events: world.events });
  });
  const item = await openAsItem(documentWithStops(page, 'Mine', stops));
  expect(statesAtStops(item).map(shownIn)).toEqual(some.map(shownIn));
  return steps.size;
}

const DEMONSTRATIONS: readonly Demonstration[] = [
  crashLeader,
  cutLeaderLink,
  isolateFollower,
  repairAll,
  repairAll,
  writeOf('SET x = 1'),
  ({ others }) => crash(others[0]!),
  ({ leader }) => [{ do: 'isolate', node: leader }, write(9, leader)],
];

const isPossible = (world: World, command: SimulationCommand): boolean =>
  applyUserCommand(world, { at: world.time, command }).event.facts[0]?.kind !== 'command-refused';

function randomLecture(seed: number): LiveLecture {
  const { pick } = createRandom(seed);
  const demonstrate: Demonstration = (roles) =>
    pick(
      DEMONSTRATIONS.map((one) => [one(roles)].flat()).filter(
        (commands) => commands.length > 0 && commands.every((one) => isPossible(roles.world, one)),
      ),
    );
  const demonstrations = Array.from({ length: 5 }, () => demonstrate);
  const capabilities = seed % 3 === 0 ? (['pre-vote'] as const) : [];
  return giveLecture({ seed, nodes: seed % 2 === 0 ? 3 : 5, capabilities }, ...demonstrations);
}

/** These rests say what a step just before them has said. */
const REPETITIONS = /has committed|^S\d leads term \d+\.$|still leads|^Too few|^No .*majority/;
const CYCLES = /deposing|keeps? starting|cannot win while|pre-vote has no/;

const withoutRepeatedRests = (states: readonly AppState[]): readonly AppState[] =>
  states.filter((one, i) => !(one.isAtRest && titleOf(one) === titleOf(states[i - 1]!)));

/**
 * Checks that a replay takes the presses of the live lecture, in both directions, and that Story and the pages have its
 * conclusions and cycles. Returns their titles.
 */
async function compareWithLiveRun({ page, states }: LiveLecture): Promise<readonly string[]> {
  const isStep = (state: AppState): boolean =>
    !((state.span === null || state.recap?.kind === 'cycle') && REPETITIONS.test(titleOf(state)));
  const live = withoutRepeatedRests(states).filter(isStep);
  const last = page.branch().tip.world.events;
  expect(withoutRepeatedRests(replayLecture(page)).filter(isStep).map(shownIn)).toEqual(
    live.map(shownIn),
  );
  const backwards: AppState[] = [];
  for (page.seekStep(last); page.playhead().moment.world.events > 0; page.stepOver(-1))
    backwards.unshift(page.store.getState());
  expect(withoutRepeatedRests(backwards).filter(isStep).map(shownIn)).toEqual(live.map(shownIn));

  const summaries = live.filter(({ span, recap }) => span === null || recap?.kind === 'cycle');
  const rows = listSummaryRows(page.branch(), historyOfBranch(page.run(), page.branch().id));
  for (const summary of summaries) {
    const row = rows.find(({ event }) => event === summary.moment.world.events)!;
    expect(row && formatSubject(row, en).title).toBe(currentHeadline(summary, en).title);
    goToRow(page, row);
    expect(shownIn(page.store.getState())).toEqual(shownIn(summary));
  }
  const printed = createScratchPage(page);
  await currentRunPart('Run').open(printed);
  const pages = statesAtStops(printed).map((state) => textAtStop(state).title);
  // Pages name a cycle once, whereas stepping names it again after each request.
  expect(pages).toEqual(expect.arrayContaining(summaries.map(titleOf)));
  await compareRoutes(page);
  return summaries.map(titleOf);
}

const namesIn = (text: string): readonly string[] => text.match(/S\d/g) ?? [];

/** True if a reply with a vote or a refusal is on its way to a candidate. */
const awaitsReply = ({ exchanges }: World, id: string, term: number): boolean =>
  exchanges.some(
    ({ path, from, phase, request, lost, reply }) =>
      path === '/request_vote' &&
      from === id &&
      request.term === term &&
      phase === 'reply' &&
      lost === null &&
      reply?.failure === null,
  );

/** `titles` are those of the run's steps so far. */
function findPictureFaults(state: AppState, titles: string): readonly string[] {
  const { moment, highlight, span } = state;
  const [title, notes] = [titleOf(state), notesOf(state).join('; ')];
  const early = visibleTallies(moment.world, highlight, moment).filter(
    ({ node, term, result }) =>
      (result === 'split' || result === 'lost') &&
      awaitsReply(moment.world, node, term) &&
      !new RegExp(`(Split vote in|${node} cannot win) term ${term}\\b`).test(titles),
  );
  const [, acting = ''] = /^((?:S\d, )*S\d and S\d) /.exec(title) ?? [];
  const [, repliers = ''] =
    /(?:records that|tries again with) ((?:S\d, )*S\d and S\d)/.exec(title) ?? [];
  const unnamed = namesIn(acting + repliers).filter((id) => notes !== '' && !notes.includes(id));
  const counts = [...notes.matchAll(/(S\d) split: (\d) of (\d)/g)];
  const isMiscounted = counts.some(([, id, count, size]) => {
    const { candidacy, peers } = moment.world.servers.find((one) => one.id === id)!.node;
    return candidacy?.granted.length !== Number(count) || peers.length + 1 !== Number(size);
  });
  const isWin = span?.subject?.events.at(-1)?.fact.kind === 'became-leader';
  return [
    ...early.map(({ node }) => `${node}’s tally is struck out too early`),
    ...unnamed.map((id) => `No note names ${id}`),
    isMiscounted && 'A count is wrong',
    title.startsWith('Split vote') && !notes.includes('split:') && 'The split has no note',
    isWin && !notes.includes('wins') && 'The win has no note',
  ].flatMap((fault) => (fault ? `${fault}: ${title} (${notes})` : []));
}

const SEEDS = Array.from({ length: runCount(8, 80) }, (_, i) => SEED * 10_000 + i);

describe('A step', () => {
  it('has one subject by stepping, by Story, by a link and in print', async () => {
    expect(await compareRoutes(randomPage(5, 10))).toBeGreaterThan(5);
  });

  it(
    'keeps its subject if a page shows the real votes inside its round of pre-votes',
    { tags: 'slow' },
    async () => {
      expect(await compareRoutes(randomPage(10_018, 60))).toBeGreaterThan(20);
    },
  );

  it.each(SEEDS)(
    'has one subject by every route in random run %i',
    { tags: 'slow' },
    async (seed) => {
      expect(await compareRoutes(randomPage(seed, 60))).toBeGreaterThan(20);
    },
  );

  it(
    'is reached by every route if it is a conclusion or a cycle, and an action follows',
    { tags: 'slow' },
    async () => {
      const lecture = giveLecture(
        { seed: 1, nodes: 3 },
        crashLeader,
        repairAll,
        cutLeaderLink,
        repairAll,
      );
      expect((await compareWithLiveRun(lecture)).join('\n')).toMatch(
        /took over.*\n.*keep deposing/,
      );
    },
  );

  it(
    'is the same in the replay of random lectures as it was live',
    { tags: 'slow', timeout: 0 },
    async () => {
      const titles: string[] = [];
      for (const seed of SEEDS) titles.push(...(await compareWithLiveRun(randomLecture(seed))));
      for (const summary of [/took over/, CYCLES]) expect(titles.join()).toMatch(summary);
    },
  );

  it('has notes and tallies that agree with its headline', { tags: 'slow' }, () => {
    const runs = Array.from({ length: runCount(30, 200) }, (_, i) => {
      const page = randomPage(SEED * 10_000 + i, 60);
      return stepThrough(page, page.playhead().moment.world.events).filter(({ span }) => span);
    });
    const faults = runs.flatMap((states) => {
      const titles = states.map(titleOf);
      return states.flatMap((state, i) => findPictureFaults(state, titles.slice(0, i + 1).join()));
    });
    expect(faults).toEqual([]);
    const notes = runs.flat().flatMap(notesOf).join('\n');
    for (const note of [/split: \d/, /wins: /]) expect(notes).toMatch(note);
  });
});
