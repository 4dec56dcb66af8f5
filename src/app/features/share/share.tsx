import { Download, Radio, Send } from 'lucide-react';
import { Suspense, useEffect, useState } from 'react';
import { shareWords } from '../../../i18n/catalogs/share.js';
import type { ScenarioDocument } from '../../../teaching/scenarios/document.js';
import { most } from '../../../teaching/scenarios/fields.js';
import { remarkAt } from '../../store/view-actions.js';
import type { Raftarium } from '../../store/store.js';
import { outgrown, toFile } from '../../../formats/run-file.js';
import { documentOf } from '../../store/run-document.js';
import {
  useApp,
  useIsSeen,
  useMessages,
  useSlice,
  useWatched,
  useWordsOf,
} from '../../ui/app-context.js';
import { SaveRecording } from '../attached/lazy.js';
import { liveWords } from '../../../i18n/catalogs/live.js';
import { newest } from '../../ui/latest-only.js';
import { isFramed } from '../../ui/is-embedded.js';
import { UnlessFaulty } from '../lesson/lazy.js';
import { PictureFields } from '../export/lazy.js';
import { CopyField } from '../../ui/copy-field.js';
import { frameCode } from './frame-code.js';
import { OpenFile } from './open-file.js';
import { linkTo } from './restore.js';
import { lessonProgressOf } from '../../store/state.js';
import './share.css';

/** Options for sharing the run. A recorded run can only be shared as its files. */
export function ShareFields() {
  const words = useWordsOf(shareWords);
  if (!useIsSeen()) return <RunFields />;
  return (
    <div className="share">
      <p className="note">{words.ofFile}</p>
      <OpenFile>{words.open}</OpenFile>
    </div>
  );
}

/**
 * The run as a link, a frame or a file, and a button to open files. For real nodes, the link contains their
 * addresses.
 */
function RunFields() {
  const words = useWordsOf(shareWords);
  const { title } = useMessages();
  const live = useWordsOf(liveWords);
  const watched = useWatched();
  const { raftarium } = useApp();
  const preferences = useSlice((state) => state.preferences);
  const presenting = useSlice((state) => state.presenting);
  // Undefined until the link is ready; null if the run is too long for one.
  const [made, setMade] = useState<string | null>();
  const [making] = useState(() => newest<string | null>(setMade));
  const [copied, setCopied] = useState<string | null>(null);
  // While the page is attached to real nodes, its URL names them.
  const link = watched ? window.location.href : made;
  const [says, setSays] = useState(() => remarkAt(raftarium.store.getState()) ?? '');
  // A lesson opens at its reader's own step. If the learner has left the lesson's run, only that run is shared.
  const isLesson = useSlice(
    ({ subject, tool, branch }) =>
      subject?.lesson !== undefined && (lessonProgressOf(tool)?.path ?? branch.id) === branch.id,
  );
  const notes = isLesson ? words.lesson : words;
  const codeFor = (address: string) => frameCode(address, title, preferences, presenting);

  // While the run plays, the link is only updated when it is copied.
  useEffect(() => {
    const make = () => void making(linkTo(saying(raftarium, says)));
    make();
    return raftarium.store.subscribe(({ playing, moment }, before) => {
      if (!playing && (before.playing || moment !== before.moment)) make();
    });
  }, [making, raftarium, says]);

  async function freshLink(): Promise<string | null> {
    return watched ? window.location.href : making(linkTo(saying(raftarium, says)));
  }

  async function freshCode(): Promise<string | null> {
    const now = await freshLink();
    return now === null ? null : codeFor(now);
  }

  function save(): void {
    const text = toFile(saying(raftarium, says));
    const problems = outgrown(text);
    if (problems.length > 0) {
      raftarium.complain(problems);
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
    const url = await freshLink();
    // Cancelling is not an error.
    if (url !== null) await navigator.share({ title, text: says, url }).catch(() => {});
  }

  return (
    <div className="share">
      <UnlessFaulty>
        <section>
          {link === null && <p className="note">{words.noLink}</p>}
          {typeof link === 'string' && isFramed() && <p>{words.newTab}</p>}
          {typeof link === 'string' && (
            <CopyField
              label={watched ? live.share.link : words.link}
              value={link}
              fresh={freshLink}
              onCopied={setCopied}
            >
              {words.copy}
            </CopyField>
          )}
          <p className="note" role="status">
            {watched
              ? live.share.note
              : copied !== null && copied === link
                ? notes.copied
                : notes.note}
          </p>
          {!watched && typeof link === 'string' && (
            <label>
              <span>{words.say}</span>
              <input
                value={says}
                maxLength={most.says}
                placeholder={words.sayExample}
                onChange={(event) => {
                  // The run pauses, so the note stays with its moment.
                  raftarium.pause();
                  setSays(event.target.value);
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
        {!watched && typeof link === 'string' && (
          <section>
            <CopyField
              label={words.frame}
              value={codeFor(link)}
              fresh={freshCode}
              onCopied={setCopied}
            >
              {words.copyFrame}
            </CopyField>
            <p className="note" role="status">
              {copied === codeFor(link) ? words.copiedFrame : notes.frameNote}
            </p>
          </section>
        )}
      </UnlessFaulty>
      {watched && (
        <Suspense>
          <SaveRecording />
        </Suspense>
      )}
      <PictureFields says={watched ? '' : says.trim()} />
      <section className="row">
        {!watched && (
          <>
            <button type="button" onClick={save}>
              <Download size={16} /> {words.save}
            </button>
            <OpenFile>{words.open}</OpenFile>
          </>
        )}
        {!isFramed() && (
          <button type="button" onClick={() => raftarium.offer('')}>
            <Radio size={16} /> {live.dialog.more}
          </button>
        )}
      </section>
    </div>
  );
}

/** The current run with the user's note on this moment. */
function saying(raftarium: Raftarium, text: string): ScenarioDocument {
  const { says: _, ...document } = documentOf(raftarium);
  const says = text.trim();
  return says === '' ? document : { ...document, says };
}
