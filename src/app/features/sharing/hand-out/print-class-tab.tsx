import type { ClassDocument } from '../../../../formats/class-document.js';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useClassTitleLookup } from '../../presenting/class/use-item-titles.js';
import { handOutPartOfItem } from './class-part.js';
import { PrintButton } from './print-button.js';

export function PrintClassButton({ document }: { readonly document: ClassDocument }): Markup {
  const titleOf = useClassTitleLookup();
  return (
    <PrintButton parts={document.items.map((item) => handOutPartOfItem(item, titleOf(item)))} />
  );
}

/** The tab of the Share menu that prints a whole class. */
export function PrintClassTab({ document }: { readonly document: ClassDocument }): Markup {
  const { pdfNote } = useLocalizedCatalog(shareWords).class;
  return (
    <>
      <p className="note">{pdfNote}</p>
      <div className="row">
        <PrintClassButton document={document} />
      </div>
    </>
  );
}
