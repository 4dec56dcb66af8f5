import type { Moment } from '../../src/core/history/moment.js';
import { enStory } from '../../src/i18n/en/story.js';
import { en } from '../../src/i18n/en/words.js';
import { formatStoryEvent, type StoryLine } from '../../src/i18n/format-story-event.js';
import { formatStoryOutcome } from '../../src/i18n/format-story-outcome.js';
import { withActionRows } from '../../src/teaching/story/action-rows.js';
import { mainEventsOf } from '../../src/teaching/story/main-events.js';
import { STORY_LIMITS } from '../../src/teaching/story/merge-events.js';
import { withOutcomeRows, type MainRow } from '../../src/teaching/story/outcome-rows.js';

/** Lists the rows of Main events at a moment, without the conclusions. */
export function listStoryRows(moment: Moment): readonly MainRow[] {
  const { items } = mainEventsOf(moment.feed, undefined, STORY_LIMITS);
  return withActionRows(withOutcomeRows(items, moment.record.outcomes), moment);
}

export const formatStoryRow = (row: MainRow, story = enStory, facts = en.facts): StoryLine =>
  'fact' in row ? formatStoryEvent(row, story, facts) : formatStoryOutcome(row, story, facts);

/** Returns the English rows, each with its detail in brackets. */
export const readStory = (moment: Moment): readonly string[] =>
  listStoryRows(moment).map((row) => {
    const { text, detail } = formatStoryRow(row);
    return detail === undefined ? text : `${text} [${detail}]`;
  });
