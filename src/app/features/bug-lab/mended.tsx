import { Check, X } from 'lucide-react';
import { Suspense, useMemo, useState } from 'react';
import { firstDifference } from '../../../core/history/rerun.js';
import { tell } from '../../../i18n/facts.js';
import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import { formatMs } from '../../ui/terms.js';
import { useProofWords } from './words.js';
import { Compare } from '../branches/compare.js';
import { Righted } from '../trace-report/lazy.js';

/** Shown on a branch that reruns another one without its bug: the first difference, and a link back. */
export function Mended({ repeated }: { readonly repeated: number }) {
  const words = useProofWords().mended;
  const { help } = useMessages();
  const { raftarium } = useApp();
  const [open, setOpen] = useState(true);
  const [comparing, setComparing] = useState(false);
  const end = useSlice((state) => state.branch.tip.world.time);
  const { isSeen } = raftarium.run();
  if (!open) return null;

  function goBack(): void {
    const { fork } = raftarium.branch();
    raftarium.goToBranch(repeated);
    if (!isSeen) return;
    // In a recorded run, the first difference is the wrong step, which has its own tab.
    raftarium.seek(fork + 1);
    raftarium.turnTo('subject');
  }

  function watch(): void {
    raftarium.seek(raftarium.branch().fork);
    raftarium.play();
  }

  return (
    <section className="mended" role="status">
      <p>
        <Check size={16} strokeWidth={3} aria-hidden="true" /> {words.title}
        <button
          type="button"
          className="icon"
          aria-label={help.close}
          onClick={() => setOpen(false)}
        >
          <X size={18} />
        </button>
      </p>
      <h2>{words.holds(formatMs(end))}</h2>
      <Suspense>{isSeen ? <Righted /> : <Difference repeated={repeated} />}</Suspense>
      <div className="choices">
        <button type="button" className="primary" onClick={watch}>
          {words.watch}
        </button>
        <button type="button" onClick={() => setComparing(true)}>
          {words.compare}
        </button>
        <button type="button" onClick={goBack}>
          {words.back}
        </button>
      </div>
      <Suspense>
        {comparing && <Compare with={repeated} onClose={() => setComparing(false)} />}
      </Suspense>
    </section>
  );
}

/** The first event that only one of the two branches has. */
function Difference({ repeated }: { readonly repeated: number }) {
  const words = useProofWords().mended;
  const { facts } = useMessages();
  const { raftarium } = useApp();
  const branch = useSlice((state) => state.branch.id);
  const difference = useMemo(
    () => firstDifference(raftarium.run(), repeated, branch),
    [branch, raftarium, repeated],
  );
  if (difference === null) return null;
  const { isInRerun, timedFact } = difference;
  return (
    <p>
      {(isInRerun ? words.instead : words.not)(formatMs(timedFact.at))}{' '}
      <q>{tell(facts, timedFact.fact).title}</q>
    </p>
  );
}
