import { setImmediate as turn } from 'node:timers/promises';
import type { Observation } from '../../core/server/event-stream.js';
import type { EventPublisher } from './served.js';

const AT_ONCE = 50;

const ENTRIES_AT_ONCE = 1000;

/** A reader's stream. A write resolves when there is room for another one. */
interface Out {
  readonly aborted: boolean;
  readonly write: (text: string) => Promise<unknown>;
}

/**
 * Sends a reader every event after the `seq` in `after`. Nothing is queued for a slow reader: if its next event has left
 * the buffer, it gets the whole state instead. So does a reader that names another `boot`, or no position.
 */
export async function eventsOf(
  driver: EventPublisher,
  out: Out,
  after: string | undefined,
  boot = driver.boot,
): Promise<void> {
  const { past } = driver;
  let seen = boot === driver.boot && /^\d+$/.test(after ?? '') ? Number(after) : Infinity;
  while (!out.aborted) {
    const news = past.after(seen, AT_ONCE);
    const latest = news?.at(-1);
    // Backpressure: the next events are looked up only when the reader has taken these.
    // oxlint-disable no-await-in-loop
    if (news === null) {
      seen = await tellAll(driver.snapshot(), out);
    } else if (latest === undefined) {
      await past.next();
    } else {
      seen = latest.seq;
      await out.write(news.map(asEvent).join(''));
    }
    // oxlint-enable no-await-in-loop
  }
}

function asEvent(observation: Observation): string {
  return `id: ${observation.seq}\ndata: ${JSON.stringify(observation)}\n\n`;
}

/**
 * Returns the event's `seq`. A long log takes several lines of data, which the reader joins; the node can
 * do other work between them.
 */
async function tellAll({ state, ...observation }: Observation, out: Out): Promise<number> {
  const { log, ...rest } = state;
  const { entries, ...place } = log;
  const { seq } = observation;
  const END = ']}}}';
  const bare = { ...observation, state: { ...rest, log: { ...place, entries: [] } } };
  let text = `id: ${seq}\ndata: ${JSON.stringify(bare).slice(0, -END.length)}`;
  for (let at = 0; at < entries.length && !out.aborted; at += ENTRIES_AT_ONCE) {
    if (at > 0) {
      // oxlint-disable no-await-in-loop
      await out.write(`${text},\n`);
      await turn();
      // oxlint-enable no-await-in-loop
      text = 'data: ';
    }
    text += JSON.stringify(entries.slice(at, at + ENTRIES_AT_ONCE)).slice(1, -1);
  }
  await out.write(`${text}${END}\n\n`);
  return seq;
}
