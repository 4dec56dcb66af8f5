import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import type { NodeStepEvent } from '../../core/server/node-step-event.js';
import type { EventPublisher } from './node-routes-backend.js';

const EVENTS_PER_WRITE = 50;

const ENTRIES_PER_WRITE = 1000;

/** A reader's stream. A write resolves when there is room for another one. */
interface EventSink {
  readonly aborted: boolean;
  readonly write: (text: string) => Promise<unknown>;
}

/**
 * Streams every event after sequence number `after` to a reader. Nothing is queued for a slow reader: if its next event
 * has left the buffer, it gets the full state instead. The full state is also sent if `after` is missing, or if `boot`
 * names a different run of the process.
 */
export async function streamNodeEvents(
  publisher: EventPublisher,
  sink: EventSink,
  after: string | undefined,
  boot = publisher.boot,
): Promise<void> {
  const { eventBuffer } = publisher;
  let lastSentSeq = boot === publisher.boot && /^\d+$/.test(after ?? '') ? Number(after) : Infinity;
  while (!sink.aborted) {
    const events = eventBuffer.eventsAfter(lastSentSeq, EVENTS_PER_WRITE);
    const latest = events?.at(-1);
    // Backpressure: the next events are looked up only when the reader has taken these.
    if (events === null) {
      lastSentSeq = await writeFullState(publisher.fullStateEvent(), sink);
    } else if (latest === undefined) {
      await eventBuffer.waitForNext();
    } else {
      lastSentSeq = latest.seq;
      await sink.write(events.map(formatServerSentEvent).join(''));
    }
  }
}

function formatServerSentEvent(event: NodeStepEvent): string {
  return `id: ${event.seq}\ndata: ${JSON.stringify(event)}\n\n`;
}

/**
 * Writes a full-state event and returns its `seq`. A long log is split over several `data:` lines, which the reader
 * joins, so that the node can do other work in between.
 */
async function writeFullState(
  { state, ...event }: NodeStepEvent,
  sink: EventSink,
): Promise<number> {
  const { log, ...rest } = state;
  const { entries, ...logRange } = log;
  const { seq } = event;
  const CLOSING_BRACKETS = ']}}}';
  const withoutEntries = { ...event, state: { ...rest, log: { ...logRange, entries: [] } } };
  let text = `id: ${seq}\ndata: ${JSON.stringify(withoutEntries).slice(0, -CLOSING_BRACKETS.length)}`;
  for (let offset = 0; offset < entries.length && !sink.aborted; offset += ENTRIES_PER_WRITE) {
    if (offset > 0) {
      await sink.write(`${text},\n`);
      await yieldToEventLoop();
      text = 'data: ';
    }
    text += JSON.stringify(entries.slice(offset, offset + ENTRIES_PER_WRITE)).slice(1, -1);
  }
  await sink.write(`${text}${CLOSING_BRACKETS}\n\n`);
  return seq;
}
