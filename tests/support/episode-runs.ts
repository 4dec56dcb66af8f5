import { DEFAULT_RUN_ORIGIN } from '../../src/app/store/runs/default-run.js';
import { createRaftarium } from '../../src/app/store/store.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import type { Origin } from '../../src/core/simulation/world.js';
import type { Words } from '../../src/i18n/en/words.js';
import { returningVisitorPreferences } from './preferences.js';
import { Reader } from './reader.js';
import { crash, isolate, timeOut } from './short-runs.js';

/** What a user does to the default run, in which S3 leads. */
export interface EpisodeRun {
  readonly origin?: Partial<Origin>;
  /** Carried out earlier, each with time to take effect. */
  readonly before?: readonly SimulationCommand[];
  readonly actions: readonly SimulationCommand[];
}

const send = (command: string, to = 'leader') => ({ do: 'request', to, command }) as const;
const write = send('SET x = 5');
const THREE = ['S1', 'S2', 'S3'];

export const EPISODE_RUNS = {
  write: { actions: [write] },
  'write to five servers': { origin: { nodes: 5 }, actions: [write] },
  'several writes': { actions: [send('SET x = 3'), send('SET x = 4'), write] },
  election: { actions: [crash('S3')] },
  'election with a no-op': { origin: { capabilities: ['no-op'] }, actions: [crash('S3')] },
  'frozen leader': { actions: [{ do: 'freeze', node: 'S3' }] },
  timeout: { actions: [timeOut('S1')] },
  handover: { origin: { capabilities: ['transfer'] }, actions: [{ do: 'transfer', to: 'S1' }] },
  'split vote': { actions: [crash('S3'), timeOut('S1'), timeOut('S2')] },
  partition: { actions: [isolate('S3')] },
  'cut-off leader': { actions: [{ do: 'isolate', node: 'S3' }] },
  'write to the old leader': { before: [isolate('S3')], actions: [send('SET x = 5', 'S3')] },
  healing: {
    before: [isolate('S3'), send('SET x = 4', 'S3'), write],
    actions: [{ do: 'heal-all' }],
  },
  'catching up': {
    before: [crash('S1'), send('SET x = 4'), write],
    actions: [{ do: 'restart', node: 'S1' }],
  },
  'read through the log': { actions: [send('GET x')] },
  'read with ReadIndex': {
    origin: { capabilities: ['no-op', 'read-index'] },
    actions: [send('GET x')],
  },
  'joint change': {
    origin: { nodes: 5, members: THREE, capabilities: ['joint-consensus'] },
    actions: [{ do: 'reconfigure', voters: [...THREE, 'S4', 'S5'] }],
  },
  'new server': {
    origin: { nodes: 4, members: THREE, capabilities: ['single-server', 'learners'] },
    actions: [{ do: 'reconfigure', voters: [...THREE, 'S4'] }],
  },
  'no majority': { actions: [crash('S3'), crash('S1')] },
  'no replies': {
    actions: [{ do: 'cut', from: 'S1', to: 'S3' }, { do: 'cut', from: 'S2', to: 'S3' }, write],
  },
  'automatic requests': { actions: [{ do: 'stream', to: 'leader', every: 50 }] },
  'random faults': { actions: [{ do: 'weather', strength: 0.5 }] },
} satisfies Record<string, EpisodeRun>;

/** A playing page right after the actions, with its reader. */
export function startEpisode({ origin, before = [], actions }: EpisodeRun, words: Words) {
  const preferences = { ...returningVisitorPreferences, language: words.language, skipQuiet: true };
  const raftarium = createRaftarium({ ...DEFAULT_RUN_ORIGIN, ...origin }, preferences);
  raftarium.seekBy(1160);
  for (const command of before) {
    raftarium.dispatch(command);
    raftarium.seekBy(400);
  }
  raftarium.play();
  for (const command of actions) raftarium.dispatch(command);
  return { raftarium, reader: new Reader(raftarium, words) };
}
