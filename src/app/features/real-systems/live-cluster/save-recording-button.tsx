import { Download } from 'lucide-react';
import { useClusterAttachment } from './use-cluster-attachment.js';
import { useLiveClusterWords } from './words.js';
import { downloadFile } from '../../../ui/download-file.js';

/** Saves everything that the real nodes have reported as a file that this page can open. */
export function SaveRecordingButton() {
  const { share } = useLiveClusterWords();
  const attachment = useClusterAttachment();
  if (attachment === null) return null;
  // A run with inferred state cannot be saved, because the page checks every opened recording against Raft's rules.
  if (attachment.isInferred) return <p className="note">{share.notSaved}</p>;

  const save = () => {
    const file = new Blob([...attachment.recording.lines()], { type: 'text/plain' });
    downloadFile(file, 'raft-run.txt');
  };

  return (
    <section>
      <button type="button" onClick={save}>
        <Download size={16} /> {share.save}
      </button>
      <p className="note">{share.saveNote}</p>
    </section>
  );
}
