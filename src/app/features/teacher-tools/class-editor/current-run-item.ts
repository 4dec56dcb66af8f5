import type { RunOutcome } from '../../../../core/history/outcomes/outcome-types.js';
import { outcomesSince } from '../../../../core/history/outcomes/run-outcomes.js';
import {
  contentOfItem,
  findBuiltInItem,
  runItemOf,
  type ClassItem,
} from '../../../../formats/class-document.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { commandLabel } from '../../../../i18n/command-labels.js';
import { loadedWords } from '../../../../i18n/languages.js';
import { localizeText } from '../../../../i18n/localized-text.js';
import { toRunDocument } from '../../../store/runs/run-document.js';
import { DEFAULT_PLAYBACK_SPEED } from '../../../store/state/playback-speeds.js';
import type { Raftarium } from '../../../store/store.js';
import { distinctTitle } from './distinct-title.js';

/** A run is named after what its last few actions led to. The earlier ones usually only prepare them. */
const DECIDING_ACTIONS = 2;

/** The outcomes after which a run can be named, the most remarkable first. */
const TOPICS: readonly RunOutcome['kind'][] = [
  'lost-write',
  'log-repair',
  'stuck-write',
  'split-election',
  'won-election',
  'lost-election',
  'step-down',
  'committed-write',
];

/** Returns the open run as an item that plays from its start, or the reason why a class cannot contain it. */
export function itemOfCurrentRun(
  page: Raftarium,
  takenTitles: readonly string[] = [],
): ClassItem | 'notSimulated' | 'runTooLong' {
  const { liveSource, runDescription, branch } = page.store.getState();
  if (liveSource !== null || page.run().isRecorded) return 'notSimulated';
  const scenario = findBuiltInItem(`scenario/${runDescription?.name}`);
  if (scenario !== undefined && branch.actions.length === 0) return scenario;
  const { says: _, ...document } = toRunDocument(page);
  const title = distinctTitle(defaultTitleOf(page), takenTitles);
  const start = runDescription?.outline?.stops[0];
  const time = start?.at ?? 0;
  const events =
    start?.events ?? (time === 0 ? 0 : page.run().atTime(branch.id, time).world.events);
  // At a high speed, the headline omits its questions and the class cannot follow the messages.
  const speed = Math.min(page.store.getState().speed, DEFAULT_PLAYBACK_SPEED);
  const item = runItemOf(title, {
    ...document,
    view: { ...document.view, events, time, speed, selected: null },
  });
  return contentOfItem(item).problems === undefined ? item : 'runTooLong';
}

/** Returns the run's own title, or else names the main outcome of its last actions, or else the last action. */
function defaultTitleOf({ store }: Raftarium): string {
  const {
    runDescription,
    branch,
    preferences: { language },
  } = store.getState();
  const { commandLabels } = loadedWords(language);
  const { untitled, topics } = presenterWords[language].editor;
  const ownTitle = localizeText(runDescription?.title ?? '', language);
  if (ownTitle !== '') return ownTitle;
  const latest = branch.actions
    .filter(({ timed }) => !('exchange' in timed.command))
    .slice(-DECIDING_ACTIONS);
  // Before a request, the election that opens a run is only preparation.
  const hasRequest = latest.some(({ timed }) => timed.command.do === 'request');
  const outcomes = [...outcomesSince(branch.tip.outcomes, latest[0]?.after ?? 0)].filter(
    (outcome) => !(hasRequest && outcome.kind === 'won-election' && outcome.term === 1),
  );
  const topic = TOPICS.find((kind) => outcomes.some((outcome) => outcome.kind === kind));
  if (topic !== undefined) return topics[topic];
  const command = latest.at(-1)?.timed.command;
  if (command === undefined || command.do === 'request') return untitled;
  return command.do === 'time-out' || command.do === 'set-timer'
    ? topics['won-election']
    : commandLabel(commandLabels, command);
}
