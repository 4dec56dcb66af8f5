import { useState } from 'react';
import { useStore } from 'zustand';
import type { ClusterAttachment } from '../../../store/live-cluster/cluster-attachment.js';
import { useWords } from '../../../ui/app-context.js';
import { ModalDialog } from '../../../ui/dialog.js';
import { useLiveClusterWords } from './words.js';

/** Says that the servers' state is inferred from their messages. A click explains what that means. */
export function InferredStateInfoButton({
  attachment,
}: {
  readonly attachment: ClusterAttachment;
}) {
  const warnings = useStore(attachment.store, (state) => state.warnings);
  const words = useLiveClusterWords().inferred;
  const { close } = useWords();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="inferred" onClick={() => setOpen(true)}>
        {words.label}
      </button>
      {isOpen && (
        <ModalDialog
          title={words.title}
          closeLabel={close}
          className="cluster-info"
          onClose={() => setOpen(false)}
        >
          {warnings.map((warning) => (
            <p key={warning} lang="en">
              {warning}
            </p>
          ))}
          <p>{words.seen}</p>
          <p>{words.assumed}</p>
          <p>{words.notJudged}</p>
        </ModalDialog>
      )}
    </>
  );
}
