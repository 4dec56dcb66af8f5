import { useEffect, useState } from 'react';
import type { TermPeriod } from '../../../core/history/timeline.js';
import { helpWords } from '../../../i18n/catalogs/help.js';
import { scenarioWords } from '../../../i18n/catalogs/scenarios.js';
import { expectationsOfSubject, loadScenario } from '../../../teaching/scenarios/library.js';
import { playScenario } from '../../../teaching/scenarios/play-scenario.js';
import { useApp, useCatalogWords } from '../../ui/app-context.js';
import { runWhenIdle } from '../../ui/idle.js';
import { termColorClass } from '../../ui/formatting.js';
import { openScenario } from '../scenarios/open-scenario.js';

const FEATURED_NAMES = ['leader-crash', 'split-vote', 'figure-8'] as const;
type FeaturedName = (typeof FEATURED_NAMES)[number];

/** Three scenarios for a ten-minute lecture, with a bar that shows the leaders of each. */
export function FeaturedScenarios() {
  const { raftarium } = useApp();
  const { descriptions } = useCatalogWords(scenarioWords);
  const { points } = useCatalogWords(helpWords).teaching;
  return (
    <ul className="showcase">
      {FEATURED_NAMES.map((name) => (
        <li key={name}>
          <button
            type="button"
            onClick={() => openScenario(raftarium, name, raftarium.store.getState().playing)}
          >
            <b>{descriptions[name].title}</b>
            <LeaderBar name={name} />
            <span>{points[name]}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}

/** A period of a run, with its term and leader, if there is one. */
interface LeaderPeriod extends Pick<TermPeriod, 'term' | 'leader'> {
  /** In ms. */
  readonly duration: number;
}

/** With more leaders than this, the labels use their short form. */
const MAX_LONG_LABELS = 2;

function LeaderBar({ name }: { readonly name: FeaturedName }) {
  const words = useCatalogWords(helpWords).teaching;
  const [periods, setPeriods] = useState(cache.get(name) ?? []);
  useEffect(() => runWhenIdle(() => setPeriods(leaderPeriods(name))), [name]);
  const isShort = periods.filter(({ leader }) => leader !== null).length > MAX_LONG_LABELS;
  return (
    <span className="leaders">
      {periods.map(({ term, leader, duration }) => (
        <i
          key={`${term} ${leader}`}
          className={leader === null ? 'nobody' : termColorClass(term)}
          style={{ flexGrow: duration }}
        >
          {leader !== null && (isShort ? `${leader} t${term}` : words.leads(leader, term))}
        </i>
      ))}
    </span>
  );
}

const cache = new Map<FeaturedName, readonly LeaderPeriod[]>();

/** The leaders from the first election to the end of the run, which is played once for this. */
function leaderPeriods(name: FeaturedName): readonly LeaderPeriod[] {
  const cached = cache.get(name);
  if (cached !== undefined) return cached;
  const scenario = loadScenario(name);
  const subject = { name, title: null, watch: null, expect: null };
  const { last, time } = playScenario(scenario, expectationsOfSubject(subject));
  const { termPeriods } = last.timeline;
  const all = termPeriods.slice(1, termPeriods.length).filter(({ term }) => term > 0);
  const periods = all.map(({ from, term, leader }, i) => ({
    term,
    leader,
    duration: (all[i + 1]?.from ?? time) - from,
  }));
  cache.set(name, periods);
  return periods;
}
