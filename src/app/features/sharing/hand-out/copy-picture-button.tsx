import { Copy } from 'lucide-react';
import { useState } from 'react';
import { pictureExportWords } from '../../../../i18n/catalogs/picture-export.js';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import type { Raftarium } from '../../../store/store.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { copyPicture, exportFileName, renderPictureFile } from '../export/render-picture-file.js';
import { createScratchPage, showStop } from '../export/scratch-page.js';
import { useSlideOptions } from '../export/use-slide-options.js';
import { downloadFile } from '../../../ui/download-file.js';

/** Copies a stop of the run on `page` as a PNG. If the browser refuses, as on a site without HTTPS, it saves a file. */
export function CopyPictureButton({
  page,
  stop,
}: {
  readonly page: Raftarium;
  readonly stop: StoryStop;
}): Markup {
  const words = useLocalizedCatalog(pictureExportWords);
  const options = useSlideOptions();
  const [status, setStatus] = useState<{ stop: StoryStop; text: string }>();
  const report = (text: string): void => setStatus({ stop, text });

  async function copy(): Promise<string> {
    const scratch = createScratchPage(page);
    showStop(scratch, stop);
    try {
      await copyPicture(scratch, options);
      return words.copied;
    } catch {
      const name = exportFileName(options, stop.at, 'png');
      downloadFile(await renderPictureFile(scratch, options, 'png'), name);
      return words.saved(name);
    }
  }

  return (
    <>
      <button type="button" onClick={() => void copy().then(report, () => report(words.failed))}>
        <Copy size={16} /> {words.copy}
      </button>
      <span className="note" role="status">
        {status?.stop === stop && status.text}
      </span>
    </>
  );
}
