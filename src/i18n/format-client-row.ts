import type { ClientRow, RequestEnd } from '../teaching/story/client-rows.js';
import type { StoryWords } from './en/story.js';
import { formatMs } from './format-ms.js';
import type { StoryLine } from './format-story-event.js';
import { commandInSentence } from './short-command-formats.js';

/** Formats a row of the Story tab about what the clients have experienced. */
export function formatClientRow(row: ClientRow, { clients, outcomes }: StoryWords): StoryLine {
  switch (row.about) {
    case 'leaderless':
      return { text: clients.leaderless(formatMs(row.ms)) };
    case 'outage':
      return { text: clients.outage(formatMs(row.ms)), detail: clients.outageDetail(row.refused) };
    case 'no-leader':
      return { text: clients.refused(row.count), detail: clients.noLeader };
    default: {
      const { about, count, command } = row;
      const writes = count === 1 ? commandInSentence(command) : outcomes.writes(count);
      return about === 'lost-write'
        ? { text: outcomes.lost(writes, count), detail: clients.lostUnanswered(count) }
        : { text: outcomes.committed(writes, count), detail: clients.committedUnanswered(count) };
    }
  }
}

/** Formats the note on the row of a request, such as "answered in 30 ms". A row of several describes its last. */
export function formatRequestEnd(
  { status, ms }: RequestEnd,
  count: number,
  { clients }: StoryWords,
): string {
  const text = clients.ends[status](ms === null ? null : formatMs(ms));
  return count > 1 ? clients.last(text) : text;
}
