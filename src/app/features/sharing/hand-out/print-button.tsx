import { Printer, Square } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { pictureExportWords } from '../../../../i18n/catalogs/picture-export.js';
import { useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { createScratchPage } from '../export/scratch-page.js';
import { useSlideOptions } from '../export/use-slide-options.js';
import { drawHandOutPart, type HandOutPage, type HandOutPart } from './hand-out-pages.js';
import { printPages } from './print-pages.js';

/** Draws a hand-out and opens the print dialog. Meanwhile, the same button cancels, so it keeps the focus. */
export function PrintButton({ parts }: { readonly parts: readonly HandOutPart[] }): Markup {
  const { handOut: words, failed } = useLocalizedCatalog(pictureExportWords);
  const { raftarium } = useApp();
  const options = { ...useSlideOptions(), theme: 'light' } as const;
  const [progress, setProgress] = useState<number | null>(null);
  const [failure, setFailure] = useState('');
  const work = useRef<AbortController>(null);
  useEffect(() => () => work.current?.abort(), []);

  function stop(): void {
    work.current?.abort();
    work.current = null;
    setProgress(null);
  }

  async function print(): Promise<void> {
    work.current = new AbortController();
    const { signal } = work.current;
    setFailure('');
    setProgress(0);
    const drawn: (readonly HandOutPage[])[] = [];
    const report = (fraction: number): void =>
      setProgress((drawn.length + fraction) / parts.length);
    try {
      for (const part of parts)
        drawn.push(
          await drawHandOutPart(part, createScratchPage(raftarium), options, signal, report),
        );
      await printPages(drawn.flat(), words.link, signal);
    } catch {
      const part = parts[drawn.length];
      if (!signal.aborted) setFailure(part === undefined ? failed : words.failed(part.title));
    }
    if (!signal.aborted) stop();
  }

  const isBusy = progress !== null;
  return (
    <>
      <button
        type="button"
        disabled={!isBusy && parts.length === 0}
        onClick={isBusy ? stop : () => void print()}
      >
        {isBusy ? <Square size={16} /> : <Printer size={16} />}{' '}
        {isBusy ? words.cancel : words.print}
      </button>
      {isBusy && <progress value={progress} aria-label={words.progress} />}
      {failure !== '' && (
        <span className="note" role="alert">
          {failure}
        </span>
      )}
    </>
  );
}
