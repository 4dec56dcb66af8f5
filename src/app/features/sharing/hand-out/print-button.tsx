import { Printer, Square } from 'lucide-react';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { pictureExportWords } from '../../../../i18n/catalogs/picture-export.js';
import { useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import { isEmbedded } from '../../../ui/is-embedded.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { createScratchPage } from '../export/scratch-page.js';
import { useSlideOptions } from '../export/use-slide-options.js';
import { drawHandOutPart, type HandOutPage, type HandOutPart } from './hand-out-pages.js';
import { PrintForbiddenNotice } from './print-forbidden-notice.js';
import { printPages } from './print-pages.js';
import { createWholePageLink } from './whole-page-link.js';

export interface PrintControl {
  /** Whether to start without a click. */
  readonly startsAtOnce?: boolean;
  /** Called when the browser has the pages, or the user has cancelled. */
  readonly onDone?: () => void;
}

interface Props extends PrintControl {
  /** The document's title, which browsers also suggest as the name of the PDF. */
  readonly title: string;
  readonly parts: readonly HandOutPart[];
}

/** Draws a hand-out and opens the print dialog. Meanwhile, the same button cancels, so it keeps the focus. */
export function PrintButton({ title, parts, startsAtOnce = false, onDone }: Props): Markup {
  const { handOut: words, failed } = useLocalizedCatalog(pictureExportWords);
  const { raftarium } = useApp();
  const options = { ...useSlideOptions(), theme: 'light' } as const;
  const [progress, setProgress] = useState<number | null>(null);
  const [failure, setFailure] = useState('');
  const [wholePageLink, setWholePageLink] = useState<string | null>(null);
  const work = useRef<AbortController>(null);

  function stop(): void {
    work.current?.abort();
    work.current = null;
    setProgress(null);
  }

  function finish(): void {
    stop();
    onDone?.();
  }

  async function offerWholePage(): Promise<void> {
    setWholePageLink(await createWholePageLink(raftarium));
  }

  async function print(): Promise<void> {
    work.current = new AbortController();
    const { signal } = work.current;
    setFailure('');
    setWholePageLink(null);
    setProgress(0);
    const drawn: (readonly HandOutPage[])[] = [];
    const report = (fraction: number): void =>
      setProgress((drawn.length + fraction) / parts.length);
    try {
      for (const part of parts)
        drawn.push(
          await drawHandOutPart(part, createScratchPage(raftarium), options, signal, report),
        );
      const result = await printPages(drawn.flat(), { title, linkText: words.link }, signal);
      if (result === 'forbidden') await offerWholePage();
      else if (!signal.aborted) finish();
    } catch {
      if (signal.aborted) return;
      const part = parts[drawn.length];
      // A sandbox without `allow-same-origin` already forbids drawing the pages.
      if (isEmbedded() && window.origin === 'null') await offerWholePage();
      else setFailure(part === undefined ? failed : words.failed(part.title));
    }
    if (!signal.aborted) stop();
  }

  const start = useEffectEvent(print);
  useEffect(() => {
    const timer = startsAtOnce ? setTimeout(() => void start()) : undefined;
    return () => {
      clearTimeout(timer);
      work.current?.abort();
    };
  }, [startsAtOnce]);

  const isBusy = progress !== null;
  return (
    <>
      <button
        type="button"
        disabled={!isBusy && parts.length === 0}
        onClick={isBusy ? finish : () => void print()}
      >
        {isBusy ? <Square size={16} /> : <Printer size={16} />}{' '}
        {isBusy ? words.cancel : words.print}
      </button>
      {isBusy && <progress value={progress} aria-label={words.progress} />}
      {ignoresPageSize() && <span className="note">{words.landscape}</span>}
      {wholePageLink !== null && <PrintForbiddenNotice link={wholePageLink} />}
      {failure !== '' && (
        <span className="note" role="alert">
          {failure}
        </span>
      )}
    </>
  );
}

/** Safari, like every browser on iOS, ignores the orientation of `@page`. No feature test reveals this. */
function ignoresPageSize(): boolean {
  return /AppleWebKit(?!.*Chrome\/)/.test(navigator.userAgent);
}
