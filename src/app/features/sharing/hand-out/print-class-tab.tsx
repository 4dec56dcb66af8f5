import type { ClassDocument } from '../../../../formats/class-document.js';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useClassTitleLookup } from '../../presenting/class/use-item-titles.js';
import { handOutPartOfItem } from './class-part.js';
import { PrintButton, type PrintControl } from './print-button.js';

interface Props extends PrintControl {
  readonly document: ClassDocument;
}

export function PrintClassButton({ document, ...control }: Props): Markup {
  const titleOf = useClassTitleLookup();
  return (
    <PrintButton
      {...control}
      title={document.name}
      parts={document.items.map((item) => handOutPartOfItem(item, titleOf(item)))}
    />
  );
}

/** The tab of the Share menu that prints a whole class. */
export function PrintClassTab({ document, ...control }: Props): Markup {
  const { pdfNote } = useLocalizedCatalog(shareWords).class;
  return (
    <>
      <p className="note">{pdfNote}</p>
      <div className="row">
        <PrintClassButton {...control} document={document} />
      </div>
    </>
  );
}
