import { useId } from 'react';
import type { CapabilityName } from '../../../../core/raft/capabilities.js';
import {
  DEFAULT_ENTRIES_PER_SNAPSHOT,
  SETTING_LIMITS,
  type NumberRange,
} from '../../../../core/simulation/settings.js';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import { useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import { capitalizeName } from '../../../ui/formatting.js';
import { ToggleSwitch } from '../../../ui/toggle-switch.js';
import {
  chooseRaftVariant,
  defaultTimingOf,
  hasEtcdTiming,
  NAMED_RAFT_VARIANTS,
  raftVariantOf,
  withCapabilityToggled,
} from '../capabilities/raft-variants.js';
import { NumberInput } from './number-field.js';
import type { SetupDraftProps } from './setup-draft.js';
import '../../../ui/check.css';

const CAPABILITY_GROUPS = [
  ['elections', ['pre-vote', 'check-quorum', 'transfer']],
  ['log', ['no-op', 'fast-backup', 'snapshots']],
  ['clients', ['read-index', 'lease-reads', 'sessions']],
  ['members', ['learners', 'single-server', 'joint-consensus']],
] as const;

/** The Setup fields for choosing a Raft variant and its capabilities, such as pre-vote. */
export function RaftVariantFields({ draft, onChange }: SetupDraftProps) {
  const words = useLocalizedCatalog(capabilityWords);
  const variant = raftVariantOf(draft);
  const kind = variant === 'own' ? 'figure-2' : variant;
  const etcdNote = hasEtcdTiming(draft.settings)
    ? words.notes.etcd
    : words.notes.etcdWithOtherTiming;
  return (
    <section className="setup-kind column">
      <header className="row spread">
        <h2 className="section-title">{words.title}</h2>
        <div className="switch" role="group" aria-label={words.title}>
          {(Object.keys(NAMED_RAFT_VARIANTS) as (keyof typeof NAMED_RAFT_VARIANTS)[]).map(
            (name) => (
              <button
                key={name}
                type="button"
                aria-pressed={name === kind}
                data-field={name === 'etcd' ? undefined : NAMED_RAFT_VARIANTS[name].preset}
                onClick={() => onChange(chooseRaftVariant(name, draft.settings))}
              >
                {words.kinds[name]}
              </button>
            ),
          )}
        </div>
      </header>
      <p className="muted" aria-live="polite">
        {kind === 'etcd'
          ? etcdNote(draft.capabilities.length, ...defaultTimingOf(kind).electionTimeout)
          : words.notes[kind]}
      </p>
      <div className="capabilities tiles">
        {CAPABILITY_GROUPS.map(([group, names]) => (
          <div key={group}>
            <h3 className="subheading">{words.groups[group]}</h3>
            {names.map((name) => (
              <CapabilitySwitch key={name} name={name} draft={draft} onChange={onChange} />
            ))}
          </div>
        ))}
      </div>
      {draft.capabilities.includes('snapshots') && (
        <SnapshotThreshold draft={draft} onChange={onChange} />
      )}
      <p className="note">{words.footnote}</p>
    </section>
  );
}

function CapabilitySwitch({
  name,
  draft: { capabilities: enabled },
  onChange,
}: SetupDraftProps & { readonly name: CapabilityName }) {
  const words = useLocalizedCatalog(capabilityWords);
  const { announcer } = useApp();
  const id = useId();

  function toggle(): void {
    const next = withCapabilityToggled(enabled, name);
    function announce(a: typeof enabled, b: typeof enabled, format: typeof words.alsoOn): void {
      const others = a.filter((one) => one !== name && !b.includes(one));
      if (others.length > 0) announcer.announceNow(format(others.map((one) => words.names[one])));
    }
    announce(next, enabled, words.alsoOn);
    announce(enabled, next, words.alsoOff);
    onChange({ preset: 'figure-2', capabilities: next });
  }

  return (
    <div className="capability">
      <ToggleSwitch checked={enabled.includes(name)} describedBy={id} onChange={toggle}>
        {capitalizeName(words.names[name])}
      </ToggleSwitch>
      <p className="note" id={id}>
        {words.does[name]}
      </p>
    </div>
  );
}

/** The number of entries after which a server takes a snapshot by itself. */
function SnapshotThreshold({ draft: { settings }, onChange }: SetupDraftProps) {
  const words = useLocalizedCatalog(capabilityWords);
  const { snapshotAfter = DEFAULT_ENTRIES_PER_SNAPSHOT } = settings;
  const set = (value: number) => onChange({ settings: { ...settings, snapshotAfter: value } });
  const limit: NumberRange = [1, SETTING_LIMITS.snapshotAfter[1]];
  return (
    <div className="row snapshot-after">
      <label className="check">
        <input
          type="checkbox"
          checked={snapshotAfter > 0}
          onChange={() => set(snapshotAfter > 0 ? 0 : DEFAULT_ENTRIES_PER_SNAPSHOT)}
        />
        {words.byThemselves}
      </label>
      {snapshotAfter > 0 && (
        <span className="row">
          {words.snapshotAfter}
          <NumberInput
            label={words.snapshotAfter}
            value={snapshotAfter}
            limit={limit}
            typingLimit={limit}
            onChange={set}
          />
          {words.entries}
        </span>
      )}
    </div>
  );
}
