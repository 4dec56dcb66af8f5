import { Suspense, type ReactNode } from 'react';
import type { FormatTraceLocation } from '../../../../i18n/en/trace-findings.js';
import {
  formatConclusion,
  formatFindingWithRule,
  formatTraceViolation,
  formatUncheckedLines,
  traceFindingWords,
} from '../../../../i18n/catalogs/trace-findings.js';
import { traceReportWords } from '../../../../i18n/catalogs/trace-report.js';
import {
  FINDING_SEVERITIES,
  type JudgeFinding,
  type FindingSeverity,
} from '../../../../external/judge/finding.js';
import {
  consequencesOf,
  groupFindingsByKind,
  needsClusterAnswer,
} from '../../../../external/judge/judge-trace.js';
import type { RecordedRun } from '../../../../external/trace-replay/recorded-run.js';
import { splitLocationsOf } from '../../../../external/traces/split-clusters.js';
import {
  isServerLog,
  type TraceFileLocation,
  type TraceStep,
} from '../../../../external/traces/trace.js';
import {
  goToTraceCluster,
  goToTraceStep,
  judgeTraceAgain,
} from '../../../store/runs/open-traces.js';
import {
  useApp,
  useAppState,
  useLocalizedCatalog,
  useSimulationStartMs,
} from '../../../ui/app-context.js';
import { formatMs } from '../../../ui/formatting.js';
import { ToggleSwitch } from '../../../ui/toggle-switch.js';
import { openCorrectedBranch } from './open-corrected-branch.js';
import { useTraceLocationFormatter, useRecordedRun } from './use-recorded-run.js';
import { MatchingKnownBugs } from './matching-bugs.js';
import './trace-report.css';

/**
 * The judge's report: the first wrong step, its consequences, all other wrong steps, and everything that could not be
 * checked.
 */
export function TraceReportPanel() {
  const run = useRecordedRun();
  const since = useSimulationStartMs();
  if (since !== null) return <SimulatedBranchNote since={since} />;
  return run === null ? null : <TraceReport run={run} />;
}

/** A note shown instead of the report, which does not apply to a simulated branch. `since` is a time in ms. */
function SimulatedBranchNote({ since }: { readonly since: number }) {
  const { simulated } = useLocalizedCatalog(traceReportWords);
  return (
    <section className="trace-report">
      <p>{simulated(formatMs(since))}</p>
    </section>
  );
}

interface RunProps {
  readonly run: RecordedRun;
}

function TraceReport({ run }: RunProps) {
  const words = useLocalizedCatalog(traceFindingWords);
  const { worstFinding, report } = run;
  const { verdict, trace } = report;
  const formatLocation = useTraceLocationFormatter(run);
  const language = useAppState((state) => state.preferences.language);
  const splits = splitLocationsOf(trace).map((place) => formatLocation(place));
  const conclusion = formatConclusion(trace, verdict, language);
  return (
    <section className="trace-report">
      <RecordingDescription />
      <SplitQuestion run={run} />
      <ClusterPicker run={run} />
      <NoDiskSwitch run={run} />
      {worstFinding !== null && <FirstFinding run={run} finding={worstFinding} />}
      {conclusion !== null && <p>{conclusion}</p>}
      {formatUncheckedLines(trace, verdict, language, formatLocation).map((note) => (
        <p key={note} className="note">
          {note}
        </p>
      ))}
      {splits.length > 0 && <p className="note">{words.splits(splits)}</p>}
      <ViolationList run={run} />
      {FINDING_SEVERITIES.map((severity) => (
        <OtherFindings key={severity} run={run} severity={severity} />
      ))}
      {verdict.noDisk && <p className="note">{words.noDisk}</p>}
      {isServerLog(run.recording.steps) && <p className="note">{words.excerpt}</p>}
      <UncheckedList run={run} />
      <DifferencesFromFile run={run} />
    </section>
  );
}

