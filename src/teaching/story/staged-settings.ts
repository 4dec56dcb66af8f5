/* Finds the settings that were made at one instant, which share a stop. */
import { isTriggerFact } from '../../core/history/fact-priority.js';
import type { Moment } from '../../core/history/moment.js';
import type { TimedFact } from '../../core/history/timed-fact.js';
import type { Fact } from '../../core/simulation/facts.js';
import { recentFacts } from '../explain/recent-facts.js';

/** Identifies what a fact sets, or returns null if the fact is not a setting. */
function targetOf(fact: Fact): string | null {
  switch (fact.kind) {
    case 'timer-set':
    case 'clock-set':
    case 'mistake-set':
      return [fact.kind, fact.node].join();
    case 'link-set':
      return [fact.kind, fact.from, fact.to].join();
    case 'latency-set':
      return [fact.kind, ...[fact.from, fact.to].toSorted()].join();
    case 'timers-met':
    case 'timers-spread':
    case 'settings-changed':
    case 'lines-edited':
    case 'stream-set':
    case 'weather-set':
      return fact.kind;
    default:
      return null;
  }
}

const isSetting = (fact: Fact): boolean => targetOf(fact) !== null;

/** If a moment's event is a setting, lists all the settings of that instant, oldest first. */
export function listSettingsOfInstant(moment: Moment): readonly TimedFact[] {
  if (!moment.world.event.facts.some(isSetting)) return [];
  const settings: TimedFact[] = [];
  for (const timed of recentFacts(moment)) {
    // By hand, the run advances while the clock stands still.
    if (timed.at !== moment.world.time || isTriggerFact(timed.fact)) break;
    if (isSetting(timed.fact)) settings.unshift(timed);
  }
  return settings;
}

/** Like `listSettingsOfInstant`, but has only the last value of each setting. */
export function listFinalSettings(moment: Moment): readonly Fact[] {
  const facts = listSettingsOfInstant(moment).map(({ fact }) => fact);
  return facts.filter(
    (fact) => facts.findLast((other) => targetOf(other) === targetOf(fact)) === fact,
  );
}
