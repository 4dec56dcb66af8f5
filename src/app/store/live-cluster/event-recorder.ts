import { applyLogUpdate } from '../../../external/live/convert-reported-state.js';
import { Log } from '../../../core/raft/log.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { NodeStepEvent, NodeStepEventInput } from '../../../core/server/node-step-event.js';

/** The most steps that are kept. At this limit, the older half is compacted into one snapshot for each node. */
const MAX_STEPS = 60_000;

/**
 * A summary that replaces a node's older steps. It holds the last of those steps, the node's full log, and the step
 * input that lists the node's capabilities.
 */
interface CompactedSteps {
  readonly step: NodeStepEvent;
  readonly log: Log;
  readonly input: NodeStepEventInput;
}

/** Everything that real processes have reported, as a file that this page and the judge can read. */
export class LiveEventRecorder {
  readonly #snapshots = new Map<NodeId, CompactedSteps>();
  #steps: NodeStepEvent[] = [];

  add(step: NodeStepEvent): void {
    if (this.#steps.length >= MAX_STEPS) {
      for (const old of this.#steps.splice(0, MAX_STEPS / 2)) this.#compact(old);
    }
    this.#steps.push(step);
  }

  /**
   * Yields the recording in the format of `GET /events`. State machines are omitted, because they can be rebuilt from
   * the logs.
   */
  *lines(): Generator<string> {
    for (const step of [...Array.from(this.#snapshots.values(), toSnapshotStep), ...this.#steps]) {
      const { state, ...rest } = step;
      yield `data: ${JSON.stringify({ ...rest, state: { ...state, machine: {} } })}\n\n`;
    }
  }

  #compact(step: NodeStepEvent): void {
    const { node, state, input } = step;
    const before = this.#snapshots.get(node);
    const hasFullState = input.kind === 'start' || input.kind === 'snapshot';
    const log = applyLogUpdate(hasFullState ? Log.empty : (before?.log ?? Log.empty), state.log);
    if (log === null) return;
    this.#snapshots.set(node, {
      step,
      log,
      input: { ...(hasFullState ? input : before?.input), kind: 'snapshot' },
    });
  }
}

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
