import { Send } from 'lucide-react';
import { useState } from 'react';
import { liveClusterWords } from '../../../../i18n/catalogs/live-cluster.js';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import type { ShareWords } from '../../../../i18n/en/share.js';
import { SCENARIO_LIMITS } from '../../../../teaching/scenarios/expectation-validators.js';
import { lessonProgressOf } from '../../../store/state/app-state.js';
import { visibleQuestion } from '../../../store/actions/view-actions.js';
import {
  useApp,
  useAppState,
  useLocalizedCatalog,
  useIsLive,
  useIsRecorded,
  useWords,
} from '../../../ui/app-context.js';
import { CopyableTextField } from '../../../ui/copy-field.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { LocalLinkNote } from '../../../ui/local-link-note.js';
import { checkboxDraftKey } from '../../../store/state/drafts.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import '../../../ui/check.css';
import { formatIframeCode } from '../../../urls/iframe-code.js';
import { useOfferedLink } from './use-offered-link.js';

export function ShareLinkTab({
  note,
  onNote,
}: {
  readonly note: string;
  /** Called when the user edits the note. It is null if the link cannot carry a note. */
  readonly onNote: ((note: string) => void) | null;
}) {
  const words = useLocalizedCatalog(shareWords);
  const liveWords = useLocalizedCatalog(liveClusterWords).share;
  const ofRun = useExplanations();
  const { title } = useWords();
  // The logs sheet, a learner's question or a comparison may be covering the run. The link then opens that screen, so
  // describe the screen instead of the run.
  const ofOverlay = useAppState((state) => {
    if (state.sheet === 'logs') return words.logs;
    if (visibleQuestion(state) !== null) return words.question;
    return state.comparison && words.comparison;
  });
  const isLive = useIsLive() && ofOverlay === null;
  const { link, warning, latestLink } = useOfferedLink(note);
  const [copied, setCopied] = useState<string | null>(null);
  const explanations = ofOverlay ?? ofRun;
  if (link === undefined) return null;
  const noteField = onNote !== null && <NoteField note={note} onNote={onNote} />;
  // A file or a picture can still carry the note.
  if (link === null)
    return (
      <>
        <NoLinkNote />
        {noteField}
      </>
    );
  const copyNote = copied === link ? explanations.copied : explanations.note;

  // Cancelling is not an error.
  const send = (): void => void navigator.share({ title, text: note, url: link }).catch(() => {});
  const updateLink = (): void => void latestLink();

  return (
    <>
      <p className="note" role="status">
        {isLive ? liveWords.note : copyNote}
      </p>
      {noteField}
      {warning !== null && <LinkWarning text={warning} />}
      <CopyableTextField
        label={isLive ? liveWords.link : (ofOverlay ?? words).link}
        value={link}
        getLatest={latestLink}
        onCopied={setCopied}
      >
        {words.copy}
      </CopyableTextField>
      <LocalLinkNote link={link} />
      {'share' in navigator && (
        // Sharing must start during the click and cannot wait for a new link, so update the link just before.
        <button type="button" onPointerDown={updateLink} onFocus={updateLink} onClick={send}>
          <Send size={16} /> {words.send}
        </button>
      )}
    </>
  );
}

function NoteField({
  note,
  onNote,
}: {
  readonly note: string;
  readonly onNote: (note: string) => void;
}): Markup {
  const words = useLocalizedCatalog(shareWords);
  const { raftarium } = useApp();
  return (
    <input
      value={note}
      maxLength={SCENARIO_LIMITS.says}
      aria-label={words.yourNote}
      placeholder={words.yourNote}
      onChange={(event) => {
        // Pause, so that the link points to the moment that the note is about.
        raftarium.pause();
        onNote(event.target.value);
      }}
    />
  );
}

export function EmbedTab({ note }: { readonly note: string }) {
  const words = useLocalizedCatalog(shareWords);
  const ofRun = useExplanations();
  const isComparison = useAppState(
    ({ sheet, comparison }) => sheet === null && comparison !== null,
  );
  const { frameNote } = isComparison ? words.comparison : ofRun;
  const { title } = useWords();
  const preferences = useAppState((state) => state.preferences);
  const [isForSlide = false, setForSlide] = usePersistedDraft(checkboxDraftKey('share.slide'));
  const { link, warning, latestLink } = useOfferedLink(note);
  const [copied, setCopied] = useState<string | null>(null);
  if (link === undefined) return null;
  if (link === null) return <NoLinkNote />;
  const codeFor = (url: string) => formatIframeCode(url, title, preferences, isForSlide);

  async function latestCode(): Promise<string | null> {
    const latest = await latestLink();
    return latest === null ? null : codeFor(latest);
  }

  return (
    <>
      <p className="note" role="status">
        {copied === codeFor(link) ? words.copiedFrame : frameNote}
      </p>
      {warning !== null && <LinkWarning text={warning} />}
      <label className="check">
        <input
          type="checkbox"
          checked={isForSlide}
          onChange={({ target }) => setForSlide(target.checked)}
        />
        {words.forSlide}
      </label>
      <CopyableTextField
        label={words.frame}
        value={codeFor(link)}
        getLatest={latestCode}
        onCopied={setCopied}
      >
        {words.copyFrame}
      </CopyableTextField>
      <LocalLinkNote link={link} />
    </>
  );
}

function NoLinkNote() {
  const words = useLocalizedCatalog(shareWords);
  const isLesson = useAppState(({ runDescription }) => runDescription?.lesson !== undefined);
  const tooLong = isLesson ? words.noLessonLink : words.noLink;
  return <p className="note">{useIsRecorded() ? words.ofFile : tooLong}</p>;
}

function LinkWarning({ text }: { readonly text: string }): Markup {
  return (
    <p className="note" role="alert">
      {text}
    </p>
  );
}

/** The texts that say what the link opens: a question about logs, a recording, a lesson, or this moment of a run. */
function useExplanations(): ShareWords['lesson'] {
  const words = useLocalizedCatalog(shareWords);
  // A link to a lesson opens at the recipient's own saved step. If the sender has left the lesson's branch, the link
  // contains a plain run instead.
  const isLesson = useAppState(
    ({ runDescription, tool, branch }) =>
      runDescription?.lesson !== undefined &&
      (lessonProgressOf(tool)?.path ?? branch.id) === branch.id,
  );
  const isRecorded = useIsRecorded();
  if (useAppState(({ sheet }) => sheet === 'logs')) return words.logs;
  if (isRecorded) return words.recording;
  return isLesson ? words.lesson : words;
}
