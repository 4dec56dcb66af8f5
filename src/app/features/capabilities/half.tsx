import { ArrowUpRight } from 'lucide-react';
import { useMemo } from 'react';
import { differenceWords } from '../../../i18n/catalogs/differences.js';
import { whichRaftWords } from '../../../i18n/catalogs/which-raft.js';
import type { CapabilityName } from '../../../core/raft/capabilities.js';
import { createAnnouncer } from '../../ui/announcer.js';
import { AppProvider, useApp, useWordsOf } from '../../ui/app-context.js';
import { useTextSize } from '../../ui/text-size.js';
import { useSize } from '../../ui/use-size.js';
import { openScenario } from '../scenarios/open.js';
import { Stage } from '../../diagrams/stage/stage.js';
import { Chart } from './chart.js';
import { chartIn } from './chart-layout.js';
import type { Duet, Side } from './paired-runs.js';
import { SmallLogs } from './small-logs.js';

/** The diagram beside the chart: the one that shows the capability's effect best. */
const BESIDE: Readonly<Record<CapabilityName, 'logs' | 'cluster'>> = {
  'no-op': 'logs',
  'fast-backup': 'logs',
  'pre-vote': 'cluster',
  'check-quorum': 'cluster',
  transfer: 'cluster',
  'read-index': 'logs',
  'lease-reads': 'cluster',
  snapshots: 'logs',
  sessions: 'logs',
  learners: 'logs',
  'joint-consensus': 'logs',
  'single-server': 'logs',
};

interface Props {
  readonly duet: Duet;
  readonly name: CapabilityName;
  readonly side: Side;
}

/** One of the two compared runs: its result, its chart, and its state at the playhead. */
export function Half({ duet, name, side }: Props) {
  const page = useApp();
  const words = useWordsOf(whichRaftWords);
  const { title, why } = useWordsOf(differenceWords)[name][side];
  const { raftarium, frames, story } = duet.halves[side];
  // This announcer has no output, because the headline already announces the result.
  const own = useMemo(
    () => ({ raftarium, frames, announcer: createAnnouncer(), root: page.root }),
    [frames, page.root, raftarium],
  );
  const [box, size] = useSize<HTMLDivElement>();
  const em = useTextSize();
  const layout = useMemo(() => chartIn(story, duet, size, em), [duet, em, size, story]);
  const entries = Math.max(duet.halves.without.story.entries, duet.halves.with.story.entries);

  function open(): void {
    page.raftarium.unfold(null);
    openScenario(page.raftarium, `${side}-${name}`, true);
  }

  return (
    <div className={`half beside-${BESIDE[name]}`}>
      <h2>{title}</h2>
      <p>{why}</p>
      <button
        type="button"
        className="icon"
        aria-label={words.open(title)}
        title={words.open(title)}
        onClick={open}
      >
        <ArrowUpRight size="1.3em" />
      </button>
      <AppProvider value={own}>
        <div className="chart" ref={box} aria-hidden="true">
          {size.width > 0 && <Chart story={story} layout={layout} />}
        </div>
        <div className="at-playhead" aria-hidden="true" inert>
          {BESIDE[name] === 'cluster' ? <Stage /> : <SmallLogs layout={layout} columns={entries} />}
        </div>
      </AppProvider>
    </div>
  );
}
