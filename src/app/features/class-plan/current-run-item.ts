import { encodeRunLink } from '../../../formats/run-link.js';
import { presenterWords } from '../../../i18n/catalogs/presenter.js';
import { commandLabel } from '../../../i18n/command-labels.js';
import { loadedWords } from '../../../i18n/languages.js';
import { localizeText } from '../../../i18n/localized-text.js';
import { toRunDocument } from '../../store/runs/run-document.js';
import type { Raftarium } from '../../store/store.js';
import { findPlaylistItem, MAX_TITLE_LENGTH, type PlaylistItem } from '../presenter/playlist.js';

const ACTIONS_IN_TITLE = 3;

/** Returns the open run as an item that plays from its start, or the reason why a class cannot contain it. */
export async function itemOfCurrentRun(
  page: Raftarium,
): Promise<PlaylistItem | 'notSimulated' | 'runTooLong'> {
  const { liveSource, runDescription, branch } = page.store.getState();
  if (liveSource !== null || page.run().isRecorded) return 'notSimulated';
  const scenario = findPlaylistItem(`scenario/${runDescription?.name}`);
  if (scenario !== undefined && branch.actions.length === 0) return scenario;
  const document = toRunDocument(page);
  const title = defaultTitleOf(page).slice(0, MAX_TITLE_LENGTH);
  const start = runDescription?.outline?.stops[0];
  const time = start?.at ?? 0;
  const events =
    start?.events ?? (time === 0 ? 0 : page.run().atTime(branch.id, time).world.events);
  const text = await encodeRunLink({
    ...document,
    view: { ...document.view, events, time, selected: null },
  });
  return text === null ? 'runTooLong' : { kind: 'run', title, text };
}

/** Returns the run's own title, or else names its last few actions. */
function defaultTitleOf({ store }: Raftarium): string {
  const {
    runDescription,
    branch,
    preferences: { language },
  } = store.getState();
  const { commandLabels } = loadedWords(language);
  const { separator, untitled } = presenterWords[language].plan;
  const labels = new Set(
    branch.actions.map(({ timed }) => commandLabel(commandLabels, timed.command)),
  );
  return (
    localizeText(runDescription?.title ?? '', language) ||
    [...labels].slice(-ACTIONS_IN_TITLE).join(separator) ||
    untitled
  );
}
