import type { FactOfKind } from '../../core/simulation/facts.js';
import { nameOfFaultStrength } from '../fault-strengths.js';
import { phrase } from '../phrases.js';
import { formatMsRange } from '../format-ms.js';

/** The titles of facts about the whole run, and about rejected commands. */
export const runSettingTitles = {
  'stream-set': (fact: FactOfKind<'stream-set'>) =>
    fact.every === null
      ? phrase('no-stream', fact)
      : phrase(fact.to === 'leader' ? 'stream-to-leader' : 'stream-to-node', {
          ...fact,
          every: fact.every,
        }),
  'cluster-begun': (fact: FactOfKind<'cluster-begun'>) =>
    fact.capabilities === undefined
      ? phrase(fact.preset === 'figure-2' ? 'another-cluster' : 'another-cluster-in-memory', fact)
      : phrase('extended-cluster', {
          ...fact,
          names: fact.capabilities.map((name) => phrase(name)),
        }),
  'settings-changed': (fact: FactOfKind<'settings-changed'>) => {
    const { heartbeatInterval, electionTimeout, latency, loss } = fact.settings;
    return phrase(fact.by === 'you' ? 'you-set' : 'is-set', {
      ...fact,
      heartbeat: heartbeatInterval,
      timeout: formatMsRange(electionTimeout),
      latency: formatMsRange(latency),
      percent: Math.round(loss * 100),
    });
  },
  'weather-set': (fact: FactOfKind<'weather-set'>) =>
    phrase(`random-faults-${nameOfFaultStrength(fact.strength)}`, fact),
  'command-refused': (fact: FactOfKind<'command-refused'>) =>
    phrase(fact.reason, { ...fact, node: fact.node ?? '' }),
};
