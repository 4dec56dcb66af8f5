import { Download } from 'lucide-react';
import type { ClassDocument } from '../../../../formats/class-document.js';
import { formatClassFile } from '../../../../formats/class-file.js';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { downloadFile } from '../../../ui/download-file.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';

export function SaveClassButton({ document }: { readonly document: ClassDocument }): Markup {
  const { save } = useLocalizedCatalog(shareWords);
  function download(): void {
    // A name without spaces or punctuation also suits the address of a hosted file.
    const name = document.name.match(/[\p{L}\p{M}\p{N}]+/gu)?.join('-') ?? 'class';
    downloadFile(
      new Blob([formatClassFile(document)], { type: 'application/json' }),
      `${name}.json`,
    );
  }
  return (
    <button type="button" disabled={document.items.length === 0} onClick={download}>
      <Download size={16} aria-hidden="true" /> {save}
    </button>
  );
}
