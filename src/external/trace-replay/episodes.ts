import type { NodeId } from '../../core/raft/node.js';
import type { Step } from '../traces/trace.js';

/** Messages sent within this many ms after a step, while the server holds its lock, belong to that step. */
const ONE_HOLD = 1.5;

/** A step with the messages it sent. A heartbeat consists only of messages. */
export type Episode = readonly [Step, ...Step[]];

/** The steps of a recording with their messages, in order. */
export function episodesIn(steps: readonly Step[]): readonly Episode[] {
  const episodes: [Step, ...Step[]][] = [];
  const last = new Map<NodeId, [Step, ...Step[]]>();
  for (const step of steps) {
    const open = last.get(step.node);
    const before = open?.at(-1);
    if (step.event === 'send' && before !== undefined && step.at - before.at < ONE_HOLD) {
      open?.push(step);
      continue;
    }
    const episode: [Step] = [step];
    episodes.push(episode);
    last.set(step.node, episode);
  }
  return episodes;
}
