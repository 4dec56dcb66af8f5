/* Plays a run on the store's clock, and records its headlines beside what its servers did. */
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { headlineInPageLanguage } from '../../../src/app/diagrams/headline/page-headline.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import type { NodeId } from '../../../src/core/raft/node.js';
import { findServer, type Origin, type World } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import type { MenuAction } from './menu-actions.js';

const FRAME_MS = 100;
/** The simulated ms for which the run is continued after the last frame, to check the last forecast. */
const AFTERMATH_MS = 3000;

/** A headline, from the real time at which it appeared. `action` counts the user's actions before it. */
export interface ShownHeadline {
  readonly title: string;
  readonly why: string;
  readonly from: number;
  to: number;
  readonly action: number;
  /** The worlds in its first and last frame. */
  readonly first: World;
  last: World;
}

/** What someone sees who compares a server before and after an event. */
export interface ServerChange {
  readonly kind: 'times out' | 'wins' | 'stops leading' | 'changes status' | 'changes log';
  readonly id: NodeId;
  readonly before: World;
  readonly after: World;
}

export interface WatchedRun {
  readonly headlines: readonly ShownHeadline[];
  readonly changes: readonly ServerChange[];
  /** The worlds after each command, and the number of the last event before each of the user's actions. */
  readonly commands: readonly World[];
  readonly actionStarts: readonly number[];
  /** True if the page paused by itself. */
  readonly hasPaused: boolean;
  /** The real ms for which the page played, and the longest part of them in which its clock did not move. */
  readonly playedMs: number;
  readonly standstillMs: number;
}

/** Opens a playing cluster that has a leader and one committed entry. */
export function settledPage(origin: Origin): Raftarium {
  const page = createRaftarium(origin, returningVisitorPreferences);
  page.seekBy(1000);
  page.sendClientRequest('SET x = 1');
  page.seekBy(450);
  page.play();
  return page;
}

/**
 * Performs actions `gapMs` apart, and watches the last one for `watchedMs`, or until the page pauses. A page that was
 * watched before needs a `startMs` after its last frame.
 */
export function watch(
  page: Raftarium,
  actions: readonly MenuAction[],
  { gapMs = 0, watchedMs = 90_000, startMs = 0 } = {},
): WatchedRun {
  page.waitForHeadlines(headlineInPageLanguage);
  const headlines: ShownHeadline[] = [];
  const actionStarts: number[] = [];
  const end = Math.max(0, actions.length - 1) * gapMs + watchedMs;
  let [now, movedAt, standstillMs] = [0, 0, 0];
  for (; now < end && page.store.getState().playing; now += FRAME_MS) {
    const action = now === actionStarts.length * gapMs ? actions[actionStarts.length] : undefined;
    if (action !== undefined) actionStarts.push(page.playhead().moment.world.events);
    action?.perform(page);
    const state = page.store.getState();
    const { title, why = '' } = currentHeadline(state, en);
    const [shown, { world }, count] = [headlines.at(-1), state.moment, actionStarts.length];
    if (shown?.title === title && shown.why === why && shown.action === count)
      [shown.to, shown.last] = [now + FRAME_MS, world];
    else
      headlines.push({
        title,
        why,
        from: now,
        to: now + FRAME_MS,
        action: count,
        first: world,
        last: world,
      });
    const { time } = page.visiblePlayhead();
    page.tick(FRAME_MS, startMs + now + FRAME_MS);
    if (page.visiblePlayhead().time !== time) movedAt = now + FRAME_MS;
    standstillMs = Math.max(standstillMs, now + FRAME_MS - movedAt);
  }
  const hasPaused = !page.store.getState().playing;
  return { headlines, actionStarts, hasPaused, playedMs: now, standstillMs, ...historyOf(page) };
}

function historyOf(page: Raftarium): Pick<WatchedRun, 'changes' | 'commands'> {
  const [run, { id }] = [page.run(), page.branch()];
  const end = page.playhead().time + AFTERMATH_MS;
  const [changes, commands]: [ServerChange[], World[]] = [[], []];
  for (let moment = run.at(id, 0); run.nextAt(id, moment) <= end;) {
    const before = moment.world;
    moment = run.peek(id, moment);
    changes.push(...changesBetween(before, moment.world));
    if (moment.world.event.kind === 'command') commands.push(moment.world);
  }
  return { changes, commands };
}

function changesBetween(before: World, after: World): readonly ServerChange[] {
  return after.servers.flatMap(({ id, status, node: is }) => {
    const { status: statusBefore, node: was } = findServer(before, id)!;
    const repeatsPreVote =
      after.event.kind === 'timer' && is.electionTimer?.deadline !== was.electionTimer?.deadline;
    const happened = {
      'times out':
        is.candidacy !== null && (is.candidacy.term !== was.candidacy?.term || repeatsPreVote),
      wins: is.leadership !== null && was.leadership === null,
      'stops leading': is.leadership === null && was.leadership !== null,
      'changes status': status !== statusBefore,
      'changes log': is.log !== was.log || is.commitIndex !== was.commitIndex,
    };
    return (Object.keys(happened) as ServerChange['kind'][])
      .filter((kind) => happened[kind])
      .map((kind) => ({ kind, id, before, after }));
  });
}
