import { Download } from 'lucide-react';
import { useClusterAttachment } from './use-cluster-attachment.js';
import { useLiveClusterWords } from './words.js';

/** Saves everything that the real nodes have reported as a file that this page can open. */
export function SaveRecordingButton() {
  const { share } = useLiveClusterWords();
  const attachment = useClusterAttachment();
  if (attachment === null) return null;
  // The page judges every file that it opens.
  if (attachment.isInferred) return <p className="note">{share.notSaved}</p>;

  function save(): void {
    if (attachment === null) return;
    const file = new Blob([...attachment.recording.lines()], { type: 'text/plain' });
    const anchor = document.createElement('a');
    anchor.href = URL.createObjectURL(file);
    anchor.download = 'raft-run.txt';
    anchor.click();
    URL.revokeObjectURL(anchor.href);
  }

  return (
    <section>
      <button type="button" onClick={save}>
        <Download size={16} /> {share.save}
      </button>
      <p className="note">{share.saveNote}</p>
    </section>
  );
}
