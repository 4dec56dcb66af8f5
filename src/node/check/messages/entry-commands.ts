import type { AppendEntries } from '../../../core/raft/messages.js';
import { findClientCommand } from '../../dialect/commands.js';
import { wrongCommand, type CommandOrigin, type Violation } from './violations.js';

/** The command of every entry that has been on the network. By Log Matching, an index and a term determine it. */
export class EntryCommands {
  readonly #known = new Map<string, { readonly command: string; readonly origin: CommandOrigin }>();
  readonly #areShown: boolean;

  /** Unless the node is known to show its commands, only a mix-up of the other leaders' commands is certainly wrong. */
  constructor(areShown: boolean) {
    this.#areShown = areShown;
  }

  receive(request: AppendEntries): void {
    for (const { key, command } of entriesOf(request)) this.#learn(key, command, 'received');
  }

  restart(): void {
    for (const [key, { command }] of this.#known)
      this.#known.set(key, { command, origin: 'restored' });
  }

  judgeAppendEntries(request: AppendEntries): Violation | null {
    for (const { key, index, command } of entriesOf(request)) {
      if (this.#areShown) this.#learn(key, command, 'own');
      const known = this.#known.get(key);
      if (known === undefined || known.command === command) continue;
      const isMixedUp = [...this.#known.values()].some((other) => other.command === command);
      if (this.#areShown || isMixedUp)
        return wrongCommand(index, command, known.command, known.origin);
    }
    return null;
  }

  /** Ignores entries without a client's command, because a server may write its no-op in several ways. */
  #learn(key: string, command: string, origin: CommandOrigin): void {
    if (!this.#known.has(key) && findClientCommand(command) !== undefined)
      this.#known.set(key, { command, origin });
  }
}

const entriesOf = ({ prevLogIndex, entries }: AppendEntries) =>
  entries.map(({ term, command }, i) => {
    const index = prevLogIndex + 1 + i;
    return { key: `${index} ${term}`, index, command };
  });
