import { Suspense, useRef, useState } from 'react';
import { capabilityWords } from '../../../i18n/catalogs/capabilities.js';
import { CAPABILITY_NAMES, type CapabilityName } from '../../../core/raft/capabilities.js';
import { useApp, useWords, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { BasicRunSettings } from '../settings/basic-settings.js';
import { restartClusterWith } from '../settings/restart-cluster.js';
import { CapabilitySwitch } from './capability-switch.js';
import { raftVariantOf, NAMED_RAFT_VARIANTS } from './raft-variants.js';
import { InitialMembersPicker, SnapshotThresholdField } from './capability-options.js';
import { CapabilityComparison } from './capability-comparison.js';
import './cluster-setup.css';

/** The setup of a run: its size, its timing, and which Raft its nodes run. */
export function ClusterSetupForm() {
  const words = useCatalogWords(capabilityWords);
  const { raftarium } = useApp();
  const enabled = useAppState(({ moment }) => moment.world.capabilities);
  const preset = useAppState(({ moment }) => moment.world.preset);
  const variant = raftVariantOf({ preset, capabilities: enabled });
  const [compared, setCompared] = useState<CapabilityName | null>(null);
  /** The user's custom capabilities, remembered while a named variant is selected. */
  const [customList, setCustomList] = useState<readonly CapabilityName[] | null>(null);
  const list = useRef<HTMLUListElement>(null);

  function selectVariant(name: keyof typeof NAMED_RAFT_VARIANTS): void {
    if (variant === 'own') setCustomList(enabled);
    if (name !== variant) restartClusterWith(raftarium, NAMED_RAFT_VARIANTS[name]);
  }

  function selectCustom(): void {
    if (customList === null || variant === 'own') list.current?.querySelector('input')?.focus();
    else restartClusterWith(raftarium, { preset: 'figure-2', capabilities: customList });
  }

  function endComparison(): void {
    list.current?.querySelector<HTMLElement>('.compared .to-difference')?.focus();
    setCompared(null);
  }

  return (
    <section className="setup" aria-label={useWords().sheets.madeOf}>
      <BasicRunSettings />
      <div className="switch raft-kinds" role="group" aria-label={words.title}>
        {(Object.keys(NAMED_RAFT_VARIANTS) as (keyof typeof NAMED_RAFT_VARIANTS)[]).map((name) => (
          <button
            key={name}
            type="button"
            aria-pressed={name === variant}
            data-field={name === 'etcd' ? undefined : NAMED_RAFT_VARIANTS[name].preset}
            onClick={() => selectVariant(name)}
          >
            {words.kinds[name]} {name === 'figure-2' && <small>{words.default}</small>}
          </button>
        ))}
        <button type="button" aria-pressed={variant === 'own'} onClick={selectCustom}>
          {words.kinds.own}
        </button>
      </div>
      <p className="kind-note">
        {words.notes[variant](enabled.length)} <b aria-hidden="true">{words.showMe} ↓</b>
      </p>
      <ul className="capabilities" ref={list}>
        {CAPABILITY_NAMES.map((name) => (
          <CapabilitySwitch
            key={name}
            name={name}
            isCompared={name === compared}
            onCompare={() => setCompared(name === compared ? null : name)}
          >
            {name === 'snapshots' && enabled.includes(name) && <SnapshotThresholdField />}
          </CapabilitySwitch>
        ))}
      </ul>
      <InitialMembersPicker />
      <p className="note">{words.restarts}</p>
      <Suspense>
        {compared !== null && (
          <CapabilityComparison key={compared} name={compared} onClose={endComparison} />
        )}
      </Suspense>
    </section>
  );
}
