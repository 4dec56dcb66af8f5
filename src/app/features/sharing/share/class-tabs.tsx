import { useEffect, useState } from 'react';
import type { ClassDocument } from '../../../../formats/class-document.js';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import { useAppState, useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import { CopyableTextField } from '../../../ui/copy-field.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { LocalLinkNote } from '../../../ui/local-link-note.js';
import { formatIframeCode } from '../../../urls/iframe-code.js';
import { pageBaseUrl } from '../../../urls/page-urls.js';
import { linkToHostedFile } from '../../../urls/remote-lesson-link.js';
import { createClassLink } from '../../presenting/class/class-address.js';
import { SaveClassButton } from '../../presenting/my-classes/save-class-button.js';
import { PrintClassTab } from '../hand-out/lazy.js';
import type { SharedClass } from './use-shared-class.js';

/** Some mail programs and learning platforms cut a link at about this length. */
const MAX_MAILED_LINK_LENGTH = 2000;

/** The tabs of Share that hand out a whole class. */
export function ClassTab({
  tab,
  shared,
}: {
  readonly tab: 'link' | 'embed' | 'pdf' | 'file';
  readonly shared: SharedClass;
}): Markup {
  const words = useLocalizedCatalog(shareWords).class;
  const { document } = shared;
  if (document.items.length === 0) return <p className="note">{words.empty}</p>;
  if (tab === 'pdf') return <PrintClassTab document={document} />;
  if (tab === 'file')
    return (
      <>
        <ClassFile document={document} note={words.fileNote} />
        <LocalLinkNote link={pageBaseUrl()} />
      </>
    );
  return <ClassLink shared={shared} isEmbed={tab === 'embed'} />;
}

function ClassFile({
  document,
  note,
}: {
  readonly document: ClassDocument;
  readonly note: string;
}): Markup {
  const { hosting, fileAddress } = useLocalizedCatalog(shareWords).class;
  return (
    <>
      <p className="note">{note}</p>
      <p className="note share-hosting">
        {hosting} <code>{linkToHostedFile('') + fileAddress}</code>
      </p>
      <SaveClassButton document={document} />
    </>
  );
}

function ClassLink({
  shared: { document, url },
  isEmbed,
}: {
  readonly shared: SharedClass;
  readonly isEmbed: boolean;
}): Markup {
  const words = useLocalizedCatalog(shareWords);
  const { title } = useWords();
  const preferences = useAppState((state) => state.preferences);
  const [link, setLink] = useState<string | null>();
  const [copied, setCopied] = useState('');
  useEffect(() => void createClassLink({ document, url }).then(setLink), [document, url]);
  if (link === undefined) return null;
  if (link === null) return <ClassFile document={document} note={words.class.noLink} />;
  const value = isEmbed ? formatIframeCode(link, document.name || title, preferences) : link;
  const texts = isEmbed
    ? {
        label: words.class.frame,
        note: words.class.frameNote,
        copied: words.copiedFrame,
        copy: words.copyFrame,
      }
    : {
        label: words.class.link,
        note: url === null ? words.class.note : words.class.hostedNote,
        copied: words.class.copied,
        copy: words.copy,
      };
  return (
    <>
      <p className="note" role="status">
        {copied === value ? texts.copied : texts.note}
      </p>
      <CopyableTextField
        label={texts.label}
        value={value}
        getLatest={() => Promise.resolve(value)}
        onCopied={setCopied}
      >
        {texts.copy}
      </CopyableTextField>
      <LocalLinkNote link={link} />
      {!isEmbed && link.length > MAX_MAILED_LINK_LENGTH && (
        <ClassFile document={document} note={words.class.longLink} />
      )}
    </>
  );
}