/** The description of a recording that comes with the page. */
function RecordingDescription() {
  const { watch, ownEntries, verdict } = useLocalizedCatalog(traceReportWords);
  const name = useAppState(({ runDescription }) => runDescription?.recording);
  if (name === undefined) return null;
  return (
    <>
      <p>{watch[name]}</p>
      <p className="note">{ownEntries[name]}</p>
      <h3 className="detail">{verdict.title}</h3>
    </>
  );
}

/** Asks what the recording does not show: whether servers that start again belong to a new cluster. */
function SplitQuestion({ run }: RunProps) {
  const words = useLocalizedCatalog(traceReportWords).verdict;
  const { raftarium } = useApp();
  const { trace, verdict } = run.report;
  const answer = trace.question?.split;
  if (answer === undefined && !needsClusterAnswer(verdict)) return null;
  return (
    <fieldset className="split-question">
      <legend>{words.splitQuestion}</legend>
      {[true, false].map((split) => (
        <button
          key={String(split)}
          type="button"
          aria-pressed={answer === split}
          onClick={() => void judgeTraceAgain(raftarium, run, { split })}
        >
          {split ? words.newCluster : words.sameCluster}
        </button>
      ))}
    </fieldset>
  );
}

/** A test program can create several clusters. This selects one of them. */
function ClusterPicker({ run }: RunProps) {
  const words = useLocalizedCatalog(traceReportWords).verdict;
  const { raftarium } = useApp();
  const { recordings } = run.report.trace;
  if (recordings.length < 2) return null;
  return (
    <label>
      {words.cluster}{' '}
      <select
        value={recordings.indexOf(run.recording)}
        onChange={({ target }) => void goToTraceCluster(raftarium, run, Number(target.value))}
      >
        {recordings.map(({ steps }, i) => (
          <option key={steps[0]?.incarnation} value={i}>
            {words.clusterFrom(i + 1, steps[0]?.place.line ?? 0)}
          </option>
        ))}
      </select>
    </label>
  );
}

/**
 * The switch for checking the recording as if its servers had no disks. It is offered if a server lost state in a
 * restart.
 */
function NoDiskSwitch({ run }: RunProps) {
  const words = useLocalizedCatalog(traceReportWords).verdict;
  const { raftarium } = useApp();
  const { noDisk, hasEmptyRestart, findings } = run.report.verdict;
  const hasLostState = hasEmptyRestart || findings.some(({ rule }) => rule === 'persistent-state');
  if (!noDisk && !hasLostState) return null;
  return (
    <ToggleSwitch
      checked={noDisk}
      onChange={(checked) => void judgeTraceAgain(raftarium, run, { noDisk: checked })}
    >
      {words.noDisk}
    </ToggleSwitch>
  );
}

/** The first of the most serious findings, and the bug from the lab that resembles it. */
function FirstFinding({ run, finding }: RunProps & { readonly finding: JudgeFinding }) {
  const words = useLocalizedCatalog(traceReportWords).verdict;
  const { raftarium } = useApp();
  const { heading } = useLocalizedCatalog(traceFindingWords);
  const { matchingBugs, unchecked } = run.report.verdict;
  // The usual titles say that nothing worse has happened.
  const titles = unchecked.length === 0 ? words.first : heading;
  return (
    <>
      <h3 className="detail">{titles[finding.weight]}</h3>
      <FindingLink run={run} finding={finding} />
      <button
        type="button"
        className="primary"
        onClick={() => openCorrectedBranch(raftarium, run, finding.step, words.right)}
      >
        {words.right}
      </button>
      <Suspense>{matchingBugs.length > 0 && <MatchingKnownBugs bugs={matchingBugs} />}</Suspense>
    </>
  );
}

/** The safety properties that were violated as a result. */
function ViolationList({ run }: RunProps) {
  const words = useLocalizedCatalog(traceFindingWords);
  const formatLocation = useTraceLocationFormatter(run);
  const where: FormatTraceLocation = ({ place }) => formatLocation(place);
  const language = useAppState((state) => state.preferences.language);
  const violations = consequencesOf(run.report.verdict);
  if (violations.length === 0) return null;
  return (
    <>
      <h3 className="detail">{words.consequences}</h3>
      <ul>
        {violations.map((violation) => (
          <li key={`${violation.property} ${violation.step.place.line}`}>
            <StepLink run={run} step={violation.step}>
              {formatTraceViolation(violation, language, where)}
            </StepLink>
          </li>
        ))}
      </ul>
    </>
  );
}

