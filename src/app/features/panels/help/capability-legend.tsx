import type { ReactNode } from 'react';
import { helpWords } from '../../../../i18n/catalogs/help.js';
import { Log } from '../../../../core/raft/log.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { CROWN_PATH } from '../../../ui/icons.js';
import { useRootFontSizePx } from '../../../ui/use-root-font-size.js';
import { SnapshotBlock } from '../../../diagrams/log/snapshot-block.js';
import { VoterSetTallies } from '../../controls/members/voter-set-tallies.js';
import { LegendMessageFigure, LegendNodeFigure } from './legend-figures.js';
import type { CapabilitySymbol } from './capability-symbols.js';
import { SAMPLE_CAPABILITY_MESSAGES, SAMPLE_NON_VOTER, SAMPLE_SNAPSHOT } from './legend-samples.js';

const FIGURES: Readonly<Record<CapabilitySymbol, ReactNode>> = {
  noOp: <EntryFigure kind="no-op" text="no-op" />,
  preVote: <LegendMessageFigure exchange={SAMPLE_CAPABILITY_MESSAGES.preVote} />,
  crown: (
    <svg className="gauge" viewBox="-14 -11 28 22" height="2.57rem" aria-hidden="true">
      <path d={CROWN_PATH} />
      <path className="filled" d={CROWN_PATH} />
    </svg>
  ),
  timeoutNow: <LegendMessageFigure exchange={SAMPLE_CAPABILITY_MESSAGES.timeoutNow} />,
  snapshot: <SnapshotFigure />,
  install: <LegendMessageFigure exchange={SAMPLE_CAPABILITY_MESSAGES.install} />,
  numbered: <LegendMessageFigure exchange={SAMPLE_CAPABILITY_MESSAGES.numbered} />,
  skipped: <EntryFigure kind="skipped" text="x+=1" />,
  learner: <LegendNodeFigure server={SAMPLE_NON_VOTER} className="learner" />,
  outsider: <LegendNodeFigure server={SAMPLE_NON_VOTER} className="outsider" />,
  members: <EntryFigure kind="members-entry" text="+S4" />,
  majorities: (
    <VoterSetTallies
      voters={[
        ['S1', 'S2', 'S3'],
        ['S3', 'S4', 'S5'],
      ]}
      ids={['S2', 'S3']}
    />
  ),
};

/** The legend's section for the symbols that the cluster's capabilities add. */
export function CapabilityLegend({ shapes }: { readonly shapes: readonly CapabilitySymbol[] }) {
  const words = useLocalizedCatalog(helpWords).legend.capabilities;
  return (
    <section className="wide">
      <h3>{words.title}</h3>
      <ul className="legend-beyond tiles muted">
        {shapes.map((shape) => (
          <li key={shape}>
            <div aria-hidden="true">{FIGURES[shape]}</div>
            {words[shape]}
          </li>
        ))}
      </ul>
    </section>
  );
}

function EntryFigure({ kind, text }: { readonly kind: string; readonly text: string }) {
  return (
    <span className={`cell committed beside t3 ${kind}`}>
      <code>{text}</code>
    </span>
  );
}

function SnapshotFigure() {
  const column = 6.2 * useRootFontSizePx();
  return <SnapshotBlock log={Log.of([], SAMPLE_SNAPSHOT)} x={(index) => index * column} />;
}
