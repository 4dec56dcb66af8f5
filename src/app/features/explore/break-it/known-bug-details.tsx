import { BUG_EDITS, type BugName } from '../../../../core/edits/bugs.js';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import type { RunMetrics } from '../../../../teaching/bug-lab/measure-run.js';
import { REAL_WORLD_BUG_REPORTS } from '../../../../teaching/bug-lab/real-world-reports.js';
import type { BugSymptom } from '../../../../teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../../../teaching/bug-lab/repros.js';
import { useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import { capitalizeName } from '../../../ui/formatting.js';
import { useBugLabWords } from '../../panels/violations/words.js';
import { BugMetricsTable } from './bug-metrics-table.js';
import { capabilitiesNeededByEdits } from '../../../../core/edits/edit-requirements.js';

interface Props {
  readonly bug: BugName;
}

/** Says what a known bug breaks. This needs no search, because a stored run reproduces the bug. */
export function KnownBugSummary({ bug }: Props) {
  const words = useBugLabWords();
  const { bugNames, safety } = useWords();
  const { breaks } = BUG_REPROS[bug];
  return (
    <>
      <h2 className="section-title">{capitalizeName(bugNames[bug])}</h2>
      <p>{words.descriptions[bug]}</p>
      <p className="bug-harm error-text">
        {words.harms[breaks]}{' '}
        {breaks in safety.properties &&
          words.breaks(safety.properties[breaks as keyof typeof safety.properties])}
      </p>
    </>
  );
}

/** The capabilities that a bug needs, its measurement, and reports of it in real systems. */
export function KnownBugDetails({ bug }: Props) {
  const words = useBugLabWords();
  const capabilityNames = useLocalizedCatalog(capabilityWords).names;
  const needs = capabilitiesNeededByEdits(BUG_EDITS[bug]);
  const reports = REAL_WORLD_BUG_REPORTS[bug];
  const { breaks } = BUG_REPROS[bug];
  return (
    <>
      {isMetric(breaks) && <BugMetricsTable bug={bug} metric={breaks} />}
      {needs.length > 0 && (
        <p>
          {words.needs}{' '}
          <b>{needs.map((need) => capitalizeName(capabilityNames[need])).join(' + ')}</b>
        </p>
      )}
      {reports !== undefined && (
        <p className="reports">
          {words.reportedIn}{' '}
          {reports.map(({ title, url }) => (
            <a key={url} href={url} target="_blank" rel="noreferrer">
              {title}
            </a>
          ))}
        </p>
      )}
    </>
  );
}

function isMetric(effect: BugSymptom): effect is keyof RunMetrics {
  return effect !== 'panic' && !effect.includes('-');
}
