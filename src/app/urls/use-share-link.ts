import { useCallback, useEffect, useState } from 'react';
import type { ScenarioDocument } from '../../teaching/scenarios/scenario-document.js';
import { toRunDocument } from '../store/runs/run-document.js';
import type { Raftarium } from '../store/store.js';
import { useApp } from '../ui/app-context.js';
import { ignoreStaleResults } from '../ui/keep-latest-result.js';
import { overlayHashOf } from './overlay-hash.js';
import { pageBaseUrl, scenarioUrl } from './page-urls.js';
import { createRunLink } from './create-run-link.js';

export interface ShareLink {
  /** The link to share. It is undefined until it is ready, and null if the run cannot be shared as a link. */
  readonly link: string | null | undefined;
  /** True if the link would be too long with the note, and so has none. */
  readonly omitsNote: boolean;
  /**
   * Creates a link to the current moment. During playback, the `link` field changes only when this function is called.
   */
  readonly latestLink: () => Promise<string | null>;
}

export function useShareLink(note: string): ShareLink {
  const { raftarium } = useApp();
  const [shared, setShared] = useState<Pick<ShareLink, 'link' | 'omitsNote'>>({
    link: undefined,
    omitsNote: false,
  });
  const [trackLatest] = useState(() => ignoreStaleResults<typeof shared>(setShared));
  const latestLink = useCallback(
    async () => (await trackLatest(createLinkForNote(raftarium, note))).link ?? null,
    [trackLatest, raftarium, note],
  );
  useEffect(() => {
    void latestLink();
    return raftarium.store.subscribe(({ playing, moment, lastStop }, before) => {
      const hasMoved = moment !== before.moment || lastStop !== before.lastStop;
      if (!playing && (before.playing || hasMoved)) void latestLink();
    });
  }, [latestLink, raftarium]);
  return { ...shared, latestLink };
}

/** Creates a link with a note. A note never costs the user their link, so it is left out if it does not fit. */
export async function createLinkForNote(
  raftarium: Raftarium,
  note: string,
): Promise<Pick<ShareLink, 'link' | 'omitsNote'>> {
  const [link, withoutNote] = await Promise.all([
    createShareLink(raftarium, note),
    note.trim() === '' ? null : createShareLink(raftarium),
  ]);
  return { link: link ?? withoutNote, omitsNote: link === null && withoutNote !== null };
}

/**
 * Creates a link to what the page shows. Returns null for a run that is too long, and for a recording from the user's
 * own files.
 */
export async function createShareLink(raftarium: Raftarium, note = ''): Promise<string | null> {
  const { liveSource, runDescription } = raftarium.store.getState();
  const overlayHash = overlayHashOf(raftarium.store.getState());
  if (overlayHash !== null) return `${pageBaseUrl()}${overlayHash}`;
  // While the page is attached to real nodes, its URL already lists them.
  if (liveSource !== null) return window.location.href;
  if (!raftarium.run().isRecorded) return createRunLink(runDocumentWithSenderNote(raftarium, note));
  return runDescription?.recording === undefined ? null : scenarioUrl(runDescription.recording);
}

/** The current run with the user's note on this moment. */
export function runDocumentWithSenderNote(raftarium: Raftarium, text: string): ScenarioDocument {
  const { says: _, ...document } = toRunDocument(raftarium);
  const says = text.trim();
  return says === '' ? document : { ...document, says };
}
