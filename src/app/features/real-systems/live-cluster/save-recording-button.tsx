import { Download } from 'lucide-react';
import { useClusterAttachment } from './use-cluster-attachment.js';
import { useLiveClusterWords } from './words.js';
import { useAppState } from '../../../ui/app-context.js';
import { downloadFile } from '../../../ui/download-file.js';

/** Saves everything that the real nodes have reported as a file that this page can open. */
export function SaveRecordingButton() {
  const { share } = useLiveClusterWords();
  const attachment = useClusterAttachment();
  // The store changes with each new event, so the selector runs whenever the recording grows.
  const dropped = useAppState(() => attachment?.recording.dropped ?? null);
  if (attachment === null) return null;
  // A run with inferred state cannot be saved, because the page checks every opened recording against Raft's rules.
  if (attachment.isInferred) return <p className="note">{share.notSaved}</p>;

  const save = () => downloadFile(attachment.recording.toFile(), 'raft-run.txt');

  return (
    <section>
      <button type="button" onClick={save}>
        <Download size={16} /> {share.save}
      </button>
      {dropped !== null && (
        <p className="dropped-events" role="status">
          {share.dropped(dropped.count, dropped.until)}
        </p>
      )}
      <p className="note">{share.saveNote}</p>
    </section>
  );
}
