import { ExternalLink } from 'lucide-react';
import { useState, type MouseEvent } from 'react';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import { useApp, useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import { CopyableTextField } from '../../../ui/copy-field.js';
import { EXERCISE_HASH_PREFIX, pageBaseUrl } from '../../../urls/page-urls.js';
import { createShareLink } from '../../../urls/use-share-link.js';
import { visibleExerciseCode } from '../../../store/actions/log-sheet-actions.js';

/** A link that opens the embedded run, lesson or exercise in a new tab. A run opens at the current moment. */
export function OpenFullPageLink() {
  const { wholePage } = useWords().top;
  const words = useLocalizedCatalog(shareWords);
  const { raftarium } = useApp();
  // A sandbox can forbid new tabs. The link is then shown, to be copied.
  const [blockedLink, setBlockedLink] = useState<string | null>(null);
  async function open(event: MouseEvent): Promise<void> {
    event.preventDefault();
    const exercise = visibleExerciseCode(raftarium.store.getState());
    const link =
      exercise === null
        ? ((await createShareLink(raftarium)) ?? embeddedContentUrl())
        : `${pageBaseUrl()}${EXERCISE_HASH_PREFIX}${exercise}`;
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

/** Returns the frame's address without the options that hide parts of the page. */
function embeddedContentUrl(): string {
  const url = new URL(window.location.href);
  for (const option of ['parts', 'present']) url.searchParams.delete(option);
  return url.href;
}

function showAsPopover(element: HTMLElement | null): void {
  element?.showPopover();
}
