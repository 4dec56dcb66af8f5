import { memo, Suspense, useLayoutEffect, useMemo, useState } from 'react';
import { createPortal } from 'react-dom';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { AppProvider, useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useElementSize } from '../../../ui/use-element-size.js';
import {
  copyStyles,
  PICTURE_SIZE_PX,
  loadPictureStyles,
  shrinkSheetToFit,
} from '../../sharing/export/offscreen-page.js';
import { PictureContent } from '../../sharing/export/picture-content.js';

/** The room for the picture's border, in px. */
const BORDER_PX = 4;

/** Shows the current moment as it will be printed. A scaled frame gives it that layout in a window of any size. */
export const LivePicture = memo(function LivePicture(): Markup {
  const app = useApp();
  const { picture } = useLocalizedCatalog(presenterWords).editor;
  const { theme, language } = useAppState((state) => state.preferences);
  const [box, { width, height }] = useElementSize<HTMLDivElement>();
  const [page, setPage] = useState<Document | null>(null);
  const framedApp = useMemo(() => page && { ...app, root: page.documentElement }, [app, page]);
  useLayoutEffect(() => {
    page?.documentElement.setAttribute('data-theme', theme);
    page?.documentElement.setAttribute('lang', language === 'zh' ? 'zh-CN' : 'en');
  }, [page, theme, language]);
  useLayoutEffect(() => {
    if (page === null) return undefined;
    const observer = new MutationObserver(() => shrinkSheetToFit(page.documentElement));
    observer.observe(page.body, { childList: true, characterData: true, subtree: true });
    return () => observer.disconnect();
  }, [page]);
  async function prepare(frame: HTMLIFrameElement): Promise<void> {
    await loadPictureStyles(app.raftarium);
    if (frame.contentDocument === null) return;
    copyStyles(frame.contentDocument);
    frame.contentDocument.body.className = 'class-editor-picture-root';
    setPage(frame.contentDocument);
  }
  const scale = Math.min(
    (width - BORDER_PX) / PICTURE_SIZE_PX.width,
    (height - BORDER_PX) / PICTURE_SIZE_PX.height,
  );
  return (
    <div className="class-editor-picture" ref={box} inert>
      {/* oxlint-disable-next-line react/iframe-missing-sandbox -- The frame holds only the page's own components. */}
      <iframe
        title={picture}
        tabIndex={-1}
        srcDoc="<!doctype html>"
        style={{ ...PICTURE_SIZE_PX, scale }}
        onLoad={({ currentTarget }) => void prepare(currentTarget)}
      />
      {page &&
        createPortal(
          <AppProvider value={framedApp}>
            <Suspense>
              <PictureContent view="all" note="" />
            </Suspense>
          </AppProvider>,
          page.body,
        )}
    </div>
  );
});
