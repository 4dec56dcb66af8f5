import { useEffect, useState } from 'react';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { PICTURE_SIZE_PX, type PictureOptions } from './offscreen-page.js';
import { renderPictureFile } from './render-picture-file.js';
import './picture-preview.css';

/** The preview is drawn once the options and the moment have not changed for this long. */
const PREVIEW_DELAY_MS = 100;

/** The picture that would be saved. It is not redrawn while the run plays. */
export function PicturePreview({
  options: { subject, theme, language, layers },
  note,
  label,
}: {
  readonly options: PictureOptions;
  readonly note: string;
  readonly label: string;
}) {
  const { raftarium } = useApp();
  const pausedMoment = useAppState(({ playing, moment }) => (playing ? null : moment));
  const [url, setUrl] = useState<string>();
  useEffect(() => {
    let isCurrent = true;
    const draw = async () => {
      const options = { subject, theme, language, layers, note };
      const file = await renderPictureFile(raftarium, options, 'png');
      const dataUrl = await readAsDataUrl(file);
      if (isCurrent) setUrl(dataUrl);
    };
    // Errors are ignored here, because saving the picture reports them.
    const timer = setTimeout(() => void draw().catch(() => {}), PREVIEW_DELAY_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
    // The picture reads the moment from the store, so a new one must redraw it.
    // oxlint-disable-next-line react/exhaustive-effect-dependencies
  }, [raftarium, subject, theme, language, layers, note, pausedMoment]);
  return (
    <div
      className="picture-preview"
      style={{ aspectRatio: PICTURE_SIZE_PX.width / PICTURE_SIZE_PX.height }}
    >
      {url !== undefined && <img src={url} alt={label} />}
    </div>
  );
}

/** Converts a blob to a `data:` URL, because the page's security policy forbids images from `blob:` URLs. */
function readAsDataUrl(file: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener('load', () => resolve(reader.result as string));
    reader.addEventListener('error', () => reject(new Error('no picture')));
    reader.readAsDataURL(file);
  });
}
