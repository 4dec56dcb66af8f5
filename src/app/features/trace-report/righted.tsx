import { citedSentence } from '../../../i18n/catalogs/judge.js';
import { proofWords } from '../../../i18n/catalogs/proof.js';
import { gravestOf } from '../../../external/judge/judge.js';
import type { RecordedRun } from '../../../external/trace-replay/recorded-run.js';
import { useSlice, useWordsOf } from '../../ui/app-context.js';
import { formatMs } from '../../ui/terms.js';
import { forkAt } from './play-right.js';
import { usePlaces, useRecorded } from './use-recorded.js';

/** Shown on a branch with the correct step: the wrong step that it replaces. */
export function Righted() {
  const run = useRecorded();
  return run && <Avoided run={run} />;
}

function Avoided({ run }: { readonly run: RecordedRun }) {
  const words = useWordsOf(proofWords).mended;
  const language = useSlice((state) => state.preferences.language);
  const fork = useSlice(({ branch }) => branch.fork);
  const placed = usePlaces(run);
  const { findings } = run.report.verdict;
  const finding = gravestOf(findings.filter(({ step }) => forkAt(run, step) === fork));
  if (finding === null) return null;
  const { time } = run.at(0, fork + 1).world;
  return (
    <p>
      {words.not(formatMs(time))}{' '}
      <q>{citedSentence(finding, language, ({ place }) => placed(place))}</q>
    </p>
  );
}
