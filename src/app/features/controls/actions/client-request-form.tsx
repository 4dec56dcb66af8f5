import { useId } from 'react';
import { MAX_TYPED_COMMAND_LENGTH } from '../../../../core/kv/command.js';
import { CURRENT_LEADER_ALIAS } from '../../../../core/simulation/command.js';
import { useWords } from '../../../ui/app-context.js';
import { Form } from '../../../ui/form.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';
import type { ClientRequestDraft } from '../send/use-client-request-draft.js';

interface Props {
  readonly draft: ClientRequestDraft;
  readonly onSent?: () => void;
  readonly sendClassName?: string;
}

/**
 * Renders the text field for a client's request, and the Send button. An error message or the choice of read mode
 * appears next to the field.
 */
export function ClientRequestForm({ draft, onSent, sendClassName }: Props) {
  const words = useWords().client;
  const errorId = useId();
  const { text, to, recipients, suggestion, label, obstacle, error } = draft;
  const valueStart = label.search(/[^ =]*$/);

  function submit(): void {
    if (draft.send()) onSent?.();
  }

  return (
    <Form className="client-form" onSubmit={submit}>
      <input
        className="code-field"
        aria-label={words.command}
        aria-invalid={error !== null}
        aria-describedby={error === null ? undefined : errorId}
        placeholder={suggestion}
        value={text}
        maxLength={MAX_TYPED_COMMAND_LENGTH}
        spellCheck={false}
        autoComplete="off"
        autoCapitalize="off"
        onChange={({ target }) => draft.setText(target.value)}
      />
      {recipients.length > 0 && <ServerPicker draft={draft} />}
      <button
        type="submit"
        data-acts
        data-sends-suggestion={text.trim() === '' || undefined}
        className={sendClassName}
        aria-disabled={obstacle !== null}
        title={obstacle ?? undefined}
      >
        {words.send}{' '}
        <code>
          {label.slice(0, valueStart)}
          <span className="unbroken">{label.slice(valueStart)}</span>
        </code>
        {to !== CURRENT_LEADER_ALIAS && <code translate="no">→ {to}</code>}
      </button>
      {error !== null && (
        <p className="action-hint popup error" id={errorId} role="alert">
          {withNonBreakingPhrases(error)}
        </p>
      )}
      {error === null && text !== '' && draft.readModes.length > 0 && (
        <ReadModePicker draft={draft} />
      )}
    </Form>
  );
}

/** Shows and chooses the server that gets the request, without opening that server's menu over the cluster. */
function ServerPicker({ draft: { to, recipients, setTo } }: Pick<Props, 'draft'>) {
  const { client, roles } = useWords();
  return (
    <select
      aria-label={client.server}
      title={client.server}
      value={to}
      onChange={({ target }) => setTo(target.value)}
    >
      {recipients.map((id) =>
        id === CURRENT_LEADER_ALIAS ? (
          <option key={id} value={id}>
            {roles.leader}
          </option>
        ) : (
          <option key={id} value={id} translate="no">
            {id}
          </option>
        ),
      )}
    </select>
  );
}

function ReadModePicker({ draft: { readModes, readMode, setReadMode } }: Pick<Props, 'draft'>) {
  const words = useWords().capabilityLabels;
  return (
    <label className="action-hint popup">
      {words.read}{' '}
      <select
        value={readMode}
        onChange={({ target }) => setReadMode(target.value as ClientRequestDraft['readMode'])}
      >
        {readModes.map((mode) => (
          <option key={mode} value={mode}>
            {words.ways[mode]}
          </option>
        ))}
      </select>
    </label>
  );
}
