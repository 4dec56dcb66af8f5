import { ExternalLink } from 'lucide-react';
import type { MouseEvent } from 'react';
import { useApp, useMessages } from '../../ui/app-context.js';
import { documentOf } from '../../store/run-document.js';
import { linkTo } from '../share/restore.js';
import { pageAddress } from '../share/address.js';

/** Opens the frame's run at the same moment, or its lesson, in a new tab. */
export function WholePage() {
  const words = useMessages().top;
  const { raftarium } = useApp();
  async function open(event: MouseEvent): Promise<void> {
    event.preventDefault();
    const link = await linkTo(documentOf(raftarium));
    const tab = window.open(link ?? pageAddress(), '_blank');
    // A sandbox can forbid new tabs. The sheet has the same link, to be copied.
    if (tab === null) raftarium.unfold('share');
    else if (window.origin !== 'null') tab.opener = null;
  }
  return (
    <a
      className="to-whole"
      href={pageAddress()}
      target="_blank"
      rel="noopener"
      title={words.whole}
      onClick={(event) => void open(event)}
    >
      <ExternalLink size="1.25em" aria-hidden="true" /> <span>{words.whole}</span>
    </a>
  );
}
