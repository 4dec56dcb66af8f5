import { say } from '../texts.js';
import type { Of } from './capabilities/parts.js';
import { span } from './network.js';

/** Phrases about the whole run, and about rejected commands. */
export const controls = {
  'stream-set': (f: Of<'stream-set'>) => {
    if (f.every === null) return [say('no-stream', f)];
    const values = { ...f, every: f.every };
    return [say(f.to === 'leader' ? 'stream-to-leader' : 'stream-to-node', values)];
  },
  'cluster-begun': (f: Of<'cluster-begun'>) => {
    const consequences = [say('new-nodes', f), say('old-cluster-stays', f)];
    if (f.capabilities === undefined) {
      const title = say(
        f.preset === 'figure-2' ? 'another-cluster' : 'another-cluster-in-memory',
        f,
      );
      return [title, ...consequences];
    }
    const names = f.capabilities.map((name) => say(name));
    return [say('extended-cluster', f), say('with-capabilities', { names }), ...consequences];
  },
  'settings-changed': (f: Of<'settings-changed'>) => {
    const { heartbeatInterval, electionTimeout, latency, loss } = f.settings;
    return [
      say(f.by === 'you' ? 'you-set' : 'is-set', {
        ...f,
        heartbeat: heartbeatInterval,
        timeout: span(electionTimeout),
        latency: span(latency),
        percent: Math.round(loss * 100),
      }),
    ];
  },
  'weather-set': (f: Of<'weather-set'>) => [say(f.strength === 0 ? 'fair' : 'rough', f)],
  'command-refused': (f: Of<'command-refused'>) => {
    const values = { ...f, node: f.node ?? '' };
    if (f.reason === 'node-down') return [say('node-down', values), say('restart-first', f)];
    if (f.reason === 'node-paused') return [say('node-paused', values), say('thaw-first', f)];
    if (f.reason === 'no-leader') return [say('no-leader', values), say('wait-or-choose', f)];
    return [say(f.reason, values)];
  },
};
