import { least } from 'd3';
import type { Playhead } from '../../../store/playback/playhead.js';
import type { Raftarium } from '../../../store/store.js';
import type { Point } from '../geometry.js';
import type { PlacedStageMessage } from './message-placement.js';

/** Aiming and clicking takes a person about 1.2 seconds. In real ms. */
const REACTION_MS = 1500;

/** A click counts within this distance from a message's middle. */
const REACH_PX = 24;

interface Frame {
  /** In real ms. */
  readonly drawnAt: number;
  readonly playhead: Playhead;
  readonly messages: readonly PlacedStageMessage[];
}

interface RecentMessages {
  readonly record: (messages: readonly PlacedStageMessage[], playhead: Playhead) => void;
  /** Selects the message that has just passed a point. Returns false if there is none. */
  readonly selectAt: (point: Point) => boolean;
}

/** Remembers where the messages of a playing run were drawn, because a click comes later than the look that aimed it. */
export function createRecentMessages(raftarium: Raftarium): RecentMessages {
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
      // Going back lets the user drop a message that has arrived meanwhile. A lesson or a quiz would lose its place.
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
