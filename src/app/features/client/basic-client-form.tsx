import { useEffect, useId, useState, type ReactNode, type SyntheticEvent } from 'react';
import {
  formatKvCommand,
  toHalfWidth,
  MAX_TYPED_COMMAND_LENGTH,
  parseKvCommand,
  type KvCommandError,
} from '../../../core/kv/command.js';
import { formatFact } from '../../../i18n/headlines.js';
import type { ClientRequest } from '../../../core/server/server.js';
import { CURRENT_LEADER } from '../../../core/simulation/command.js';
import { findLeader, findServer } from '../../../core/simulation/world.js';
import { useApp, useNodeIds, useWords, useAppState } from '../../ui/app-context.js';
import { ErrorBanner } from '../../diagrams/headline/error-banner.js';

/** The reason why a command cannot be sent. */
type SendError = KvCommandError | 'down' | 'no-leader';

/** An error replaces the headline for this long. */
const ERROR_DISPLAY_MS = 8000;

export interface ClientFormProps {
  readonly to?: string | null;
  readonly initialCommand?: string | undefined;
  /** Extra controls for the text in the field, and the function that applies them to a command. */
  readonly renderOptions?: (text: string) => ReactNode;
  readonly buildRequest?: (command: string) => ClientRequest;
}

/** Sends a client request to a given node, or to the leader (null). Without `to`, the user selects the node. */
export function BasicClientForm({
  to: fixedTarget,
  initialCommand,
  renderOptions,
  buildRequest,
}: ClientFormProps) {
  const words = useWords();
  const { raftarium } = useApp();
  const ids = useNodeIds();
  const leader = useAppState((state) => findLeader(state.moment.world)?.id ?? null);
  const [text, setText] = useState('');
  /** Sent if nothing is typed. */
  const [suggestion, setSuggestion] = useState(initialCommand ?? words.client.placeholder);
  const [selectedTarget, setSelectedTarget] = useState(CURRENT_LEADER);
  const [sendError, setSendError] = useState<SendError | null>(null);
  // The selected node may not exist in a smaller cluster.
  const target = fixedTarget === undefined ? selectedTarget : (fixedTarget ?? CURRENT_LEADER);
  const to = ids.includes(target) ? target : CURRENT_LEADER;
  const id = useId();
  const commandText = toHalfWidth(text.trim() === '' ? suggestion : text);
  const isTargetDown = useAppState(
    (state) => findServer(state.moment.world, to)?.status === 'down',
  );
  const noLeader = to === CURRENT_LEADER && leader === null;

  useEffect(() => {
    if (sendError === null) return undefined;
    const timer = setTimeout(() => setSendError(null), ERROR_DISPLAY_MS);
    return () => clearTimeout(timer);
  }, [sendError]);

  // An error disappears once it no longer applies.
  const stillApplies = sendError === 'down' ? isTargetDown : sendError !== 'no-leader' || noLeader;
  const error = sendError !== null && stillApplies ? formatError(sendError) : null;

  function formatError(reason: SendError): string | undefined {
    if (reason === 'down') return words.client.down(to);
    if (reason !== 'no-leader') return words.client.errors[reason];
    return formatFact(words.facts, { kind: 'command-refused', reason: reason, node: null }).why;
  }

  function send(event: SyntheticEvent): void {
    event.preventDefault();
    const parsed = parseKvCommand(commandText);
    const newError = parsed.ok
      ? isTargetDown
        ? 'down'
        : noLeader
          ? 'no-leader'
          : null
      : parsed.error;
    setSendError(newError);
    if (!parsed.ok || newError !== null) return;
    // The canonical form, as in a log. Released versions of the page can only read that form in links.
    const command = formatKvCommand(parsed.command);
    raftarium.dispatch({ do: 'request', to, command, ...buildRequest?.(command) });
    setText('');
    setSuggestion(nextSuggestion(command));
    // In a lecture, the next key more likely comes from the clicker than from typing.
    const { activeElement } = document;
    if (raftarium.store.getState().presenting && activeElement instanceof HTMLElement)
      activeElement.blur();
  }

  return (
    <form className="client-form" onSubmit={send} noValidate>
      {fixedTarget === undefined && (
        <select
          data-field="client"
          aria-label={words.client.label}
          value={to}
          onChange={(event) => {
            setSelectedTarget(event.target.value);
            setSendError(null);
          }}
        >
          <option value={CURRENT_LEADER}>{words.client.toLeader(leader)}</option>
          {ids.map((node) => (
            <option key={node} value={node}>
              {node}
            </option>
          ))}
        </select>
      )}
      <span className="client-field">
        <input
          aria-label={words.client.command}
          aria-invalid={error !== null}
          aria-describedby={error === null ? undefined : id}
          placeholder={suggestion}
          value={text}
          maxLength={MAX_TYPED_COMMAND_LENGTH}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          onChange={(event) => {
            setText(event.target.value);
            setSendError(null);
          }}
        />
      </span>
      {error != null && <ErrorBanner id={id}>{error}</ErrorBanner>}
      <button type="submit" disabled={noLeader}>
        {words.client.send}
      </button>
      {renderOptions?.(commandText)}
    </form>
  );
}

/** Suggests the next command: `SET x = 5` is followed by `SET x = 6`. */
function nextSuggestion(text: string): string {
  return text.replace(/^(SET \S+ = )(\d{1,6})$/, (_, head: string, value: string) => {
    return `${head}${Number(value) + 1}`;
  });
}
