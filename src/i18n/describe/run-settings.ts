import type { FactOfKind } from '../../core/simulation/facts.js';
import { nameOfFaultStrength } from '../fault-strengths.js';
import { phrase } from '../phrases.js';
import { formatMsRange } from '../format-ms.js';

/** Phrases about the whole run, and about rejected commands. */
export const runSettingPhrases = {
  'stream-set': (fact: FactOfKind<'stream-set'>) => {
    if (fact.every === null) return [phrase('no-stream', fact)];
    const values = { ...fact, every: fact.every };
    return [phrase(fact.to === 'leader' ? 'stream-to-leader' : 'stream-to-node', values)];
  },
  'cluster-begun': (fact: FactOfKind<'cluster-begun'>) => {
    const consequences = [phrase('new-nodes', fact), phrase('old-cluster-stays', fact)];
    if (fact.capabilities === undefined) {
      const title = phrase(
        fact.preset === 'figure-2' ? 'another-cluster' : 'another-cluster-in-memory',
        fact,
      );
      return [title, ...consequences];
    }
    const names = fact.capabilities.map((name) => phrase(name));
    return [phrase('extended-cluster', { ...fact, names }), ...consequences];
  },
  'settings-changed': (fact: FactOfKind<'settings-changed'>) => {
    const { heartbeatInterval, electionTimeout, latency, loss, entriesPerRequest } = fact.settings;
    return [
      phrase(fact.by === 'you' ? 'you-set' : 'is-set', {
        ...fact,
        heartbeat: heartbeatInterval,
        timeout: formatMsRange(electionTimeout),
        latency: formatMsRange(latency),
        percent: Math.round(loss * 100),
      }),
      ...(entriesPerRequest === undefined
        ? []
        : [phrase('entry-limit', { count: entriesPerRequest })]),
    ];
  },
  'weather-set': (fact: FactOfKind<'weather-set'>) => [
    phrase(`random-faults-${nameOfFaultStrength(fact.strength)}`, fact),
  ],
  'command-refused': (fact: FactOfKind<'command-refused'>) => {
    const values = { ...fact, node: fact.node ?? '' };
    if (fact.reason === 'node-down')
      return [phrase('node-down', values), phrase('restart-first', fact)];
    if (fact.reason === 'node-paused')
      return [phrase('node-paused', values), phrase('thaw-first', fact)];
    if (fact.reason === 'no-leader')
      return [phrase('no-leader', values), phrase('wait-or-choose', fact)];
    return [phrase(fact.reason, values)];
  },
};
