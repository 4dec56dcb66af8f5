import type { Moment } from '../../src/core/history/moment.js';
import { enStory } from '../../src/i18n/en/story.js';
import { en } from '../../src/i18n/en/words.js';
import { formatClientRow } from '../../src/i18n/format-client-row.js';
import { formatStoryEvent, type StoryLine } from '../../src/i18n/format-story-event.js';
import { formatStoryOutcome } from '../../src/i18n/format-story-outcome.js';
import type { ClientRow } from '../../src/teaching/story/client-rows.js';
import { mainEventsOf } from '../../src/teaching/story/main-events.js';
import { STORY_LIMITS } from '../../src/teaching/story/merge-events.js';
import type { MainRow } from '../../src/teaching/story/outcome-rows.js';
import { listRowsAfter } from '../../src/teaching/story/story-rows.js';

/** Lists the rows of Main events at a moment, without the conclusions. */
export const listStoryRows = (moment: Moment): readonly (MainRow | ClientRow)[] =>
  listRowsAfter(mainEventsOf(moment.feed, undefined, STORY_LIMITS).items, moment);

export function formatStoryRow(
  row: MainRow | ClientRow,
  story = enStory,
  facts = en.facts,
): StoryLine {
  if (row.kind === 'clients') return formatClientRow(row, story);
  return 'fact' in row
    ? formatStoryEvent(row, story, facts)
    : formatStoryOutcome(row, story, facts);
}

/** Returns the English rows, each with its detail in brackets. */
export const readStory = (moment: Moment): readonly string[] =>
  listStoryRows(moment).map((row) => {
    const { text, detail } = formatStoryRow(row);
    return detail === undefined ? text : `${text} [${detail}]`;
  });
