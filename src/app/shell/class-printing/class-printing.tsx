import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { pictureExportWords } from '../../../i18n/catalogs/picture-export.js';
import { useAppState, useLocalizedCatalog } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { shortcutKeyOf } from '../../ui/shortcut-key.js';
import { PrintClassDialog } from './print-class-dialog.js';
import './class-printing.css';

/**
 * Prints the class's hand-out on Ctrl+P or ⌘P. The browser's Print menu cannot wait for pages to be drawn. In the editor,
 * it therefore prints a short instruction, and the hand-out is offered afterwards.
 */
export function ClassPrinting(): Markup {
  const words = useLocalizedCatalog(pictureExportWords).handOut;
  const isEditing = useAppState(({ sheet }) => sheet === 'class');
  const presenterWindow = useAppState((state) => state.presenterWindow);
  const [request, setRequest] = useState<Event | null>(null);
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      if (!isPrintShortcut(event)) return;
      event.preventDefault();
      if (!event.repeat) setRequest(event);
    }
    function offerHandOut(event: Event): void {
      if (document.querySelector('.hand-out') === null) setRequest((open) => open ?? event);
    }
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    for (const target of [window, presenterWindow])
      target?.addEventListener('keydown', onKeyDown, options);
    if (isEditing) window.addEventListener('afterprint', offerHandOut, options);
    return () => listeners.abort();
  }, [isEditing, presenterWindow]);
  return (
    <>
      {isEditing &&
        createPortal(<p className="print-instruction">{words.instruction}</p>, document.body)}
      {request !== null && (
        <PrintClassDialog
          key={request.timeStamp}
          startsAtOnce={request.type === 'keydown'}
          onClose={() => setRequest(null)}
        />
      )}
    </>
  );
}

function isPrintShortcut({
  key,
  code,
  ctrlKey,
  metaKey,
  altKey,
  shiftKey,
}: KeyboardEvent): boolean {
  if (shiftKey || !(ctrlKey || metaKey)) return false;
  // In a text field on a Mac, Ctrl+P moves up one line.
  if (
    !metaKey &&
    navigator.userAgent.includes('Mac') &&
    document.activeElement?.matches(':read-write')
  )
    return false;
  return (
    shortcutKeyOf({ key, code, altKey, ctrlKey: false, metaKey: false })?.toLowerCase() === 'p'
  );
}
