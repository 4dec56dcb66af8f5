import { Download } from 'lucide-react';
// As an address, the development server would compile this file.
// oxlint-disable-next-line import/default
import typeScriptRecorder from '../../../../../docs/recorder.ts?raw';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { RAFT_IMPLEMENTER_GUIDES } from './own-raft-guides.js';

const toDataUrl = (text: string): string =>
  `data:application/octet-stream,${encodeURIComponent(text)}`;

const GUIDE = toDataUrl(RAFT_IMPLEMENTER_GUIDES['your-own-run.md']);
const FORMAT = toDataUrl(RAFT_IMPLEMENTER_GUIDES['recordings.md']);

const RECORDERS = [
  ['Go', 'recorder.go', new URL('../../../../../docs/recorder.go', import.meta.url).href],
  ['Python', 'recorder.py', new URL('../../../../../docs/recorder.py', import.meta.url).href],
  ['TypeScript', 'recorder.ts', toDataUrl(typeScriptRecorder)],
  ['Rust', 'recorder.rs', new URL('../../../../../docs/recorder.rs', import.meta.url).href],
  ['Java', 'Recorder.java', new URL('../../../../../docs/Recorder.java', import.meta.url).href],
] as const;

/** Downloads: the guide for people who write a Raft, and the format of recordings. */
export function ImplementerGuideDownloads() {
  const words = useLocalizedCatalog(shareWords);
  return (
    <>
      <DownloadLink name="your-own-run.md" href={GUIDE} label={words.guide} />
      <DownloadLink name="recordings.md" href={FORMAT} label={words.recordingFormat} />
    </>
  );
}

/** Downloads: a recorder for each language. */
export function TraceRecorderDownloads() {
  const words = useLocalizedCatalog(shareWords);
  return (
    <div className="row" role="group" aria-label={words.recorders}>
      <span aria-hidden="true">{words.recorders}</span>
      {RECORDERS.map(([language, name, href]) => (
        <DownloadLink key={name} name={name} href={href} label={language} />
      ))}
    </div>
  );
}

function DownloadLink({ name, href, label }: Readonly<Record<'name' | 'href' | 'label', string>>) {
  return (
    <a className="file-button" href={href} download={name}>
      <Download size={16} aria-hidden="true" /> {label}
    </a>
  );
}
