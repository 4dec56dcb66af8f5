import { useState } from 'react';
import { useStore } from 'zustand';
import type { LiveClusterWords } from '../../../../i18n/en/live-cluster.js';
import { findCapabilityMismatch } from '../../../store/live-cluster/node-addresses.js';
import type {
  ClusterAttachment,
  LiveActionError,
} from '../../../store/live-cluster/cluster-attachment.js';
import { useClusterAttachment } from './use-cluster-attachment.js';
import { useLiveClusterWords } from './words.js';

/** The reason why an action on a real node failed, or else the latest warning about the cluster. */
export function LiveActionErrorNotice() {
  const attachment = useClusterAttachment();
  return attachment === null ? null : <NoticeBanner attachment={attachment} />;
}

function NoticeBanner({ attachment }: { readonly attachment: ClusterAttachment }) {
  const words = useLiveClusterWords().notices;
  const notice = useStore(attachment.store, (state) => state.notice);
  const mixed = findCapabilityMismatch(useStore(attachment.store, (state) => state.nodes));
  const warning = useStore(attachment.store, (state) => state.warnings.at(-1) ?? null);
  const [dismissed, setDismissed] = useState<{ readonly warning: string | null } | null>(null);
  if (notice === null) {
    const hasWarning = mixed !== null || warning !== null;
    if (!hasWarning || dismissed?.warning === warning) return null;
    return (
      <div className="banner" role="alert">
        {mixed !== null && <p>{words.mixed(...mixed)}</p>}
        {warning !== null && (
          <p>
            {words.incomplete} <q lang="en">{warning}</q>
          </p>
        )}
        <button type="button" onClick={() => setDismissed({ warning })}>
          {words.dismiss}
        </button>
      </div>
    );
  }
  return (
    <div className="banner" role="alert">
      <p>
        {notice.kind !== 'unfinished' && notice.kind !== 'interrupted' && <b>{words.title}. </b>}
        {formatNotice(notice, words)}{' '}
        {'reason' in notice && notice.reason !== '' && <q lang="en">{notice.reason}</q>}
      </p>
      <button type="button" onClick={() => attachment.showNotice(null)}>
        {words.dismiss}
      </button>
    </div>
  );
}

function formatNotice(notice: LiveActionError, words: LiveClusterWords['notices']): string {
  return 'node' in notice ? words[notice.kind](notice.node) : words[notice.kind];
}
