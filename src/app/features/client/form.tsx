import { useEffect, useId, useState, type ReactNode, type SyntheticEvent } from 'react';
import {
  formatCommand,
  halfWidth,
  MAX_TYPED_LENGTH,
  parseCommand,
  type CommandError,
} from '../../../core/kv/command.js';
import { tell } from '../../../i18n/facts.js';
import type { ClientRequest } from '../../../core/server/server.js';
import { LEADER } from '../../../core/simulation/command.js';
import { leaderOf, serverOf } from '../../../core/simulation/world.js';
import { useApp, useIds, useMessages, useSlice } from '../../ui/app-context.js';
import { Complaint } from '../../diagrams/headline/error-banner.js';

/** The reason why a command cannot be sent. */
type Wrong = CommandError | 'down' | 'no-leader';

/** An error replaces the headline for this long. */
const COMPLAINT = 8000;

export interface FormProps {
  readonly to?: string | null;
  readonly first?: string | undefined;
  /** Extra controls for the text in the field, and the function that applies them to a command. */
  readonly options?: (text: string) => ReactNode;
  readonly requestOf?: (command: string) => ClientRequest;
}

/** Sends a client request to a given node, or to the leader (null). Without `to`, the user selects the node. */
export function Form({ to: given, first, options, requestOf }: FormProps) {
  const words = useMessages();
  const { raftarium } = useApp();
  const ids = useIds();
  const leader = useSlice((state) => leaderOf(state.moment.world)?.id ?? null);
  const [text, setText] = useState('');
  /** Sent if nothing is typed. */
  const [sample, setSample] = useState(first ?? words.client.placeholder);
  const [chosen, setChosen] = useState(LEADER);
  const [wrong, setWrong] = useState<Wrong | null>(null);
  // The selected node may not exist in a smaller cluster.
  const wanted = given === undefined ? chosen : (given ?? LEADER);
  const to = ids.includes(wanted) ? wanted : LEADER;
  const id = useId();
  const meant = halfWidth(text.trim() === '' ? sample : text);
  const down = useSlice((state) => serverOf(state.moment.world, to)?.status === 'down');
  const noLeader = to === LEADER && leader === null;

  useEffect(() => {
    if (wrong === null) return undefined;
    const over = setTimeout(() => setWrong(null), COMPLAINT);
    return () => clearTimeout(over);
  }, [wrong]);

  // An error disappears once it no longer applies.
  const stands = wrong === 'down' ? down : wrong !== 'no-leader' || noLeader;
  const error = wrong !== null && stands ? sentenceOf(wrong) : null;

  function sentenceOf(what: Wrong): string | undefined {
    if (what === 'down') return words.client.down(to);
    if (what !== 'no-leader') return words.client.errors[what];
    return tell(words.facts, { kind: 'command-refused', reason: what, node: null }).why;
  }

  function send(event: SyntheticEvent): void {
    event.preventDefault();
    const parsed = parseCommand(meant);
    const found = parsed.ok ? (down ? 'down' : noLeader ? 'no-leader' : null) : parsed.error;
    setWrong(found);
    if (!parsed.ok || found !== null) return;
    // The canonical form, as in a log. Released versions of the page can only read that form in links.
    const command = formatCommand(parsed.command);
    raftarium.dispatch({ do: 'request', to, command, ...requestOf?.(command) });
    setText('');
    setSample(followUp(command));
    // In a lecture, the next key more likely comes from the clicker than from typing.
    const { activeElement } = document;
    if (raftarium.store.getState().presenting && activeElement instanceof HTMLElement)
      activeElement.blur();
  }

  return (
    <form className="client-form" onSubmit={send} noValidate>
      {given === undefined && (
        <select
          data-field="client"
          aria-label={words.client.label}
          value={to}
          onChange={(event) => {
            setChosen(event.target.value);
            setWrong(null);
          }}
        >
          <option value={LEADER}>{words.client.toLeader(leader)}</option>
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
          placeholder={sample}
          value={text}
          maxLength={MAX_TYPED_LENGTH}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          onChange={(event) => {
            setText(event.target.value);
            setWrong(null);
          }}
        />
      </span>
      {error != null && <Complaint id={id}>{error}</Complaint>}
      <button type="submit" disabled={noLeader}>
        {words.client.send}
      </button>
      {options?.(meant)}
    </form>
  );
}

/** Suggests the next command: `SET x = 5` is followed by `SET x = 6`. */
function followUp(text: string): string {
  return text.replace(/^(SET \S+ = )(\d{1,6})$/, (_, head: string, value: string) => {
    return `${head}${Number(value) + 1}`;
  });
}
