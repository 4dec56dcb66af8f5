import { useState } from 'react';
import { pictureExportWords } from '../../../../i18n/catalogs/picture-export.js';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import { useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import { CopyableTextField } from '../../../ui/copy-field.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';

/** Offers the whole page as a link to copy, because a tab that a sandboxed frame opens inherits its restrictions. */
export function PrintForbiddenNotice({ link }: { readonly link: string }): Markup {
  const words = useLocalizedCatalog(pictureExportWords).handOut;
  const { copy } = useLocalizedCatalog(shareWords);
  const { wholePage } = useWords().top;
  const [isCopied, setCopied] = useState(false);
  return (
    <div className="print-forbidden stack">
      <p className="note" role="alert">
        {isCopied ? words.linkCopied : words.forbidden}
      </p>
      <CopyableTextField
        label={wholePage}
        value={link}
        getLatest={() => Promise.resolve(link)}
        onCopied={() => setCopied(true)}
      >
        {copy}
      </CopyableTextField>
    </div>
  );
}
