import { shareWords } from '../../i18n/catalogs/share.js';
import { useLocalizedCatalog } from './app-context.js';
import { isLocalLink } from './is-local-link.js';

/** Warns that a link opens only on this computer, and says what to do instead. Renders nothing for a public link. */
export function LocalLinkNote({ link }: { readonly link: string }) {
  const { localLink } = useLocalizedCatalog(shareWords);
  if (!isLocalLink(link)) return null;
  return (
    <p className="note" role="note">
      <strong>{localLink.warning}</strong> {localLink.advice}
    </p>
  );
}
