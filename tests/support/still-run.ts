import type { CapabilityName } from '../../src/core/raft/capabilities.js';
import { listNextEventChoices } from '../../src/core/simulation/next-event-choices.js';
import type { Origin } from '../../src/core/simulation/world.js';
import { TestRun } from './test-run.js';

/** A run in which the clock never moves, and which begins with an election that S1 starts. */
export class StillRun extends TestRun {
  constructor(capabilities: readonly CapabilityName[], origin: Partial<Origin> = {}) {
    super({ seed: 1, capabilities, ...origin });
    this.timeOut('S1');
  }

  get messages() {
    return listNextEventChoices(this.world).messages;
  }

  /** Delivers all messages and their consequences, except those to or from `ignored`. */
  deliverAll(ignored = '') {
    const next = () => this.messages.find(({ from, to }) => from !== ignored && to !== ignored);
    for (let message; (message = next());) this.do({ do: 'deliver', exchange: message.id });
  }

  /** Delivers messages until one for this path is in flight, and drops that one. */
  dropFirst(path: string) {
    const find = () => this.messages.find((message) => message.path === path);
    while (find() === undefined) this.do({ do: 'deliver', exchange: this.messages[0]!.id });
    this.do({ do: 'drop', exchange: find()!.id });
  }

  timeOut(node: string, ignored = '') {
    this.do({ do: 'time-out', node });
    this.deliverAll(ignored);
  }

  beat(times: number) {
    for (let i = 0; i < times; i++) {
      this.do({ do: 'beat', node: 'S1' });
      this.deliverAll();
    }
  }

  request(to: string, command: string, ignored = '') {
    this.do({ do: 'request', to, command });
    this.deliverAll(ignored);
  }
}
