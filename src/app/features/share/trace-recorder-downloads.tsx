import { Download } from 'lucide-react';
import { shareWords } from '../../../i18n/catalogs/share.js';
import { useCatalogWords } from '../../ui/app-context.js';
import './share-form.css';

/** Downloads: a recorder for Raft implementations in Go, and a guide for other languages. */
export function TraceRecorderDownloads() {
  const words = useCatalogWords(shareWords);
  return (
    <>
      <a
        className="file-button"
        href={new URL('../../../../docs/your-own-run.md', import.meta.url).href}
        download="your-own-run.md"
        title={words.guideNote}
      >
        <Download size={16} aria-hidden="true" /> {words.guide}
      </a>
      <a
        className="file-button"
        href={new URL('../../../../docs/recorder.go', import.meta.url).href}
        download="recorder.go"
        title={words.recorderNote}
      >
        <Download size={16} aria-hidden="true" /> {words.recorder}
      </a>
    </>
  );
}
