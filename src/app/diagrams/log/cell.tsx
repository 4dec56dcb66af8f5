import type { Messages } from '../../../i18n/en/messages.js';
import { shortCommand } from '../../../i18n/short.js';
import type { Entry } from '../../../core/raft/node.js';
import { isRunning, type Server } from '../../../core/server/server.js';
import { useApp, useMessages } from '../../ui/app-context.js';
import { onPress } from '../space-time/press.js';
import { termClass } from '../../ui/terms.js';
import type { Look } from './looks.js';
import { loadCauses } from '../../features/causes/lazy.js';

interface Props {
  readonly node: string;
  readonly entry: Entry;
  readonly index: number;
  readonly state: keyof Messages['log']['states'];
  readonly look?: Look | undefined;
}

export function stateIn(server: Server, index: number): Props['state'] {
  if (server.status === 'down') return 'kept';
  if (!isRunning(server)) return 'seen';
  return index <= server.node.commitIndex ? 'committed' : 'stored';
}

/** An entry in a log. Pressing it highlights its causes. */
export function Cell({ node, entry, index, state, look }: Props) {
  const words = useMessages();
  const { raftarium } = useApp();
  const label = words.log.cell(
    index,
    look?.told ?? entry.command,
    entry.term,
    words.log.states[state],
  );
  const press = onPress(() => {
    void loadCauses().then(({ explainEntry }) => explainEntry(raftarium, node, index));
  });
  return (
    <span
      className={`cell ${state} ${termClass(entry.term)} ${look?.kind ?? ''}`}
      role="button"
      tabIndex={-1}
      aria-label={words.log.cellOf(node, label)}
      title={label}
      {...press}
    >
      {entry.term < 0 ? (
        // Only the position of this entry is known.
        <code>?</code>
      ) : (
        <>
          <code>{look?.text ?? shortCommand(entry.command)}</code>
          <small>
            <i>t</i>
            {entry.term}
          </small>
        </>
      )}
    </span>
  );
}
