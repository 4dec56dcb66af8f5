import type { NodeId } from '../../../../core/raft/node.js';
import { useWords } from '../../../ui/app-context.js';
import { useClientRequestDraft } from '../send/use-client-request-draft.js';

interface Props {
  readonly to: NodeId;
  readonly onSent?: (() => void) | undefined;
}

/** Sends the next request to one server, whether it leads or not. */
export function SendToServerButton({ to, onSent }: Props) {
  const words = useWords().client;
  const { label, obstacle, error, send } = useClientRequestDraft(to);
  return (
    <>
      <button
        type="button"
        className="wide send-to-server"
        aria-disabled={obstacle !== null}
        title={obstacle ?? words.sendTo(to)}
        data-acts
        onClick={() => {
          if (send()) onSent?.();
        }}
      >
        {words.send} <code className="truncated">{label}</code>
      </button>
      {error !== null && (
        <p className="action-hint popup error" role="alert">
          {error}
        </p>
      )}
    </>
  );
}
