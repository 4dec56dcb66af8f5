import { loadedWords } from '../../../../i18n/languages.js';
import { findLeader } from '../../../../core/simulation/world.js';
import type { HeadlineContent } from '../../../diagrams/headline/headline-content.js';
import type { ConsoleApi } from '../../../store/console-api.js';
import type { AppState } from '../../../store/state/app-state.js';
import type { Raftarium } from '../../../store/store.js';
import { describeVerdict } from '../../../diagrams/headline/describe-verdict.js';
import { decodeIfEncoded } from '../../../../formats/decode-if-encoded.js';
import { createRunEventCounter, type RunEventCounts } from './run-event-counts.js';
import { headlineKindOf } from '../../../diagrams/headline/headline-source.js';
import { pendingMessageNoteOf } from '../../../diagrams/headline/pending-message-note.js';
import { shownHeadlineOf } from '../../course/scenarios/shown-headline.js';
import { primaryViolationOf, violationNoticeOf } from '../../panels/violations/violation-notice.js';

/** The functions that an embedding page can call, named as in the console. */
const ALLOWED_CALLS = ['play', 'pause', 'advance', 'seek', 'dispatch'] as const;

/**
 * Lets an embedding page from any origin control the run and follow its events (docs/reference/embed.md). It can
 * do what a user of the frame could do, and nothing else. `notLoaded` names the scenario or lesson in the URL, if it could not be opened.
 */
export function servePostMessageApi(
  parentWindow: Window,
  { store, run }: Pick<Raftarium, 'store' | 'run'>,
  api: ConsoleApi,
  notLoaded: string | null,
): void {
  // Any target origin is safe, because the messages describe only the run that the embedding page chose.
  const post = (message: object) => parentWindow.postMessage(message, '*');
  const countTotals = createRunEventCounter();
  function describeState(state: AppState) {
    const headline = frameHeadlineOf(state, state.liveSource === null && run().isRecorded);
    return toMessageFields(state, headline, countTotals(state.moment));
  }

  async function handleMessage(message: unknown): Promise<void> {
    // reveal.js sends this to the frames of a slide when the slide is left.
    if (message === 'slide:stop') api.pause();
    const { raftarium: name, with: argument, id } = Object(message) as Record<string, unknown>;
    if (name === undefined) return;
    const call = ALLOWED_CALLS.find((allowed) => allowed === name);
    try {
      if (call === undefined)
        throw new TypeError(`Unknown call. Known calls: ${ALLOWED_CALLS.join(', ')}.`);
      await (api[call] as (argument: unknown) => unknown)(argument);
      post({ raftarium: 'done', id, ...describeState(store.getState()) });
    } catch (error) {
      post({
        raftarium: 'refused',
        id,
        why: error instanceof Error ? error.message : String(error),
      });
    }
  }

  window.addEventListener('message', ({ source, data }) => {
    if (source === parentWindow) void handleMessage(data);
  });
  store.subscribe((state, before) => {
    if (state.moment !== before.moment || state.playing !== before.playing)
      post({ raftarium: 'moment', ...describeState(state) });
  });
  post({
    raftarium: 'ready',
    ...describeState(store.getState()),
    ...(notLoaded !== null && { notLoaded: decodeIfEncoded(notLoaded) }),
  });
}

/** Returns the headline with the second line that the page shows below it. */
function frameHeadlineOf(state: AppState, isRecorded: boolean): HeadlineContent {
  const { moment, runDescription, preferences } = state;
  const words = loadedWords(preferences.language);
  const kind = headlineKindOf(state);
  const { title, why = '' } = shownHeadlineOf(state, words);
  const violation = primaryViolationOf(moment.safety.violations, runDescription?.expect ?? []);
  if (kind === 'broken' && violation !== undefined)
    return { title, why: violationNoticeOf(state, violation, words).text };
  if (kind !== 'run') return { title, why };
  const reason = pendingMessageNoteOf(state, words, isRecorded) ?? why;
  return { title, why: `${reason} ${describeVerdict(state, words)}`.trim() };
}

/** The state of the run as plain values. `facts` contains the last event, as described in src/core/simulation/facts.ts. */
function toMessageFields(
  { moment, playing }: AppState,
  { title, why = '' }: HeadlineContent,
  totals: RunEventCounts,
) {
  const { time, events, event } = moment.world;
  const leader = findLeader(moment.world);
  return {
    time,
    events,
    playing,
    sentence: title,
    why,
    leader: leader?.id ?? null,
    facts: event.facts,
    totals,
  };
}
