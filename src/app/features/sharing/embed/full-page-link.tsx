import { ExternalLink } from 'lucide-react';
import { useState, type MouseEvent } from 'react';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import { useApp, useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import { CopyableTextField } from '../../../ui/copy-field.js';
import { loadLesson } from '../../course/lesson/lazy.js';
import { isEditUndecided } from '../../course/progress/lesson-edit.js';
import { createWholePageLink, embeddedContentUrl } from '../hand-out/whole-page-link.js';

/** A link that opens the frame's content in a new tab. */
export function OpenFullPageLink() {
  const { wholePage } = useWords().top;
  const words = useLocalizedCatalog(shareWords);
  const { raftarium } = useApp();
  // A sandbox can forbid new tabs. The link is then shown, to be copied.
  const [blockedLink, setBlockedLink] = useState<string | null>(null);
  async function open(event: MouseEvent): Promise<void> {
    event.preventDefault();
    // The new tab would have the changed lesson without the editor's question.
    if (isEditUndecided(raftarium.drafts, raftarium.store.getState().runDescription))
      return (await loadLesson()).returnToLessonEditor(raftarium);
    const link = await createWholePageLink(raftarium);
    const tab = window.open(link, '_blank');
    if (tab === null) setBlockedLink(link);
    else if (window.origin !== 'null') tab.opener = null;
  }
  return (
    <>
      <a
        className="to-whole"
        href={embeddedContentUrl()}
        target="_blank"
        rel="noopener"
        title={wholePage}
        onClick={(event) => void open(event)}
      >
        <ExternalLink size="1.25em" aria-hidden="true" /> <span>{wholePage}</span>
      </a>
      {blockedLink !== null && (
        <div
          className="menu blocked-link"
          popover="auto"
          role="group"
          aria-label={wholePage}
          ref={showAsPopover}
          onToggle={({ newState }) => newState === 'closed' && setBlockedLink(null)}
        >
          <p role="alert">{words.newTab}</p>
          <CopyableTextField
            label={words.link}
            value={blockedLink}
            getLatest={() => Promise.resolve(blockedLink)}
            onCopied={() => setBlockedLink(null)}
          >
            {words.copy}
          </CopyableTextField>
        </div>
      )}
    </>
  );
}

function showAsPopover(element: HTMLElement | null): void {
  element?.showPopover();
}
