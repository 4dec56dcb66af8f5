import { ExternalLink } from 'lucide-react';
import type { MouseEvent } from 'react';
import { useApp, useWords } from '../../ui/app-context.js';
import { toRunDocument } from '../../store/run-document.js';
import { createRunLink } from '../share/run-persistence.js';
import { pageBaseUrl } from '../share/page-urls.js';

/** Opens the frame's run at the same moment, or its lesson, in a new tab. */
export function OpenFullPageLink() {
  const words = useWords().top;
  const { raftarium } = useApp();
  async function open(event: MouseEvent): Promise<void> {
    event.preventDefault();
    const link = await createRunLink(toRunDocument(raftarium));
    const tab = window.open(link ?? pageBaseUrl(), '_blank');
    // A sandbox can forbid new tabs. The sheet has the same link, to be copied.
    if (tab === null) document.querySelector<HTMLElement>('.to-share')?.click();
    else if (window.origin !== 'null') tab.opener = null;
  }
  return (
    <a
      className="to-whole"
      href={pageBaseUrl()}
      target="_blank"
      rel="noopener"
      title={words.wholePage}
      onClick={(event) => void open(event)}
    >
      <ExternalLink size="1.25em" aria-hidden="true" /> <span>{words.wholePage}</span>
    </a>
  );
}
