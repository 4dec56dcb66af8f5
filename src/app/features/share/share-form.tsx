import { Download, Radio, Send } from 'lucide-react';
import { Suspense, useEffect, useState } from 'react';
import { shareWords } from '../../../i18n/catalogs/share.js';
import type { ScenarioDocument } from '../../../teaching/scenarios/scenario-document.js';
import { SCENARIO_LIMITS } from '../../../teaching/scenarios/expectation-readers.js';
import { visibleSenderNote } from '../../store/view-actions.js';
import type { Raftarium } from '../../store/store.js';
import { findReopenProblems, formatRunFile } from '../../../formats/run-file.js';
import { toRunDocument } from '../../store/run-document.js';
import {
  useApp,
  useIsRecorded,
  useWords,
  useAppState,
  useIsLive,
  useCatalogWords,
} from '../../ui/app-context.js';
import { SaveRecordingButton } from '../attached/lazy.js';
import { attachedWords } from '../../../i18n/catalogs/attached.js';
import { keepLatestResult } from '../../ui/latest-only.js';
import { isEmbedded } from '../../ui/is-embedded.js';
import { WarnIfLessonHasProblems } from '../lesson/lazy.js';
import { PictureExportForm } from '../export/lazy.js';
import { CopyableTextField } from '../../ui/copy-field.js';
import { formatIframeCode } from './iframe-code.js';
import { OpenFileButton } from './open-file-button.js';
import { createRunLink } from './run-persistence.js';
import { lessonProgressOf } from '../../store/app-state.js';
import './share-form.css';

/** Options for sharing the run. A recorded run can only be shared as its files. */
export function ShareForm() {
  const words = useCatalogWords(shareWords);
  if (!useIsRecorded()) return <ShareRunForm />;
  return (
    <div className="share">
      <p className="note">{words.ofFile}</p>
      <OpenFileButton>{words.open}</OpenFileButton>
    </div>
  );
}

/**
 * The run as a link, a frame or a file, and a button to open files. For real nodes, the link contains their
 * addresses.
 */
function ShareRunForm() {
  const words = useCatalogWords(shareWords);
  const { title } = useWords();
  const attachWords = useCatalogWords(attachedWords);
  const isLive = useIsLive();
  const { raftarium } = useApp();
  const preferences = useAppState((state) => state.preferences);
  const presenting = useAppState((state) => state.presenting);
  // Undefined until the link is ready; null if the run is too long for one.
  const [runLink, setRunLink] = useState<string | null>();
  const [trackLatest] = useState(() => keepLatestResult<string | null>(setRunLink));
  const [copied, setCopied] = useState<string | null>(null);
  // While the page is attached to real nodes, its URL names them.
  const link = isLive ? window.location.href : runLink;
  const [note, setNote] = useState(() => visibleSenderNote(raftarium.store.getState()) ?? '');
  // A lesson opens at its reader's own step. If the learner has left the lesson's run, only that run is shared.
  const isLesson = useAppState(
    ({ subject, tool, branch }) =>
      subject?.lesson !== undefined && (lessonProgressOf(tool)?.path ?? branch.id) === branch.id,
  );
  const noteWords = isLesson ? words.lesson : words;
  const iframeCodeFor = (url: string) => formatIframeCode(url, title, preferences, presenting);

  // While the run plays, the link is only updated when it is copied.
  useEffect(() => {
    const updateLink = () => void trackLatest(createRunLink(documentWithNote(raftarium, note)));
    updateLink();
    return raftarium.store.subscribe(({ playing, moment }, before) => {
      if (!playing && (before.playing || moment !== before.moment)) updateLink();
    });
  }, [trackLatest, raftarium, note]);

  async function latestLink(): Promise<string | null> {
    return isLive
      ? window.location.href
      : trackLatest(createRunLink(documentWithNote(raftarium, note)));
  }

  async function latestIframeCode(): Promise<string | null> {
    const latest = await latestLink();
    return latest === null ? null : iframeCodeFor(latest);
  }

  function save(): void {
    const text = formatRunFile(documentWithNote(raftarium, note));
    const problems = findReopenProblems(text);
    if (problems.length > 0) {
      raftarium.showProblems(problems);
      return;
    }
    const file = new Blob([text], { type: 'application/json' });
    const anchor = document.createElement('a');
    anchor.href = URL.createObjectURL(file);
    anchor.download = `raftarium-${raftarium.run().origin.seed}.json`;
    anchor.click();
    URL.revokeObjectURL(anchor.href);
  }

  async function send(): Promise<void> {
    const url = await latestLink();
    // Cancelling is not an error.
    if (url !== null) await navigator.share({ title, text: note, url }).catch(() => {});
  }

  return (
    <div className="share">
      <WarnIfLessonHasProblems>
        <section>
          {link === null && <p className="note">{words.noLink}</p>}
          {typeof link === 'string' && isEmbedded() && <p>{words.newTab}</p>}
          {typeof link === 'string' && (
            <CopyableTextField
              label={isLive ? attachWords.share.link : words.link}
              value={link}
              getLatest={latestLink}
              onCopied={setCopied}
            >
              {words.copy}
            </CopyableTextField>
          )}
          <p className="note" role="status">
            {isLive
              ? attachWords.share.note
              : copied !== null && copied === link
                ? noteWords.copied
                : noteWords.note}
          </p>
          {!isLive && typeof link === 'string' && (
            <label>
              <span>{words.yourNote}</span>
              <input
                value={note}
                maxLength={SCENARIO_LIMITS.says}
                placeholder={words.sayExample}
                onChange={(event) => {
                  // The run pauses, so the note stays with its moment.
                  raftarium.pause();
                  setNote(event.target.value);
                }}
              />
            </label>
          )}
          {'share' in navigator && typeof link === 'string' && (
            <button type="button" onClick={() => void send()}>
              <Send size={16} /> {words.send}
            </button>
          )}
        </section>
        {!isLive && typeof link === 'string' && (
          <section>
            <CopyableTextField
              label={words.frame}
              value={iframeCodeFor(link)}
              getLatest={latestIframeCode}
              onCopied={setCopied}
            >
              {words.copyFrame}
            </CopyableTextField>
            <p className="note" role="status">
              {copied === iframeCodeFor(link) ? words.copiedFrame : noteWords.frameNote}
            </p>
          </section>
        )}
      </WarnIfLessonHasProblems>
      {isLive && (
        <Suspense>
          <SaveRecordingButton />
        </Suspense>
      )}
      <PictureExportForm note={isLive ? '' : note.trim()} />
      <section className="row">
        {!isLive && (
          <>
            <button type="button" onClick={save}>
              <Download size={16} /> {words.save}
            </button>
            <OpenFileButton>{words.open}</OpenFileButton>
          </>
        )}
        {!isEmbedded() && (
          <button type="button" onClick={() => raftarium.setAttachOffer('')}>
            <Radio size={16} /> {attachWords.dialog.more}
          </button>
        )}
      </section>
    </div>
  );
}

/** The current run with the user's note on this moment. */
function documentWithNote(raftarium: Raftarium, text: string): ScenarioDocument {
  const { says: _, ...document } = toRunDocument(raftarium);
  const says = text.trim();
  return says === '' ? document : { ...document, says };
}
