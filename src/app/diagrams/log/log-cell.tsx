import type { Words } from '../../../i18n/en/words.js';
import { shortCommand } from '../../../i18n/short-forms.js';
import type { Entry } from '../../../core/raft/node.js';
import { isServerRunning, type Server } from '../../../core/server/server.js';
import { useApp, useWords } from '../../ui/app-context.js';
import { buttonPressProps } from '../space-time/press-props.js';
import { termColorClass } from '../../ui/formatting.js';
import type { EntryAppearance } from './entry-appearance.js';
import { loadCauses } from '../../features/causes/lazy.js';

interface Props {
  readonly node: string;
  readonly entry: Entry;
  readonly index: number;
  readonly state: keyof Words['log']['states'];
  readonly appearance?: EntryAppearance | undefined;
}

export function logCellState(server: Server, index: number): Props['state'] {
  if (server.status === 'down') return 'kept';
  if (!isServerRunning(server)) return 'seen';
  return index <= server.node.commitIndex ? 'committed' : 'stored';
}

/** An entry in a log. Pressing it highlights its causes. */
export function LogCell({ node, entry, index, state, appearance }: Props) {
  const words = useWords();
  const { raftarium } = useApp();
  const label = words.log.cell(
    index,
    appearance?.description ?? entry.command,
    entry.term,
    words.log.states[state],
  );
  const pressProps = buttonPressProps(() => {
    void loadCauses().then(({ explainEntry }) => explainEntry(raftarium, node, index));
  });
  return (
    <span
      className={`cell ${state} ${termColorClass(entry.term)} ${appearance?.className ?? ''}`}
      role="button"
      tabIndex={-1}
      aria-label={words.log.cellOf(node, label)}
      title={label}
      {...pressProps}
    >
      {entry.term < 0 ? (
        // Only the position of this entry is known.
        <code>?</code>
      ) : (
        <>
          <code>{appearance?.text ?? shortCommand(entry.command)}</code>
          <small>
            <i>t</i>
            {entry.term}
          </small>
        </>
      )}
    </span>
  );
}
