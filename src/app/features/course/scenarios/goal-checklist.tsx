import { Check, Circle, X } from 'lucide-react';
import { useId, useMemo } from 'react';
import { expectationWords, formatExpectation } from '../../../../i18n/catalogs/expectations.js';
import type { ScenarioWords } from '../../../../i18n/en/scenarios.js';
import type {
  Expectation,
  ExpectationStatuses,
  ExpectationTiming,
  Goal,
} from '../../../../teaching/scenarios/expectation.js';
import { ExpectationTracker } from '../../../../teaching/scenarios/expectation-tracker.js';
import { useApp, useWords, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { formatMs } from '../../../ui/formatting.js';
import { useScenarioWords } from './words.js';

/** The status of each expectation at the playhead. The array keeps its identity while its content is unchanged. */
export function useExpectationStatuses(expectations: readonly Goal[]): ExpectationStatuses {
  const { raftarium } = useApp();
  const run = raftarium.run();
  const tracker = useMemo(() => new ExpectationTracker(run, expectations), [run, expectations]);
  return useAppState(({ branch, moment }) => tracker.at(branch.id, moment.world.events));
}

const ICONS = { open: Circle, met: Check, missed: X } as const;

/**
 * The goals of a challenge, checked off one by one. Those about things that must never happen come last, since
 * they are decided last.
 */
export function GoalChecklist({ expectations }: { readonly expectations: readonly Expectation[] }) {
  const { card } = useScenarioWords();
  const { safety } = useWords();
  const claims = useLocalizedCatalog(expectationWords);
  const statuses = useExpectationStatuses(expectations);
  const titleId = useId();
  const lines = expectations
    .map((expectation, i) => ({ expectation, is: statuses[i]?.is ?? 'open' }))
    .toSorted((a, b) => Number('never' in a.expectation) - Number('never' in b.expectation));
  return (
    <>
      <h3 className="spread" id={titleId}>
        {card.goals} <span className="note">{card.since}</span>
      </h3>
      <ul className="expected detail" aria-labelledby={titleId}>
        {lines.map(({ expectation, is }) => {
          const Icon = ICONS[is];
          return (
            <li key={JSON.stringify(expectation)} className={is}>
              <Icon size={15} strokeWidth={is === 'open' ? 1.5 : 3} aria-hidden="true" />
              <time className="note unbroken">{formatDeadline(expectation, card.when)}</time>{' '}
              <span>
                {formatExpectation(expectation, claims, safety.properties)}
                <span className="in-words">, {card.is[is]}</span>
              </span>
            </li>
          );
        })}
      </ul>
    </>
  );
}

function formatDeadline(when: ExpectationTiming, words: ScenarioWords['card']['when']): string {
  if ('next' in when) return words.next;
  if ('at' in when) return words.at(formatMs(when.at));
  if ('by' in when) return words.by(formatMs(when.by));
  return words.never(formatMs(when.never));
}
