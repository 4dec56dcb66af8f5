import { Suspense, useEffect, useId, useState } from 'react';
import { logSheetWords } from '../../../../i18n/catalogs/log-sheet.js';
import { awaitsLogConfirmation } from '../../../store/actions/log-sheet-actions.js';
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
import type { ComparisonSubject } from '../../../store/state/app-state.js';
import { isEmbedded } from '../../../ui/is-embedded.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { TabList } from '../../../ui/tab-list.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { DiscardDraftButton } from '../../../ui/discard-draft-button.js';
import { PictureExportForm } from '../export/lazy.js';
import { PrintRunTab } from '../hand-out/lazy.js';
import { UnlessEditIsUndecided, WarnIfLessonHasProblems } from '../../course/lesson/lazy.js';
import { ADDS_CURRENT_RUN, ADDS_TYPED_LOGS } from '../../presenting/class/editor-drafts.js';
import { ClassTab } from './class-tabs.js';
import { noteDraftKey } from './note-draft-key.js';
import { ShareFileTab } from './share-file-tab.js';
import { EmbedTab, ShareLinkTab } from './link-and-embed-tabs.js';
import { useCurrentClass, useSharedClass } from './use-shared-class.js';
import './share-form.css';

const TABS = ['link', 'picture', 'clip', 'pdf', 'embed', 'file'] as const;

type ShareTab = (typeof TABS)[number];

const LOG_SHEET_TABS: readonly ShareTab[] = ['link', 'picture', 'embed'];

const CLASS_TABS: readonly ShareTab[] = ['link', 'pdf', 'embed', 'file'];

const COMPARISON_TABS: readonly ShareTab[] = ['link', 'picture', 'pdf', 'embed'];

/** Only a comparison of the user's own run is stored in a file. Returns null if there is no comparison. */
function comparisonTabsOf(comparison: ComparisonSubject | null): readonly ShareTab[] | null {
  if (comparison === null) return null;
  return typeof comparison === 'string' ? COMPARISON_TABS : [...COMPARISON_TABS, 'file'];
}

/** The content of the Share menu. */
export function ShareForm({ onClose }: { readonly onClose: () => void }): Markup {
  const { notShared } = useLocalizedCatalog(logSheetWords).unread;
  return useAppState(awaitsLogConfirmation) ? (
    <p className="share">{notShared}</p>
  ) : (
    <ShareTabs onClose={onClose} />
  );
}

/** A tab for each way to share the run or class. The user's note goes with all of them. */
function ShareTabs({ onClose }: { readonly onClose: () => void }) {
  const words = useLocalizedCatalog(shareWords);
  const { title } = useWords().share;
  const { raftarium } = useApp();
  const id = useId();
  // A picture or a note pauses the run, but only while Share is open.
  useEffect(() => (raftarium.store.getState().playing ? raftarium.resume : undefined), [raftarium]);
  const isLive = useIsLive();
  const hasOnlyLink = useAppState((state) => visibleQuestion(state) !== null);
  const comparison = useAppState((state) => state.comparison);
  const isAskingAboutLogs = useAppState(({ sheet }) => sheet === 'logs');
  const [chosenTab, setTab] = useState<ShareTab>('link');
  const [senderNote] = useState(() => visibleSenderNote(raftarium.store.getState()) ?? '');
  const runDescription = useAppState((state) => state.runDescription);
  const actions = useAppState(({ branch }) => branch.actions);
  const [typed = senderNote, setDraft] = usePersistedDraft(
    noteDraftKey(raftarium.run().origin, runDescription, actions),
  );
  const isRecorded = useIsRecorded();
  const sharedClass = useSharedClass();
  const isEditingClass = useAppState(({ sheet }) => sheet === 'class');
  const acceptsNote =
    sharedClass === null &&
    !isLive &&
    !isRecorded &&
    !hasOnlyLink &&
    !isAskingAboutLogs &&
    comparison === null;
  const note = acceptsNote ? typed : '';
  const setNote = (text: string): void => setDraft(text === senderNote ? undefined : text);
  const isLesson = runDescription?.lesson !== undefined;
  // Omit the Embed tab for real servers, because other people's browsers cannot reach those servers.
  const runTabs = TABS.filter((name) => name !== 'embed' || !isLive).filter(
    (name) => name !== 'pdf' || !(isLive || isLesson),
  );
  const pageTabs: readonly ShareTab[] = hasOnlyLink
    ? ['link']
    : (comparisonTabsOf(comparison) ?? runTabs);
  const tabsOfView = isAskingAboutLogs ? LOG_SHEET_TABS : pageTabs;
  // Pictures and clips show the current view, also during a class.
  const tabs = TABS.filter(
    (name) =>
      (sharedClass !== null && CLASS_TABS.includes(name)) ||
      (!isEditingClass && tabsOfView.includes(name)),
  );
  const tab = tabs.includes(chosenTab) ? chosenTab : 'link';
  const offersClass =
    (isAskingAboutLogs || (comparison !== null && !hasOnlyLink) || (acceptsNote && !isLesson)) &&
    sharedClass === null &&
    !isEmbedded();
  function renderTab(): Markup {
    if (tab === 'picture' || tab === 'clip')
      return <PictureExportForm kind={tab} note={note.trim()} />;
    if (sharedClass !== null) return <ClassTab tab={tab} shared={sharedClass} />;
    if (tab === 'pdf') return <PrintRunTab />;
    const controls =
      tab === 'file' ? (
        <ShareFileTab note={note} />
      ) : (
        <WarnIfLessonHasProblems>
          {tab === 'link' ? (
            <ShareLinkTab note={note} onNote={acceptsNote ? setNote : null} />
          ) : (
            <EmbedTab note={note} />
          )}
        </WarnIfLessonHasProblems>
      );
    return isLesson ? (
      <UnlessEditIsUndecided onLeave={onClose}>{controls}</UnlessEditIsUndecided>
    ) : (
      controls
    );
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
        <Suspense>{renderTab()} </Suspense>
        {tab === 'link' && acceptsNote && senderNote !== '' && (
          <DiscardDraftButton draft={note === senderNote ? undefined : note} onChange={setDraft} />
        )}
      </div>
      {offersClass && <AddToClassButton note={note.trim()} onClick={onClose} />}
    </div>
  );
}

function AddToClassButton({
  note,
  onClick,
}: {
  readonly note: string;
  readonly onClick: () => void;
}): Markup {
  const { addToClass } = useLocalizedCatalog(shareWords);
  const { raftarium } = useApp();
  const { name } = useCurrentClass(raftarium);
  function add(): void {
    onClick();
    if (raftarium.store.getState().sheet === 'logs') raftarium.drafts.write(ADDS_TYPED_LOGS, true);
    else raftarium.drafts.write(ADDS_CURRENT_RUN, note);
    // The editor has no room for presenter mode's large text.
    raftarium.setPresenting(false);
    raftarium.toggleSheet('class');
  }
  return (
    <div className="share-to-class">
      <button type="button" onClick={add}>
        <span className="truncated">{addToClass(name)}</span>
      </button>
    </div>
  );
}
