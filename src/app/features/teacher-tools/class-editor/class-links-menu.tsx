import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { encodeRunLink } from '../../../../formats/run-link.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { CopyableTextField } from '../../../ui/copy-field.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { LocalLinkNote } from '../../../ui/local-link-note.js';
import { MenuButton } from '../../../ui/menu.js';
import { pageBaseUrl, RUN_HASH_PREFIX } from '../../../urls/page-urls.js';
import { formatClassHash, MAX_CLASS_LINK_LENGTH } from '../../presenting/class/class-items.js';
import { useClassTitleLookup } from '../../presenting/class/use-item-titles.js';
import { documentWithStops } from '../../course/scenarios/document-with-stops.js';
import { formatIframeCode } from '../../../urls/iframe-code.js';
import type { ClassEditor } from './class-editor.js';
import { itemOfEntry, type ClassEntry } from './class-storage.js';
import { editableStopsOf } from './open-entry.js';

export const classLinkOf = (entries: readonly ClassEntry[]): string =>
  `${pageBaseUrl()}${formatClassHash({ items: entries.map(itemOfEntry), at: 0 })}`;

/** Offers the link to the class, and the link and embed code of the selected run. */
export function ClassLinksMenu({ editor }: { readonly editor: ClassEditor }): Markup {
  const { links } = useLocalizedCatalog(presenterWords).editor;
  return (
    <MenuButton label={links} button={links}>
      {() => <ClassLinks editor={editor} />}
    </MenuButton>
  );
}

function ClassLinks({ editor }: { readonly editor: ClassEditor }): Markup {
  const words = useLocalizedCatalog(presenterWords).editor;
  const preferences = useAppState((state) => state.preferences);
  const titleOf = useClassTitleLookup();
  const { entries, selected, scratch } = useStore(editor.store);
  const title = selected ? titleOf(itemOfEntry(selected)) : '';
  const [runText, setRunText] = useState<string | null>(null);
  const [copied, setCopied] = useState('');
  useEffect(() => {
    const stops = scratch === null ? [] : editableStopsOf(scratch.store.getState());
    if (scratch !== null && stops.length > 0)
      void encodeRunLink(documentWithStops(scratch, title, stops)).then(setRunText);
  }, [scratch, title]);
  if (entries.some(({ file }) => file !== undefined)) return <p>{words.opening}</p>;
  const link = classLinkOf(entries);
  const itemLink = `${pageBaseUrl()}${RUN_HASH_PREFIX}${runText}`;
  const field = (label: string, value: string, button: string): Markup => (
    <fieldset>
      <legend className="caption">{label}</legend>
      <CopyableTextField
        label={label}
        value={value}
        getLatest={() => Promise.resolve(value)}
        onCopied={setCopied}
      >
        {copied === value ? words.copied : button}
      </CopyableTextField>
    </fieldset>
  );
  return (
    <div className="class-editor-menu stack">
      {link.length > MAX_CLASS_LINK_LENGTH ? (
        <p role="alert">{words.notices.classTooLong}</p>
      ) : (
        field(words.link, link, words.copy)
      )}
      {runText !== null && field(words.itemLink, itemLink, words.copy)}
      {runText !== null &&
        field(words.itemEmbed, formatIframeCode(itemLink, title, preferences), words.copyCode)}
      <LocalLinkNote link={link} />
    </div>
  );
}
