import { sentencesIn } from '../../../i18n/languages.js';
import { leaderOf } from '../../../core/simulation/world.js';
import type { ConsoleApi } from '../../store/console.js';
import type { State } from '../../store/state.js';
import type { Raftarium } from '../../store/store.js';
import { captionOf } from '../../diagrams/headline/captions.js';
import type { Saying } from '../../diagrams/headline/paused-headline.js';
import { counting, type Totals } from './totals.js';

/** The functions that an embedding page can call, named as in the console. */
const CALLS = ['play', 'pause', 'advance', 'seek', 'dispatch'] as const;

/**
 * Lets the embedding page, whatever its origin, control the run and follow its events (docs/embed.md). It can do
 * what a user of the frame could do, and nothing else.
 */
export function talkWith(around: Window, raftarium: Raftarium, api: ConsoleApi): void {
  // The messages contain no secrets: the embedding page chose the run itself.
  const tell = (message: object) => around.postMessage(message, '*');
  const count = counting();
  const here = (state: State) =>
    stateOf(
      state,
      captionOf(raftarium, sentencesIn(state.preferences.language)),
      count(state.moment),
    );

  async function answer(asked: unknown): Promise<void> {
    // reveal.js sends this to the frames of a slide when the slide is left.
    if (asked === 'slide:stop') raftarium.pause();
    const { raftarium: name, with: given, id } = Object(asked) as Record<string, unknown>;
    if (name === undefined) return;
    const call = CALLS.find((known) => known === name);
    try {
      if (call === undefined)
        throw new TypeError(`Unknown call. Known calls: ${CALLS.join(', ')}.`);
      await (api[call] as (given: unknown) => unknown)(given);
      tell({ raftarium: 'done', id, ...here(raftarium.store.getState()) });
    } catch (error) {
      tell({
        raftarium: 'refused',
        id,
        why: error instanceof Error ? error.message : String(error),
      });
    }
  }

  window.addEventListener('message', ({ source, data }) => {
    if (source === around) void answer(data);
  });
  raftarium.store.subscribe((state, before) => {
    if (state.moment !== before.moment || state.playing !== before.playing)
      tell({ raftarium: 'moment', ...here(state) });
  });
  tell({ raftarium: 'ready', ...here(raftarium.store.getState()) });
}

/** The state of the run as plain values. `facts` contains the last event, as described in src/core/simulation/facts.ts. */
function stateOf({ moment, playing }: State, { title, why = '' }: Saying, totals: Totals) {
  const { time, events, event } = moment.world;
  const leader = leaderOf(moment.world);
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
