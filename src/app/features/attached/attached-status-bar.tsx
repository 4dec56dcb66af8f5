import { Radio } from 'lucide-react';
import { detachFromCluster } from '../../store/attached/attach.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import { EtcdInfoButton } from './etcd-info.js';
import { useAttachment, useAttachmentState } from './use-attachment.js';
import { useLiveWords } from './words.js';
import type { ClusterAttachment } from '../../store/attached/cluster-attachment.js';
import './attached.css';

/** Shows in the top bar that the page is attached to real nodes and whether it is live, with a button to detach. */
export function AttachedStatusBar() {
  const attachment = useAttachment();
  return attachment === null ? null : <StatusBar attachment={attachment} />;
}

function StatusBar({ attachment }: { readonly attachment: ClusterAttachment }) {
  const words = useLiveWords().bar;
  const { raftarium } = useApp();
  const follows = useAppState((state) => state.followsLive);
  const nodes = useAttachmentState(attachment, (state) => state.nodes);
  const nodeList = nodes
    .map(({ id, origin, info }) => [id, origin, ...(info?.capabilities ?? [])].join(' '))
    .join('\n');
  const version = nodes.find(({ info }) => info?.etcd)?.info?.etcd?.version;
  return (
    <>
      {version !== undefined ? (
        <EtcdInfoButton attachment={attachment} version={version} />
      ) : (
        <span className="attached" title={nodeList}>
          {words.attached}
        </span>
      )}
      <button
        type="button"
        className="live"
        aria-pressed={follows}
        title={words.follow}
        onClick={() => raftarium.followLive()}
      >
        <Radio size={16} aria-hidden="true" /> {words.live}
      </button>
      <button
        type="button"
        className="plain"
        title={words.detachNote}
        onClick={() => detachFromCluster(raftarium)}
      >
        {words.detach}
      </button>
    </>
  );
}
