/* Reads what the views say about a run, in English. The rest of the test knows nothing about the page. */
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { explainUnwonTerm, unwonTermPhrases } from '../../../src/app/diagrams/log/vote-outcomes.js';
import { laneEventLabel } from '../../../src/app/diagrams/space-time/diagram-words.js';
import type { Raftarium } from '../../../src/app/store/store.js';
import type { Moment } from '../../../src/core/history/moment.js';
import { outcomesOfTerm } from '../../../src/core/history/record/term-outcomes.js';
import { axisOf } from '../../../src/core/history/run-axis.js';
import { enSpaceTime } from '../../../src/i18n/en/space-time.js';
import { en } from '../../../src/i18n/en/words.js';
import { formatPhrases } from '../../../src/i18n/phrases.js';
import { collectSpaceTimeData } from '../../../src/teaching/explain/space-time-data.js';
import { FRAME_MS } from '../../support/improvisations.js';
import { formatStoryRow, listStoryRows } from '../../support/story-rows.js';
import { enVotes } from '../../../src/i18n/en/votes.js';

export interface Statement {
  readonly view: 'playing' | 'stepping' | 'Story' | 'Votes' | 'Space-time';
  readonly text: string;
  /** The text describes the events from `since` to `event`. */
  readonly since: number;
  readonly event: number;
  /** The term that the text is about, if its place in the view shows it. */
  readonly term?: number;
}

const MAX_FRAMES = 20_000;
/** Between events, a playing headline is read once a second. */
const FRAMES_PER_READING = 1000 / FRAME_MS;

/** Replays the run from its start to the event `end`. */
export function readHeadlines(
  page: Raftarium,
  view: 'playing' | 'stepping',
  end: number,
): readonly Statement[] {
  const statements: Statement[] = [];
  page.waitForHeadlines((state) => currentHeadline(state, en));
  page.seekEvent(0);
  if (view === 'playing') page.play();
  for (let frame = 1; frame < MAX_FRAMES; frame++) {
    const before = page.playhead().moment.world.events;
    if (view === 'playing') page.tick(FRAME_MS, frame * FRAME_MS);
    else page.stepOver(1);
    const event = page.playhead().moment.world.events;
    if (event >= end) return statements;
    if (view === 'playing' && event === before && frame % FRAMES_PER_READING !== 0) continue;
    const { title, why = '' } = currentHeadline(page.store.getState(), en);
    const text = `${title} ${why}`;
    const last = statements.at(-1);
    if (last?.text !== text || last.event !== event)
      statements.push({ view, text, since: Math.max(0, Math.min(before, event - 1)), event });
  }
  throw new Error(`The run did not reach event ${end} while ${view}.`);
}

function readStory(moment: Moment): readonly Statement[] {
  return listStoryRows(moment).map((row) => {
    const { text, detail = '' } = formatStoryRow(row);
    return { view: 'Story', text: `${text}. ${detail}`, since: row.event, event: row.event };
  });
}

/** Returns the label and the reasons of each term without a winner. */
function readVotes({ votes, record, world }: Moment): readonly Statement[] {
  return [...votes]
    .filter(({ leader }) => leader === null)
    .map((one) => {
      const unwon = explainUnwonTerm(one, outcomesOfTerm({ record, votes }, one.term), world);
      const text = `${enVotes[unwon.label]}. ${formatPhrases(en.facts, unwonTermPhrases(unwon))}`;
      return { view: 'Votes', text, since: 0, event: world.events, term: one.term };
    });
}

function readSpaceTime(page: Raftarium, { world }: Moment): readonly Statement[] {
  const end = axisOf(page.branch()).positionOf(world.time, world.events);
  const words = { ...en, spaceTime: enSpaceTime };
  return collectSpaceTimeData(page.run(), page.branch(), 0, end).events.map((one) => ({
    view: 'Space-time',
    text: `${one.node} ${laneEventLabel(one, words)}`,
    since: one.event,
    event: one.event,
  }));
}

/** Reads every view. A row of Votes is listed whenever its text changes. */
export function readViews(page: Raftarium, moments: readonly Moment[]): readonly Statement[] {
  const last = moments.at(-1)!;
  const rows = new Map<number | undefined, string>();
  const votes = moments.flatMap(readVotes).filter(({ term, text }) => {
    const hasChanged = rows.get(term) !== text;
    rows.set(term, text);
    return hasChanged;
  });
  return [
    ...votes,
    ...readStory(last),
    ...readSpaceTime(page, last),
    ...readHeadlines(page, 'stepping', last.world.events),
    ...readHeadlines(page, 'playing', last.world.events),
  ];
}
