import { Suspense, useId, useState } from 'react';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import { visibleQuestion, visibleSenderNote } from '../../../store/actions/view-actions.js';
import {
  useApp,
  useAppState,
  useLocalizedCatalog,
  useIsLive,
  useIsRecorded,
  useWords,
} from '../../../ui/app-context.js';
import { isEmbedded } from '../../../ui/is-embedded.js';
import { TabList } from '../../../ui/tab-list.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { DiscardDraftButton } from '../../../ui/discard-draft-button.js';
import { PictureExportForm } from '../export/lazy.js';
import { PrintRunTab } from '../hand-out/lazy.js';
import { WarnIfLessonHasProblems } from '../../course/lesson/lazy.js';
import { ADDS_CURRENT_RUN } from '../../presenting/class/editor-drafts.js';
import { noteDraftKey } from './note-draft-key.js';
import { ShareFileTab } from './share-file-tab.js';
import { EmbedTab, ShareLinkTab } from './link-and-embed-tabs.js';
import './share-form.css';

const TABS = ['link', 'picture', 'clip', 'pdf', 'embed', 'file'] as const;

type ShareTab = (typeof TABS)[number];

const LOG_SHEET_TABS: readonly ShareTab[] = ['link', 'picture', 'embed'];

/** The content of the Share menu: a tab for each way to share the run. The user's note goes with all of them. */
export function ShareForm({ onClose }: { readonly onClose: () => void }) {
  const words = useLocalizedCatalog(shareWords);
  const { title } = useWords().share;
  const { raftarium } = useApp();
  const id = useId();
  const isLive = useIsLive();
  const hasOnlyLink = useAppState((state) => (state.comparison ?? visibleQuestion(state)) !== null);
  const isAskingAboutLogs = useAppState(({ sheet }) => sheet === 'logs');
  const [chosenTab, setTab] = useState<ShareTab>('link');
  const [senderNote] = useState(() => visibleSenderNote(raftarium.store.getState()) ?? '');
  const runDescription = useAppState((state) => state.runDescription);
  const actions = useAppState(({ branch }) => branch.actions);
  const [typed = senderNote, setDraft] = usePersistedDraft(
    noteDraftKey(raftarium.run().origin, runDescription, actions),
  );
  const isRecorded = useIsRecorded();
  const acceptsNote = !isLive && !isRecorded && !hasOnlyLink && !isAskingAboutLogs;
  const note = acceptsNote ? typed : '';
  const setNote = (text: string): void => setDraft(text === senderNote ? undefined : text);
  const isLesson = runDescription?.lesson !== undefined;
  // Omit the Embed tab for real servers, because other people's browsers cannot reach those servers.
  const runTabs = TABS.filter((name) => name !== 'embed' || !isLive).filter(
    (name) => name !== 'pdf' || !(isLive || isLesson),
  );
  const pageTabs: readonly ShareTab[] = hasOnlyLink ? ['link'] : runTabs;
  const tabs = isAskingAboutLogs ? LOG_SHEET_TABS : pageTabs;
  const tab = tabs.includes(chosenTab) ? chosenTab : 'link';
  const isInClass = useAppState(({ sheet, presenting }) => sheet === 'class' || presenting);
  const offersClass = acceptsNote && !isLesson && !isInClass && !isEmbedded();
  function addToClass(): void {
    onClose();
    raftarium.drafts.write(ADDS_CURRENT_RUN, true);
    raftarium.toggleSheet('class');
  }
  return (
    <div className="share">
      <TabList
        label={title}
        id={id}
        controls={`${id}-panel`}
        tabs={tabs.map((name) => [name, words.tabs[name]])}
        selected={tab}
        onSelect={(name) => {
          // Pause for the Picture tab, so that the moment does not change before the picture is saved.
          if (name === 'picture' && !isLive) raftarium.pause();
          setTab(name);
        }}
      />
      <div className="stack" role="tabpanel" id={`${id}-panel`} aria-labelledby={`${id}-${tab}`}>
        <Suspense>
          {(tab === 'link' || tab === 'embed') && (
            <WarnIfLessonHasProblems>
              {tab === 'link' ? (
                <ShareLinkTab note={note} onNote={acceptsNote ? setNote : null} />
              ) : (
                <EmbedTab note={note} />
              )}
            </WarnIfLessonHasProblems>
          )}
          {(tab === 'picture' || tab === 'clip') && (
            <PictureExportForm kind={tab} note={note.trim()} />
          )}
          {tab === 'pdf' && <PrintRunTab />}
          {tab === 'file' && <ShareFileTab note={note} />}
        </Suspense>
        {tab === 'link' && acceptsNote && senderNote !== '' && (
          <DiscardDraftButton draft={note === senderNote ? undefined : note} onChange={setDraft} />
        )}
      </div>
      {offersClass && (
        <div className="share-to-class">
          <button type="button" onClick={addToClass}>
            {words.addToClass}
          </button>
        </div>
      )}
    </div>
  );
}