const MAX_REPEATS_LISTED = 12;

/**
 * Lists the remaining findings of one severity. The list starts collapsed, because they usually follow from the finding
 * shown at the top of the report.
 */
function OtherFindings({ run, severity }: RunProps & { readonly severity: FindingSeverity }) {
  const words = useLocalizedCatalog(traceFindingWords);
  const { again } = useLocalizedCatalog(traceReportWords).verdict;
  const { worstFinding, report } = run;
  const { verdict } = report;
  const kinds = groupFindingsByKind(verdict.findings, severity);
  const count = verdict.findings.filter(
    (one) => one.weight === severity && one !== worstFinding,
  ).length;
  if (count === 0) return null;
  return (
    <details>
      <summary>
        {words.heading[severity]} {count}
      </summary>
      <ul>
        {kinds.map(([first, ...more]) => (
          <li key={first.divergence.kind}>
            {first !== worstFinding && <FindingLink run={run} finding={first} />}
            {more.length > 0 && <p className="note">{again}</p>}
            {more.slice(0, MAX_REPEATS_LISTED).map((one) => (
              <FindingLink key={locationKey(one.step.place)} run={run} finding={one} short />
            ))}
            {more.length > MAX_REPEATS_LISTED && <span> +{more.length - MAX_REPEATS_LISTED}</span>}
          </li>
        ))}
      </ul>
    </details>
  );
}

const locationKey = ({ file, line }: TraceFileLocation) => `${file} ${line}`;

/** A wrong step as a sentence, or only its location. */
function FindingLink({
  run,
  finding,
  short = false,
}: RunProps & { readonly finding: JudgeFinding; readonly short?: boolean }) {
  const language = useAppState((state) => state.preferences.language);
  const formatLocation = useTraceLocationFormatter(run);
  const where: FormatTraceLocation = ({ place }) => formatLocation(place);
  return (
    <StepLink run={run} step={finding.step}>
      {!short && formatFindingWithRule(finding, language, where)}
    </StepLink>
  );
}

/** Jumps to a step. */
function StepLink({
  run,
  step,
  children,
}: RunProps & { readonly step: TraceStep; readonly children: ReactNode }) {
  const { raftarium } = useApp();
  const event = run.eventNumberOf(step);
  const isCurrent = useAppState(
    ({ branch, moment }) => branch.id === 0 && moment.world.events === event,
  );
  return (
    <button
      type="button"
      className="go list-button"
      aria-current={isCurrent ? 'step' : undefined}
      onClick={() => void goToTraceStep(raftarium, run, step)}
    >
      {children}{' '}
      <small className="muted unbroken">{useTraceLocationFormatter(run)(step.place)}</small>
    </button>
  );
}

function UncheckedList({ run }: RunProps) {
  const words = useLocalizedCatalog(traceFindingWords);
  const { gaps } = useLocalizedCatalog(traceReportWords).verdict;
  const missing = run.report.verdict.gaps;
  if (missing.length === 0) return null;
  return (
    <details>
      <summary>{gaps}</summary>
      <ul>
        {missing.map(({ aspect, record }) => (
          <li key={aspect}>{words.gap(aspect, record, run.report.trace.sources)}</li>
        ))}
      </ul>
    </details>
  );
}

/** Lists the names and numbers in the drawings that differ from those in the file. */
function DifferencesFromFile({ run }: RunProps) {
  const { called, countsFromZero } = useLocalizedCatalog(traceReportWords).verdict;
  const notes = [...run.report.names].map(([name, short]) => called(short, name));
  if (run.recording.steps.some((step) => step.countsFromZero)) notes.push(countsFromZero);
  return notes.length > 0 && <p className="note">{notes.join(' ')}</p>;
}
