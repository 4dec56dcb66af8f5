import type { ReactNode } from 'react';
import { guideWords } from '../../../i18n/catalogs/guide.js';
import { Log } from '../../../core/raft/log.js';
import { useWordsOf } from '../../ui/app-context.js';
import { CROWN } from '../../ui/icons.js';
import { useTextSize } from '../../ui/text-size.js';
import { SnapshotBlock } from '../../diagrams/log/snapshot.js';
import { Tallies } from '../members/tallies.js';
import { MessageShape, NodeFigure } from './figures.js';
import type { Shape } from './shapes.js';
import { calls, nonVoter, snapshot } from './specimens.js';
import '../capabilities/stage/stage.css';
import '../../diagrams/log/beyond.css';

const FIGURES: Readonly<Record<Shape, ReactNode>> = {
  noOp: <Entry kind="no-op" text="no-op" />,
  preVote: <MessageShape exchange={calls.preVote} />,
  crown: (
    <svg className="gauge" viewBox="-14 -11 28 22" height="2.57rem" aria-hidden="true">
      <path d={CROWN} />
      <path className="half" d={CROWN} />
    </svg>
  ),
  timeoutNow: <MessageShape exchange={calls.timeoutNow} />,
  snapshot: <Snapshot />,
  install: <MessageShape exchange={calls.install} />,
  numbered: <MessageShape exchange={calls.numbered} />,
  skipped: <Entry kind="skipped" text="x+=1" />,
  learner: <NodeFigure server={nonVoter} selected={false} kind="learner" />,
  outsider: <NodeFigure server={nonVoter} selected={false} kind="outsider" />,
  members: <Entry kind="members-entry" text="+S4" />,
  majorities: (
    <Tallies
      voters={[
        ['S1', 'S2', 'S3'],
        ['S3', 'S4', 'S5'],
      ]}
      ids={['S2', 'S3']}
    />
  ),
};

/** The legend's section for the symbols that the cluster's capabilities add. */
export function Beyond({ shapes }: { readonly shapes: readonly Shape[] }) {
  const words = useWordsOf(guideWords).legend.beyond;
  return (
    <section className="wide">
      <h3>{words.title}</h3>
      <ul className="legend-beyond">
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

function Entry({ kind, text }: { readonly kind: string; readonly text: string }) {
  return (
    <span className={`cell committed t3 ${kind}`}>
      <code>{text}</code>
    </span>
  );
}

function Snapshot() {
  const column = 6.2 * useTextSize();
  return <SnapshotBlock log={Log.of([], snapshot)} x={(index) => index * column} />;
}
