import { ArrowDown, ArrowUp, Presentation, X } from 'lucide-react';
import { Suspense, useId, useState } from 'react';
import { CAPABILITY_NAMES } from '../../../core/raft/capabilities.js';
import { presenterWords } from '../../../i18n/catalogs/presenter.js';
import { LESSON_NAMES } from '../../../teaching/scenarios/lesson-loaders.js';
import {
  SCENARIOS_BY_TOPIC,
  type ScenarioTopic,
} from '../../../teaching/scenarios/scenario-names.js';
import { useApp, useAppState, useLocalizedCatalog, useWords } from '../../ui/app-context.js';
import { useScenarioWords } from '../scenarios/words.js';
import { pageBaseUrl } from '../../urls/page-urls.js';
import { CopyableTextField } from '../../ui/copy-field.js';
import { LocalLinkNote } from '../../ui/local-link-note.js';
import { choiceDraftKey, type DraftKey } from '../../store/state/drafts.js';
import { usePersistedDraft } from '../../ui/use-draft.js';
import { boundedStringValidator, listValidator } from '../../../core/history/json-validators.js';
import {
  findPlaylistItem,
  formatPlaylistHash,
  ALL_PLAYLIST_ITEMS,
  playlistItemName,
  type PlaylistItem,
} from './playlist.js';
import { AddLinkForm } from './add-link-form.js';
import { loadDraftPlaylist, saveDraftPlaylist } from './playlist-storage.js';
import { openLectureFromHash } from './lecture-runner.js';
import { usePlaylistTitleLookup } from './use-playlist-titles.js';
import './playlist-editor.css';

/**
 * The draft key of the playlist. A new tab starts with the playlist last edited in any tab, and then keeps its own
 * copy.
 */
const PLAYLIST_DRAFT: DraftKey<readonly string[]> = {
  name: 'playlist',
  validate: listValidator(Infinity, boundedStringValidator(Infinity)),
};

const NEXT_ITEM_DRAFT = choiceDraftKey('playlist.next', ALL_PLAYLIST_ITEMS.map(playlistItemName));

/** Puts lessons, scenarios, comparisons and links into an order, for a link that opens them one after the other. */
export function LecturePlaylistEditor() {
  return (
    <Suspense>
      <Editor />
    </Suspense>
  );
}

function Editor() {
  const { plan } = useLocalizedCatalog(presenterWords);
  const { restore } = useWords().draft;
  const { raftarium } = useApp();
  const currentItems = useAppState((state) => state.lecture?.items);
  const [lastEdited] = useState(loadDraftPlaylist);
  const [draft = lastEdited, setNames] = usePersistedDraft(PLAYLIST_DRAFT);
  const [showsLecture, setShowsLecture] = useState(draft.length === 0);
  const names = (showsLecture ? currentItems : undefined) ?? draft;
  const [copied, setCopied] = useState(false);
  const titleFor = usePlaylistTitleLookup();
  const items = names.flatMap((name) => findPlaylistItem(name) ?? []);
  const hash = formatPlaylistHash({ items, at: 0 });
  const link = `${pageBaseUrl()}${hash}`;

  function updateNames(next: readonly string[]): void {
    setNames(next);
    setShowsLecture(false);
    saveDraftPlaylist(next);
    setCopied(false);
  }
  const addItem = (name: string) => updateNames([...names, name]);
  const moveItem = (from: number, to: number) => {
    const rest = names.toSpliced(from, 1);
    updateNames(rest.toSpliced(to, 0, names[from] as string));
  };

  return (
    <div className="class-plan stack reading-column">
      <p className="note">{plan.intro}</p>
      {currentItems !== undefined && draft.length > 0 && currentItems.join() !== draft.join() && (
        <p>
          <button type="button" onClick={() => setShowsLecture(!showsLecture)}>
            {showsLecture ? restore : plan.showCurrent}
          </button>
        </p>
      )}
      <ol>
        {items.map((item, i) => {
          const title = titleFor(item);
          return (
            // An item can occur twice, so the key includes its position.
            <li key={`${i} ${playlistItemName(item)}`}>
              <span>{title}</span>
              <button
                type="button"
                className="icon"
                disabled={i === 0}
                aria-label={plan.earlier(title)}
                title={plan.earlier(title)}
                onClick={() => moveItem(i, i - 1)}
              >
                <ArrowUp size={18} />
              </button>
              <button
                type="button"
                className="icon"
                disabled={i === items.length - 1}
                aria-label={plan.later(title)}
                title={plan.later(title)}
                onClick={() => moveItem(i, i + 1)}
              >
                <ArrowDown size={18} />
              </button>
              <button
                type="button"
                className="icon"
                aria-label={plan.remove(title)}
                title={plan.remove(title)}
                onClick={() => updateNames(names.toSpliced(i, 1))}
              >
                <X size={18} />
              </button>
            </li>
          );
        })}
      </ol>
      <AddItemField titleFor={titleFor} onAdd={addItem} />
      <AddLinkForm usedLength={link.length} onAdd={addItem} />
      {items.length > 0 && (
        <footer className="stack">
          <CopyableTextField
            label={plan.link}
            value={link}
            getLatest={() => Promise.resolve(link)}
            onCopied={() => setCopied(true)}
          >
            {copied ? plan.copied : plan.copy}
          </CopyableTextField>
          <LocalLinkNote link={link} />
          <button
            type="button"
            className="primary"
            onClick={() => void openLectureFromHash(raftarium, hash)}
          >
            <Presentation size={17} aria-hidden="true" /> {plan.start}
          </button>
        </footer>
      )}
    </div>
  );
}

function AddItemField({
  titleFor,
  onAdd,
}: {
  readonly titleFor: (item: PlaylistItem) => string;
  readonly onAdd: (name: string) => void;
}) {
  const { plan } = useLocalizedCatalog(presenterWords);
  const words = useScenarioWords();
  const [selected = playlistItemName(ALL_PLAYLIST_ITEMS[0] as PlaylistItem), setSelected] =
    usePersistedDraft(NEXT_ITEM_DRAFT);
  const id = useId();
  const option = (item: PlaylistItem) => (
    <option key={playlistItemName(item)} value={playlistItemName(item)}>
      {titleFor(item)}
    </option>
  );
  return (
    <p className="row">
      <label htmlFor={id}>{plan.what}</label>
      <select id={id} value={selected} onChange={(event) => setSelected(event.target.value)}>
        <optgroup label={plan.lessons}>{LESSON_NAMES.map((lesson) => option({ lesson }))}</optgroup>
        {(Object.keys(SCENARIOS_BY_TOPIC) as ScenarioTopic[]).map((topic) => (
          <optgroup key={topic} label={words.topics[topic]}>
            {SCENARIOS_BY_TOPIC[topic].map((scenario) => option({ scenario }))}
          </optgroup>
        ))}
        <optgroup label={words.gallery.sections.comparisons}>
          {CAPABILITY_NAMES.map((comparison) => option({ comparison }))}
        </optgroup>
      </select>
      <button type="button" onClick={() => onAdd(selected)}>
        {plan.add}
      </button>
    </p>
  );
}
