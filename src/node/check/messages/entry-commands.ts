import type { AppendEntries } from '../../../core/raft/messages.js';
import { findClientCommand } from '../../dialect/commands.js';
import { wrongCommand, type KnownEntry, type Violation } from './violations.js';

/** The command of every entry that has been on the network. By Log Matching, an index and a term determine it. */
export class EntryCommands {
  readonly #known = new Map<string, KnownEntry>();
  readonly #areShown: boolean;

  /** Unless the node is known to show its commands, only a mix-up of the other leaders' commands is certainly wrong. */
  constructor(areShown: boolean) {
    this.#areShown = areShown;
  }

  receive(request: AppendEntries): void {
    for (const [key, entry] of entriesOf(request))
      this.#learn(key, { ...entry, origin: 'received' });
  }

  restart(): void {
    for (const [key, entry] of this.#known) this.#known.set(key, { ...entry, origin: 'restored' });
  }

  judgeAppendEntries(request: AppendEntries): Violation | null {
    for (const [key, { index, command }] of entriesOf(request)) {
      if (this.#areShown) this.#learn(key, { index, command, origin: 'own' });
      const known = this.#known.get(key);
      if (known === undefined || known.command === command) continue;
      const source = [...this.#known.values()].find((other) => other.command === command);
      if (this.#areShown || source !== undefined) return wrongCommand(known, command, source);
    }
    return null;
  }

  /** Ignores entries without a client's command, because a server may write its no-op in several ways. */
  #learn(key: string, entry: KnownEntry): void {
    if (!this.#known.has(key) && findClientCommand(entry.command) !== undefined)
      this.#known.set(key, entry);
  }
}

const entriesOf = ({ prevLogIndex, entries }: AppendEntries) =>
  entries.map(({ term, command }, i) => {
    const index = prevLogIndex + 1 + i;
    return [`${index} ${term}`, { index, command }] as const;
  });
