import { useEffect, useState } from 'react';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import type { Raftarium } from '../../../store/store.js';
import { useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { CopyableTextField } from '../../../ui/copy-field.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { LocalLinkNote } from '../../../ui/local-link-note.js';
import { MenuButton } from '../../../ui/menu.js';
import { createRunLink } from '../../../urls/create-run-link.js';
import { formatIframeCode } from '../../../urls/iframe-code.js';
import { documentWithStops } from '../../course/scenarios/document-with-stops.js';
import { stopsOf } from './scratch-item.js';

interface Props {
  readonly scratch: Raftarium;
  readonly title: string;
}

/** Offers the link and the embed code of the selected run. */
export function ItemLinksMenu(props: Props): Markup {
  const { links } = useLocalizedCatalog(presenterWords).editor;
  return (
    <MenuButton label={links} button={links}>
      {() => <ItemLinks {...props} />}
    </MenuButton>
  );
}

function ItemLinks({ scratch, title }: Props): Markup {
  const words = useLocalizedCatalog(presenterWords).editor;
  const preferences = useAppState((state) => state.preferences);
  const [link, setLink] = useState<string | null>();
  const [copied, setCopied] = useState('');
  useEffect(
    () => void createRunLink(documentWithStops(scratch, title, stopsOf(scratch))).then(setLink),
    [scratch, title],
  );
  if (link === undefined) return null;
  if (link === null) return <p className="class-editor-menu">{words.itemTooLong}</p>;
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
      {field(words.itemLink, link, words.copy)}
      {field(words.itemEmbed, formatIframeCode(link, title, preferences), words.copyCode)}
      <LocalLinkNote link={link} />
    </div>
  );
}
