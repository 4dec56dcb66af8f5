import type { Server } from '../../../core/server/server.js';
import type { ClusterAttachment } from '../../store/attached/cluster-attachment.js';
import { useApp } from '../../ui/app-context.js';
import { useAttachment, useAttachmentState } from './use-attachment.js';
import { useLiveWords } from './words.js';

/** Buttons that stop, start, pause and resume a live node's process, if it allows faults. */
export function LiveNodeActions({ server }: { readonly server: Server }) {
  const attachment = useAttachment();
  if (attachment === null || server.status === 'unreachable') return null;
  return <ProcessButtons server={server} attachment={attachment} />;
}

function ProcessButtons({
  server: { id, status },
  attachment,
}: {
  readonly server: Server;
  readonly attachment: ClusterAttachment;
}) {
  const words = useLiveWords().actions;
  const { raftarium } = useApp();
  const allowsFaults = useAttachmentState(
    attachment,
    ({ nodes }) => nodes.find((node) => node.id === id)?.info?.allowsFaults === true,
  );
  const reason = allowsFaults ? undefined : words.noFaults;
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
        disabled={!allowsFaults}
        title={reason}
        onClick={() => raftarium.dispatch({ do: 'kill', node: id })}
      >
        {words.stop}
      </button>
      <button
        type="button"
        disabled={!allowsFaults}
        title={reason}
        onClick={() => raftarium.dispatch({ do: paused ? 'thaw' : 'freeze', node: id })}
      >
        {paused ? words.resume : words.pause}
      </button>
    </>
  );
}
