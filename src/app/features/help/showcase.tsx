import { useEffect, useState } from 'react';
import type { Reign } from '../../../core/history/timeline.js';
import { guideWords } from '../../../i18n/catalogs/guide.js';
import { scenarioWords } from '../../../i18n/catalogs/scenarios.js';
import { expectedOf, scenarioCalled } from '../../../teaching/scenarios/library.js';
import { play } from '../../../teaching/scenarios/play.js';
import { useApp, useWordsOf } from '../../ui/app-context.js';
import { whenIdle } from '../../ui/idle.js';
import { termClass } from '../../ui/terms.js';
import { openScenario } from '../scenarios/open.js';

const NAMES = ['leader-crash', 'split-vote', 'figure-8'] as const;
type Name = (typeof NAMES)[number];

/** Three scenarios for a ten-minute lecture, with a bar that shows the leaders of each. */
export function Showcase() {
  const { raftarium } = useApp();
  const { stories } = useWordsOf(scenarioWords);
  const { points } = useWordsOf(guideWords).teaching;
  return (
    <ul className="showcase">
      {NAMES.map((name) => (
        <li key={name}>
          <button
            type="button"
            onClick={() => openScenario(raftarium, name, raftarium.store.getState().playing)}
          >
            <b>{stories[name].title}</b>
            <Leaders name={name} />
            <span>{points[name]}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}

/** A period of a run, with its term and leader, if there is one. */
interface Stretch extends Pick<Reign, 'term' | 'leader'> {
  /** In ms. */
  readonly lasts: number;
}

/** With more leaders than this, the labels use their short form. */
const FEW = 2;

function Leaders({ name }: { readonly name: Name }) {
  const words = useWordsOf(guideWords).teaching;
  const [stretches, setStretches] = useState(known.get(name) ?? []);
  useEffect(() => whenIdle(() => setStretches(stretchesOf(name))), [name]);
  const isShort = stretches.filter(({ leader }) => leader !== null).length > FEW;
  return (
    <span className="leaders">
      {stretches.map(({ term, leader, lasts }) => (
        <i
          key={`${term} ${leader}`}
          className={leader === null ? 'nobody' : termClass(term)}
          style={{ flexGrow: lasts }}
        >
          {leader !== null && (isShort ? `${leader} t${term}` : words.leads(leader, term))}
        </i>
      ))}
    </span>
  );
}

const known = new Map<Name, readonly Stretch[]>();

/** The leaders from the first election to the end of the run, which is played once for this. */
function stretchesOf(name: Name): readonly Stretch[] {
  const before = known.get(name);
  if (before !== undefined) return before;
  const scenario = scenarioCalled(name);
  const subject = { name, title: null, watch: null, expect: null };
  const { last, time } = play(scenario, expectedOf(subject));
  const { reigns } = last.timeline;
  const all = reigns.slice(1, reigns.length).filter(({ term }) => term > 0);
  const stretches = all.map(({ from, term, leader }, i) => ({
    term,
    leader,
    lasts: (all[i + 1]?.from ?? time) - from,
  }));
  known.set(name, stretches);
  return stretches;
}
