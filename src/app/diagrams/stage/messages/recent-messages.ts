import { least } from 'd3';
import type { Playhead } from '../../../store/state/playhead.js';
import type { Raftarium } from '../../../store/store.js';
import type { Point } from '../geometry.js';
import type { PlacedStageMessage } from './message-placement.js';

/** How long a message's earlier positions stay clickable, in real ms. Aiming and clicking takes about 1.2 seconds. */
const REACTION_MS = 1500;

/** A click counts within this distance from a message's middle. */
const REACH_PX = 24;

interface Frame {
  /** The time at which the frame was drawn, in real ms. */
  readonly drawnAt: number;
  readonly playhead: Playhead;
  readonly messages: readonly PlacedStageMessage[];
}

interface RecentMessages {
  readonly record: (messages: readonly PlacedStageMessage[], playhead: Playhead) => void;
  /** Selects the message that has just passed a point. Returns false if there is none. */
  readonly selectAt: (point: Point) => boolean;
}

/**
 * Remembers where messages were recently drawn during playback, because a message has moved on by the time the user
 * clicks it.
 */
export function createMessagePositionHistory(raftarium: Raftarium): RecentMessages {
  let frames: readonly Frame[] = [];
  let source = raftarium.runSource();
  let branchId = raftarium.store.getState().branch.id;

  function dropOutdatedFrames(): void {
    const { playing, branch } = raftarium.store.getState();
    const isSameRun = source === raftarium.runSource() && branchId === branch.id;
    [source, branchId] = [raftarium.runSource(), branch.id];
    const { events } = raftarium.playhead().moment.world;
    const since = performance.now() - REACTION_MS;
    const isRecent = ({ drawnAt, playhead }: Frame) =>
      drawnAt >= since && playhead.moment.world.events <= events;
    frames = playing && isSameRun ? frames.filter(isRecent) : [];
  }

  return {
    record(messages, playhead) {
      dropOutdatedFrames();
      frames = [{ drawnAt: performance.now(), playhead, messages }, ...frames];
    },

    selectAt({ x, y }) {
      dropOutdatedFrames();
      const places = frames.flatMap(({ playhead, messages }) =>
        messages.map(({ message: { exchange }, position }) => ({
          exchange,
          playhead,
          distance: Math.hypot(position.x - x, position.y - y),
        })),
      );
      const nearest = least(places, ({ distance }) => distance);
      if (nearest === undefined || nearest.distance > REACH_PX) return false;
      const { id, phase } = nearest.exchange;
      const findExchange = () =>
        raftarium.playhead().moment.world.exchanges.find((exchange) => exchange.id === id);
      const { liveSource, tool } = raftarium.store.getState();
      // Rewind if the message has arrived meanwhile, so that the user can still drop it. A lesson or quiz is not
      // rewound, because it would lose its place.
      if (findExchange()?.phase !== phase && liveSource === null && tool === null)
        raftarium.playFrom(nearest.playhead);
      const exchange = findExchange();
      raftarium.inspect({
        kind: 'message',
        exchange: exchange ?? nearest.exchange,
        hasEnded: exchange === undefined,
      });
      return true;
    },
  };
}
