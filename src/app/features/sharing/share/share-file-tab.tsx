import { Download } from 'lucide-react';
import { findReopenProblems, formatRunFile } from '../../../../formats/run-file.js';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import {
  useApp,
  useAppState,
  useLocalizedCatalog,
  useIsLive,
  useIsRecorded,
} from '../../../ui/app-context.js';
import { markLessonShared } from '../../course/progress/lesson-edit.js';
import { SaveRecordingButton } from '../../real-systems/live-cluster/lazy.js';
import { runDocumentWithSenderNote } from '../../../urls/use-share-link.js';
import { downloadFile } from '../../../ui/download-file.js';

export function ShareFileTab({ note }: { readonly note: string }) {
  const words = useLocalizedCatalog(shareWords);
  const { raftarium } = useApp();
  const isLive = useIsLive();
  const isRecorded = useIsRecorded();
  const isBundled = useAppState(({ runDescription }) => runDescription?.recording !== undefined);
  if (isLive) return <SaveRecordingButton />;
  if (isRecorded) return <p className="note">{isBundled ? words.bundled : words.ofFile}</p>;

  function save(): void {
    const text = formatRunFile(runDocumentWithSenderNote(raftarium, note));
    const problems = findReopenProblems(text);
    const name = `raftarium-${raftarium.run().origin.seed}.json`;
    if (problems.length > 0) return raftarium.showProblems(problems);
    downloadFile(new Blob([text], { type: 'application/json' }), name);
    markLessonShared(raftarium.drafts, raftarium.store.getState().runDescription);
  }

  return (
    <>
      <p className="note">{words.fileNote}</p>
      <button type="button" onClick={save}>
        <Download size={16} /> {words.save}
      </button>
    </>
  );
}
