import { useEffect, useMemo, useState } from 'react';
import { createPortal } from 'react-dom';
import { differenceWords } from '../../../i18n/catalogs/differences.js';
import { whichRaftWords } from '../../../i18n/catalogs/which-raft.js';
import type { CapabilityName } from '../../../core/raft/capabilities.js';
import { differenceOf } from '../../../teaching/scenarios/differences.js';
import { useAloud } from '../../ui/aloud.js';
import { AppProvider, useApp, useWordsOf } from '../../ui/app-context.js';
import { Said } from '../../diagrams/headline/headline-text.js';
import { ChartKey } from './chart.js';
import { Controls } from './controls.js';
import { createDuet, SIDES } from './paired-runs.js';
import { Half } from './half.js';
import './difference.css';

interface Props {
  readonly name: CapabilityName;
  readonly onClose: () => void;
}

/** Compares a run without and with a capability. It replaces the headline, the cluster and the playback bar. */
export function Difference({ name, onClose }: Props) {
  const app = useApp();
  const { raftarium, root } = app;
  const words = useWordsOf(whichRaftWords);
  const { setup } = useWordsOf(differenceWords)[name];
  const [duet] = useState(() =>
    createDuet(differenceOf(name), raftarium.store.getState().preferences),
  );
  const results = useAloud<HTMLElement>();
  useEffect(() => {
    raftarium.pause();
    raftarium.pull(false);
    duet.seek(duet.to);
    if (!window.matchMedia('(prefers-reduced-motion: reduce)').matches) duet.toggle();
    // On a phone, the list has just become shorter.
    root.querySelector('.compared')?.scrollIntoView({ block: 'nearest' });
  }, [duet, raftarium, root]);
  // The setup can be open in the presenter window, but the comparison belongs on the projector.
  const page = useMemo(() => ({ ...app, root: document.documentElement }), [app]);
  const main = document.querySelector('.page > main');
  if (main?.parentElement == null) return null;
  return (
    <>
      {createPortal(
        <AppProvider value={page}>
          <div className="sentence of-difference">
            <Said title={words.headline(words.names[name])} why={setup} isAloud />
          </div>
          <section className="difference" aria-label={words.twice} ref={results}>
            {SIDES.map((side) => (
              <Half key={side} duet={duet} name={name} side={side} />
            ))}
            <ChartKey stories={SIDES.map((side) => duet.halves[side].story)} />
          </section>
        </AppProvider>,
        main,
      )}
      {createPortal(<Controls duet={duet} onClose={onClose} />, main.parentElement)}
    </>
  );
}
