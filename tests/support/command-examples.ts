import type { SimulationCommand } from '../../src/core/simulation/command.js';

/** One example of each command. The type check asks for one when a command is added. */
export const COMMAND_EXAMPLES: {
  readonly [Do in SimulationCommand['do']]: Extract<SimulationCommand, { do: Do }>;
} = {
  request: { do: 'request', to: 'leader', command: 'GET x' },
  stream: { do: 'stream', to: 'leader', every: null },
  kill: { do: 'kill', node: 'S1' },
  restart: { do: 'restart', node: 'S1' },
  wipe: { do: 'wipe', node: 'S1' },
  freeze: { do: 'freeze', node: 'S1' },
  thaw: { do: 'thaw', node: 'S1' },
  'time-out': { do: 'time-out', node: 'S1' },
  beat: { do: 'beat', node: 'S1' },
  send: { do: 'send', from: 'S1', to: 'S2', upTo: 1 },
  transfer: { do: 'transfer', to: 'S1' },
  compact: { do: 'compact', node: 'S1' },
  reconfigure: { do: 'reconfigure', voters: ['S1', 'S2'] },
  clock: { do: 'clock', node: 'S1', rate: 2 },
  meet: { do: 'meet' },
  spread: { do: 'spread' },
  cut: { do: 'cut', from: 'S1', to: 'S2' },
  heal: { do: 'heal', from: 'S1', to: 'S2' },
  partition: { do: 'partition', groups: [] },
  isolate: { do: 'isolate', node: 'S1' },
  reconnect: { do: 'reconnect', node: 'S1', peers: ['S2', 'S3'] },
  'heal-all': { do: 'heal-all' },
  link: { do: 'link', from: 'S1', to: 'S2', latency: null, loss: null },
  drop: { do: 'drop', exchange: 1 },
  delay: { do: 'delay', exchange: 1, by: 1 },
  duplicate: { do: 'duplicate', exchange: 1 },
  deliver: { do: 'deliver', exchange: 1 },
  cluster: { do: 'cluster', nodes: 5, preset: 'figure-2' },
  configure: { do: 'configure', settings: {} },
  weather: { do: 'weather', strength: 0.5 },
  edit: { do: 'edit', edits: { vote: 'true' } },
  mistake: { do: 'mistake', mistake: null, node: null },
};
