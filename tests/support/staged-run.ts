import type { Run } from '../../src/core/history/run.js';
import { SavedRunReplayer } from '../../src/core/history/saved-run-replayer.js';
import { isInFlight } from '../../src/core/simulation/exchange.js';
import type { Origin } from '../../src/core/simulation/world.js';
import { listOrderedChoices } from '../../src/teaching/explain/ordered-choices.js';
import type { Move } from './short-runs.js';
import { formatMessageEnds, TestRun } from './test-run.js';

/** A move, or a function that acts on the run as it is by then. */
export type StagedMove = Move | ((run: TestRun) => void);

/** Acts on the oldest message in flight with the given ends, such as `S1 → S2`. */
export const onMessage =
  (
    ends: string,
    action: { do: 'deliver' | 'drop' | 'duplicate' } | { do: 'delay'; by: number },
  ): StagedMove =>
  (run) => {
    const messages = run.world.exchanges.filter(
      (one) => isInFlight(one) && formatMessageEnds(one) === ends,
    );
    run.do({ ...action, exchange: Math.min(...messages.map(({ id }) => id)) });
  };

export const byHand = (ends: string, action: 'deliver' | 'drop' = 'deliver'): StagedMove =>
  onMessage(ends, { do: action });

export const deliverAll: StagedMove = (run) => {
  for (const { id } of listOrderedChoices(run.world).messages)
    run.do({ do: 'deliver', exchange: id });
};

/** Returns the servers and disks for typed logs, such as `1,1,2/1,1/1`. */
export function originOfLogs(typed: string): Partial<Origin> {
  const logs = typed.split('/').map((log) => log.split(',').map(Number));
  const disks = logs.map((terms) => ({
    currentTerm: Math.max(...logs.flat()),
    votedFor: null,
    log: terms.map((term, i) => ({ term, command: `SET y = ${term}${i}` })),
  }));
  return { nodes: logs.length, disks };
}

/** Plays moves in a new cluster. By default it has three servers, and each message takes 10 ms. */
export function playStagedMoves(
  moves: readonly StagedMove[],
  origin: Partial<Origin> = {},
): TestRun {
  const run = new TestRun({ seed: 1, nodes: 3, settings: { latency: [10, 10] }, ...origin });
  for (const move of moves) {
    if (typeof move === 'number') run.pass(move);
    else if (typeof move === 'function') move(run);
    else run.do(move);
  }
  return run;
}

export const stageRun = (moves: readonly StagedMove[], origin?: Partial<Origin>): Run =>
  SavedRunReplayer.of(playStagedMoves(moves, origin).document.run).run;
