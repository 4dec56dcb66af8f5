import { logAfter } from '../../../external/live/replica.js';
import { Log } from '../../../core/raft/log.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { Observation, Observed } from '../../../core/server/event-stream.js';

/** Limit for the kept steps. The older half becomes a snapshot when it is reached. */
const MOST_KEPT = 60_000;

/** A node's older steps, reduced to the last one, the full log, and the input that names its capabilities. */
interface Condensed {
  readonly step: Observation;
  readonly log: Log;
  readonly input: Observed;
}

/** Everything that real processes have reported, as a file that this page and the judge can read. */
export class Recording {
  readonly #snapshots = new Map<NodeId, Condensed>();
  #steps: Observation[] = [];

  add(step: Observation): void {
    if (this.#steps.length >= MOST_KEPT) {
      for (const old of this.#steps.splice(0, MOST_KEPT / 2)) this.#condense(old);
    }
    this.#steps.push(step);
  }

  /** The saved output of `GET /events`. The state machines follow from the logs. */
  *lines(): Generator<string> {
    for (const step of [...Array.from(this.#snapshots.values(), asSnapshot), ...this.#steps]) {
      const { state, ...rest } = step;
      yield `data: ${JSON.stringify({ ...rest, state: { ...state, machine: {} } })}\n\n`;
    }
  }

  #condense(step: Observation): void {
    const { node, state, input } = step;
    const before = this.#snapshots.get(node);
    const opens = input.kind === 'start' || input.kind === 'snapshot';
    const log = logAfter(opens ? Log.empty : (before?.log ?? Log.empty), state.log);
    if (log === null) return;
    this.#snapshots.set(node, {
      step,
      log,
      input: { ...(opens ? input : before?.input), kind: 'snapshot' },
    });
  }
}

function asSnapshot({ step, log, input }: Condensed): Observation {
  const { length, start, snapshot } = log;
  const whole = {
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
    state: { ...step.state, log: whole },
  };
}
