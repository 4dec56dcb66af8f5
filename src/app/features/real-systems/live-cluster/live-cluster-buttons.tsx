import { Radio } from 'lucide-react';
import { useStore } from 'zustand';
import type { ClusterAttachment } from '../../../store/live-cluster/cluster-attachment.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { EtcdInfoButton } from './etcd-info-button.js';
import { InferredStateInfoButton } from './inferred-info-button.js';
import { useClusterAttachment } from './use-cluster-attachment.js';
import { useLiveClusterWords } from './words.js';
import './live-cluster.css';

/**
 * The buttons beside the headline while the page shows real servers. The Live button is emphasized while the user is
 * viewing the past.
 */
export function LiveClusterButtons() {
  const attachment = useClusterAttachment();
  return attachment === null ? null : <Buttons attachment={attachment} />;
}

function Buttons({ attachment }: { readonly attachment: ClusterAttachment }) {
  const words = useLiveClusterWords().bar;
  const { raftarium } = useApp();
  const follows = useAppState((state) => state.followsLive);
  const nodes = useStore(attachment.store, (state) => state.nodes);
  const addresses = nodes.map(({ id, origin, info }) =>
    [id, origin, ...(info?.capabilities ?? [])].join(' '),
  );
  const version = nodes.find(({ info }) => info?.etcd)?.info?.etcd?.version;
  return (
    <div className="headline-actions">
      {version !== undefined && <EtcdInfoButton attachment={attachment} version={version} />}
      {attachment.isInferred && <InferredStateInfoButton attachment={attachment} />}
      <button
        type="button"
        className={follows ? 'live' : 'live primary'}
        aria-pressed={follows}
        title={[words.follow, ...addresses].join('\n')}
        onClick={() => raftarium.followLive()}
      >
        <Radio size={16} aria-hidden="true" /> {words.live}
      </button>
    </div>
  );
}
