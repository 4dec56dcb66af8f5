import { applyLogUpdate } from '../../../external/live/convert-reported-state.js';
import { Log } from '../../../core/raft/log.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { NodeStepEvent, NodeStepEventInput } from '../../../core/server/node-step-event.js';

/** The size limit for a saved run, which the page and the judge can still open. Three idle servers fill it in 3.5 hours. */
const MAX_SAVED_BYTES = 500_000_000;

/** The run is stored in this many segments. Past the limit, the oldest segment is dropped. */
const SEGMENT_COUNT = 50;

/**
 * A summary that replaces a node's older steps. It holds the last of those steps, the node's full log, and the step
 * input that lists the node's capabilities.
 */
interface CompactedSteps {
  readonly step: NodeStepEvent;
  readonly log: Log;
  readonly input: NodeStepEventInput;
}

/** The beginning of a run that no longer fits into the file. */
export interface DroppedEvents {
  readonly count: number;
  /** When the page received the last of them. */
  readonly until: Date;
}

interface Segment {
  /** The events. A browser keeps a blob outside the page's heap, and can move it to disk. */
  readonly content: Blob;
  /** What is missing once this segment has been dropped. */
  readonly dropped: DroppedEvents;
  /** The nodes' states after its last event. */
  readonly states: readonly CompactedSteps[];
}

const encoder = new TextEncoder();

/** Everything that real processes have reported, as a file that this page and the judge can read. */
export class LiveEventRecorder {
  readonly #maxBytes: number;
  readonly #states = new Map<NodeId, CompactedSteps>();
  readonly #segments: Segment[] = [];
  /** The events after the last segment, and their size. */
  #recent: Uint8Array<ArrayBuffer>[] = [];
  #recentBytes = 0;
  #count = 0;
  /** What replaces the dropped segments at the start of the file. */
  #head: { readonly content: Blob; readonly dropped: DroppedEvents } | null = null;

  constructor(maxBytes = MAX_SAVED_BYTES) {
    this.#maxBytes = maxBytes;
  }

  /** The part of the run that the file lacks, or null if the file is complete. */
  get dropped(): DroppedEvents | null {
    return this.#head?.dropped ?? null;
  }

  add(step: NodeStepEvent): void {
    const event = encoder.encode(formatEvent(step));
    this.#recent.push(event);
    this.#recentBytes += event.length;
    this.#count++;
    this.#compact(step);
    if (this.#recentBytes >= this.#maxBytes / SEGMENT_COUNT) this.#closeSegment();
  }

  /** Returns the recording in the format of `GET /events`. */
  toFile(): Blob {
    return new Blob([...this.#storedParts().map(({ content }) => content), ...this.#recent], {
      type: 'text/plain',
    });
  }

  #storedParts(): readonly { readonly content: Blob }[] {
    return this.#head === null ? this.#segments : [this.#head, ...this.#segments];
  }

  /** Turns the recent events into a segment, and drops old segments until there is room for another one. */
  #closeSegment(): void {
    this.#segments.push({
      content: new Blob(this.#recent),
      dropped: { count: this.#count, until: new Date() },
      states: [...this.#states.values()],
    });
    this.#recent = [];
    this.#recentBytes = 0;
    const room = this.#maxBytes - this.#maxBytes / SEGMENT_COUNT;
    while (this.#storedParts().reduce((sum, { content }) => sum + content.size, 0) > room) {
      const oldest = this.#segments.shift();
      if (oldest === undefined) return;
      const { dropped, states } = oldest;
      const snapshots = states.map(toSnapshotStep).toSorted((a, b) => a.at - b.at);
      const content = new Blob([formatDroppedComment(dropped), ...snapshots.map(formatEvent)]);
      this.#head = { content, dropped };
    }
  }

  #compact(step: NodeStepEvent): void {
    const { node, state, input } = step;
    const before = this.#states.get(node);
    const hasFullState = input.kind === 'start' || input.kind === 'snapshot';
    const log = applyLogUpdate(hasFullState ? Log.empty : (before?.log ?? Log.empty), state.log);
    if (log === null) return;
    this.#states.set(node, {
      step,
      log,
      input: { ...(hasFullState ? input : before?.input), kind: 'snapshot' },
    });
  }
}

/** Formats an event without its values and sessions, which every event repeats and which follow from the logs. */
const formatEvent = (step: NodeStepEvent): string =>
  `data: ${JSON.stringify({ ...step, state: { ...step.state, machine: {}, sessions: undefined } })}\n\n`;

/** In an event stream, a line that starts with a colon is a comment. */
const formatDroppedComment = ({ count, until }: DroppedEvents): string =>
  `: The run was too long for one file. Its first ${count} events are missing, up to ${until.toISOString()}.\n\n`;

function toSnapshotStep({ step, log, input }: CompactedSteps): NodeStepEvent {
  const { length, start, snapshot } = log;
  const fullLog = {
    length,
    from: start + 1,
    entries: [...log],
    ...(snapshot && { start, snapshot }),
  };
  return {
    ...step,
    input,
    sends: [],
    answers: [],
    facts: [],
    state: { ...step.state, log: fullLog },
  };
}
