import { formatFindingWithRule } from '../../../../i18n/catalogs/trace-findings.js';
import { violationProofWords } from '../../../../i18n/catalogs/violation-proof.js';
import { mostSevereFinding } from '../../../../external/judge/judge-trace.js';
import type { RecordedRun } from '../../../../external/trace-replay/recorded-run.js';
import { useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { formatMs } from '../../../ui/formatting.js';
import { correctedBranchForkEvent } from './open-corrected-branch.js';
import { useTraceLocationFormatter, useRecordedRun } from './use-recorded-run.js';

/** Describes the recording's wrong step while the user views the simulated branch that corrects it. */
export function ReplacedWrongStepNotice() {
  const run = useRecordedRun();
  return run && <AvoidedStep run={run} />;
}

function AvoidedStep({ run }: { readonly run: RecordedRun }) {
  const words = useLocalizedCatalog(violationProofWords).rerun;
  const language = useAppState((state) => state.preferences.language);
  const fork = useAppState(({ branch }) => branch.fork);
  const formatLocation = useTraceLocationFormatter(run);
  const { findings } = run.report.verdict;
  const finding = mostSevereFinding(
    findings.filter(({ step }) => correctedBranchForkEvent(run, step) === fork),
  );
  if (finding === null) return null;
  const { time } = run.at(0, fork + 1).world;
  return (
    <p>
      {words.not(formatMs(time))}{' '}
      <q>{formatFindingWithRule(finding, language, ({ place }) => formatLocation(place))}</q>
    </p>
  );
}
