import { Suspense, useRef } from 'react';
import { pictureExportWords } from '../../../i18n/catalogs/picture-export.js';
import { shareWords } from '../../../i18n/catalogs/share.js';
import { PrintClassTab } from '../../features/sharing/hand-out/lazy.js';
import { useSharedClass } from '../../features/sharing/share/use-shared-class.js';
import { useAppState, useLocalizedCatalog } from '../../ui/app-context.js';
import { ModalDialog } from '../../ui/dialog.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';

/** Shows the progress of a class's hand-out, and closes when it is printed or cancelled. */
export function PrintClassDialog({
  startsAtOnce,
  onClose,
}: {
  readonly startsAtOnce: boolean;
  readonly onClose: () => void;
}): Markup {
  const words = useLocalizedCatalog(pictureExportWords).handOut;
  const { empty } = useLocalizedCatalog(shareWords).class;
  const activeClass = useAppState((state) => state.activeClass);
  const document = (useSharedClass() ?? activeClass)?.document;
  const content = useRef<HTMLDivElement>(null);
  // Closing the element itself returns the focus to where it was.
  const close = (): void => content.current?.closest('dialog')?.close();
  return (
    <ModalDialog
      title={words.printClass}
      closeLabel={words.close}
      className="print-class-dialog"
      onClose={onClose}
    >
      <div ref={content}>
        <Suspense fallback={<progress aria-label={words.progress} />}>
          {document === undefined || document.items.length === 0 ? (
            <p className="note">{empty}</p>
          ) : (
            <PrintClassTab document={document} startsAtOnce={startsAtOnce} onDone={close} />
          )}
        </Suspense>
      </div>
    </ModalDialog>
  );
}
