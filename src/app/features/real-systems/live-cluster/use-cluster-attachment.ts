import { ClusterAttachment } from '../../../store/live-cluster/cluster-attachment.js';
import { useAppState } from '../../../ui/app-context.js';

/** The connection to real nodes, or null. */
export function useClusterAttachment(): ClusterAttachment | null {
  const liveSource = useAppState((state) => state.liveSource);
  return liveSource instanceof ClusterAttachment ? liveSource : null;
}
