import type { Server } from '../../../core/server/server.js';
import type { Attachment } from '../../store/attached/attachment.js';
import { useApp } from '../../ui/app-context.js';
import { useAttachment, useView } from './use-attachment.js';
import { useLiveWords } from './words.js';

/** Buttons that stop, start, pause and resume a live node's process, if it allows faults. */
export function RealActions({ server }: { readonly server: Server }) {
  const attachment = useAttachment();
  if (attachment === null || server.status === 'unreachable') return null;
  return <Actions server={server} attachment={attachment} />;
}

function Actions({
  server: { id, status },
  attachment,
}: {
  readonly server: Server;
  readonly attachment: Attachment;
}) {
  const words = useLiveWords().actions;
  const { raftarium } = useApp();
  const allowed = useView(
    attachment,
    ({ nodes }) => nodes.find((node) => node.id === id)?.met?.allowsFaults === true,
  );
  const reason = allowed ? undefined : words.noFaults;
  const paused = status === 'paused';
  if (status === 'down') {
    return (
      <button type="button" onClick={() => raftarium.dispatch({ do: 'restart', node: id })}>
        {words.start}
      </button>
    );
  }
  return (
    <>
      <button
        type="button"
        disabled={!allowed}
        title={reason}
        onClick={() => raftarium.dispatch({ do: 'kill', node: id })}
      >
        {words.stop}
      </button>
      <button
        type="button"
        disabled={!allowed}
        title={reason}
        onClick={() => raftarium.dispatch({ do: paused ? 'thaw' : 'freeze', node: id })}
      >
        {paused ? words.resume : words.pause}
      </button>
    </>
  );
}
