import type { WorldsAroundStep } from '../../src/app/diagrams/stage/messages/step-messages.js';
import { Run } from '../../src/core/history/run.js';

/** Plays an election, a forwarded write, a frozen server, a crash and lost messages, and lists every event. */
export function playEventfulSteps(nodes: number): {
  readonly run: Run;
  readonly steps: readonly WorldsAroundStep[];
} {
  const run = new Run({
    seed: 7,
    nodes,
    settings: { loss: 0.1 },
    agenda: [
      { at: 1, command: { do: 'time-out', node: 'S1' } },
      { at: 170, command: { do: 'request', to: 'S2', command: 'SET x = 1' } },
      { at: 320, command: { do: 'freeze', node: 'S2' } },
      { at: 400, command: { do: 'thaw', node: 'S2' } },
      { at: 500, command: { do: 'kill', node: 'S3' } },
      { at: 600, command: { do: 'request', to: 'leader', command: 'SET y = 2' } },
      { at: 750, command: { do: 'restart', node: 'S3' } },
      { at: 1000, command: { do: 'time-out', node: 'S2' } },
    ],
  });
  const steps: WorldsAroundStep[] = [];
  let moment = run.at(0, 0);
  while (run.nextAt(0, moment) < 1400) {
    const before = moment.world;
    moment = run.next(0, moment);
    steps.push({ before, after: moment.world });
  }
  return { run, steps };
}
