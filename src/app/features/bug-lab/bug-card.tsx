import { Play } from 'lucide-react';
import { useState } from 'react';
import { capabilitiesNeededByEdits } from '../../../core/edits/editable-lines.js';
import { activeBugsAt } from '../../../core/history/corrected-rerun.js';
import { capabilityWords } from '../../../i18n/catalogs/capabilities.js';
import { clusterCommandForBug } from '../../../teaching/bug-lab/cluster-for-bug.js';
import { BUG_DIFFS } from '../../../teaching/bug-lab/bug-diffs.js';
import type { BugSymptom } from '../../../teaching/bug-lab/repro-builders.js';
import type { RunMetrics } from '../../../teaching/bug-lab/metrics.js';
import { BUG_REPROS } from '../../../teaching/bug-lab/repros.js';
import { REAL_WORLD_BUG_REPORTS } from '../../../teaching/bug-lab/real-world-reports.js';
import { BUG_EDITS, type BugName } from '../../../core/edits/bugs.js';
import { useApp, useWords, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { capitalizeName } from '../../ui/formatting.js';
import { PseudocodeDiff } from './pseudocode-diff.js';
import { BugMetricsTable } from './bug-metrics-table.js';
import { openRerunWithoutBug } from './rerun-without-bug.js';
import { openBugRepro } from './open-bug-repro.js';
import { useBugLabWords, useProofWords } from './words.js';

interface Props {
  readonly bug: BugName;
  /** Called when the page should show the run. */
  readonly onDone: () => void;
}

/** One bug: a short description, its lines, its effect, and the available actions. */
export function BugCard({ bug, onDone }: Props) {
  const words = useBugLabWords();
  const bugNames = useWords().bugNames;
  const { breaks } = BUG_REPROS[bug];
  return (
    <section className="lab-card" aria-label={bugNames[bug]}>
      <h3>{capitalizeName(bugNames[bug])}</h3>
      <p>{words.descriptions[bug]}</p>
      <PseudocodeDiff lines={BUG_DIFFS[bug]} />
      <p className="harm">
        <span>{words.breaks}</span> <b>{useEffectName(breaks)}</b>
      </p>
      <RequiredCapabilities bug={bug} />
      {isMetric(breaks) && <BugMetricsTable bug={bug} metric={breaks} />}
      <RealWorldReports bug={bug} />
      <BugControls bug={bug} onDone={onDone} />
    </section>
  );
}

function useEffectName(effect: BugSymptom): string {
  const words = useBugLabWords();
  const { properties } = useWords().safety;
  return effect in properties
    ? properties[effect as keyof typeof properties]
    : words.symptoms[effect as keyof typeof words.symptoms];
}

function isMetric(effect: BugSymptom): effect is keyof RunMetrics {
  return effect !== 'panic' && !effect.includes('-');
}

function RequiredCapabilities({ bug }: { readonly bug: BugName }) {
  const words = useBugLabWords();
  const capabilityNames = useCatalogWords(capabilityWords).names;
  const needs = capabilitiesNeededByEdits(BUG_EDITS[bug]);
  if (needs.length === 0) return null;
  return (
    <p className="harm">
      <span>{words.needs}</span>{' '}
      {needs.map((need) => capitalizeName(capabilityNames[need])).join(' + ')}
    </p>
  );
}

function RealWorldReports({ bug }: { readonly bug: BugName }) {
  const words = useBugLabWords();
  const reports = REAL_WORLD_BUG_REPORTS[bug];
  if (reports === undefined) return null;
  return (
    <p className="sightings">
      <span>{words.reportedIn}</span>{' '}
      {reports.map(({ title, url }) => (
        <a key={url} href={url} target="_blank" rel="noreferrer">
          {title}
        </a>
      ))}
    </p>
  );
}

function BugControls({ bug, onDone }: Props) {
  const words = useBugLabWords();
  const proofWords = useProofWords();
  const bugNames = useWords().bugNames;
  const { raftarium } = useApp();
  const moment = useAppState((state) => state.moment);
  const [node, setNode] = useState<string | null>(null);
  const activeOn = activeBugsAt(moment).filter((active) => active.mistake === bug);
  const ids = moment.world.servers.map(({ id }) => id);
  const cluster = clusterCommandForBug(bug, moment.world);

  function showRepro(): void {
    openBugRepro(raftarium, bug);
    onDone();
  }

  function setBug(nextBug: BugName | null, targetNode: string | null): void {
    if (nextBug !== null && cluster !== null) raftarium.dispatch(cluster);
    raftarium.dispatch({ do: 'mistake', mistake: nextBug, node: targetNode });
    onDone();
  }

  return (
    <div className="lab-controls">
      {activeOn.map((active) => (
        <p key={active.node} className="on">
          {words.on(active.node)}{' '}
          <button type="button" onClick={() => setBug(null, active.node)}>
            {words.removeFromRun}
          </button>
        </p>
      ))}
      {activeOn.length > 0 && (
        <p>
          <button
            type="button"
            onClick={() => {
              void openRerunWithoutBug(raftarium, moment, proofWords.rerun.branch(bugNames[bug]));
              onDone();
            }}
          >
            {words.rerunFixed}
          </button>{' '}
          <span className="note">{words.rerunFixedNote}</span>
        </p>
      )}
      <div className="choices">
        <button type="button" className="primary" onClick={showRepro}>
          <Play size={15} fill="currentColor" aria-hidden="true" /> {words.showIt}
        </button>
        <button type="button" onClick={() => setBug(bug, node)}>
          {words.addToRun}
        </button>
        <label>
          <span>{words.where}</span>{' '}
          <select
            value={node ?? ''}
            onChange={({ target }) => setNode(target.value === '' ? null : target.value)}
          >
            <option value="">{words.everywhere}</option>
            {ids.map((id) => (
              <option key={id} value={id}>
                {id}
              </option>
            ))}
          </select>
        </label>
      </div>
      {cluster !== null && <p className="note">{words.restarts}</p>}
    </div>
  );
}
