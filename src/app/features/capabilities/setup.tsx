import { Suspense, useRef, useState } from 'react';
import { whichRaftWords } from '../../../i18n/catalogs/which-raft.js';
import { CAPABILITIES, type CapabilityName } from '../../../core/raft/capabilities.js';
import { useApp, useMessages, useSlice, useWordsOf } from '../../ui/app-context.js';
import { Basics } from '../settings/basics.js';
import { beginCluster } from '../settings/cluster.js';
import { Capability } from './capability.js';
import { kindOf, KINDS } from './choice.js';
import { FirstMembers, SnapshotAfter } from './options.js';
import { Difference } from './difference.js';
import './setup.css';

/** The setup of a run: its size, its timing, and which Raft its nodes run. */
export function Setup() {
  const words = useWordsOf(whichRaftWords);
  const { raftarium } = useApp();
  const on = useSlice(({ moment }) => moment.world.capabilities);
  const preset = useSlice(({ moment }) => moment.world.preset);
  const kind = kindOf({ preset, capabilities: on });
  const [compared, compare] = useState<CapabilityName | null>(null);
  /** The user's custom capabilities, remembered while a named variant is selected. */
  const [own, keep] = useState<readonly CapabilityName[] | null>(null);
  const list = useRef<HTMLUListElement>(null);

  function choose(name: keyof typeof KINDS): void {
    if (kind === 'own') keep(on);
    if (name !== kind) beginCluster(raftarium, KINDS[name]);
  }

  function chooseOwn(): void {
    if (own === null || kind === 'own') list.current?.querySelector('input')?.focus();
    else beginCluster(raftarium, { preset: 'figure-2', capabilities: own });
  }

  function endComparison(): void {
    list.current?.querySelector<HTMLElement>('.compared .to-difference')?.focus();
    compare(null);
  }

  return (
    <section className="setup" aria-label={useMessages().sheets.madeOf}>
      <Basics />
      <div className="switch raft-kinds" role="group" aria-label={words.title}>
        {(Object.keys(KINDS) as (keyof typeof KINDS)[]).map((name) => (
          <button
            key={name}
            type="button"
            aria-pressed={name === kind}
            data-field={name === 'etcd' ? undefined : KINDS[name].preset}
            onClick={() => choose(name)}
          >
            {words.kinds[name]} {name === 'figure-2' && <small>{words.default}</small>}
          </button>
        ))}
        <button type="button" aria-pressed={kind === 'own'} onClick={chooseOwn}>
          {words.kinds.own}
        </button>
      </div>
      <p className="kind-note">
        {words.notes[kind](on.length)} <b aria-hidden="true">{words.showMe} ↓</b>
      </p>
      <ul className="capabilities" ref={list}>
        {CAPABILITIES.map((name) => (
          <Capability
            key={name}
            name={name}
            isCompared={name === compared}
            onCompare={() => compare(name === compared ? null : name)}
          >
            {name === 'snapshots' && on.includes(name) && <SnapshotAfter />}
          </Capability>
        ))}
      </ul>
      <FirstMembers />
      <p className="note">{words.restarts}</p>
      <Suspense>
        {compared !== null && <Difference key={compared} name={compared} onClose={endComparison} />}
      </Suspense>
    </section>
  );
}
