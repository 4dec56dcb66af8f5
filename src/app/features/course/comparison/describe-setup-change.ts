import {
  withRequiredCapabilities,
  type CapabilityName,
} from '../../../../core/raft/capabilities.js';
import type { SetupChange, World } from '../../../../core/simulation/world.js';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import { setupComparisonWords } from '../../../../i18n/catalogs/setup-comparison.js';
import type { Language } from '../../../../i18n/languages.js';
import { raftVariantOf } from '../../controls/capabilities/raft-variants.js';

/** A label names at most this many changes. */
const MAX_NAMED_CHANGES = 2;

/** Lists the capabilities that only the first list has, without those that another of them requires. */
function mainAdditions(
  list: readonly CapabilityName[],
  other: readonly CapabilityName[],
): readonly CapabilityName[] {
  const added = list.filter((name) => !other.includes(name));
  return added.filter(
    (name) => !added.some((one) => one !== name && withRequiredCapabilities([one]).includes(name)),
  );
}

/** Names a change of a cluster's setup, such as "With pre-vote". `inFull` is set if the label only counts the changes. */
export function describeSetupChange(
  change: SetupChange,
  world: Pick<World, 'preset' | 'capabilities'>,
  language: Language,
): { readonly label: string; readonly inFull: string | null } {
  const words = setupComparisonWords[language].change;
  const { names } = capabilityWords[language];
  const { preset = world.preset, settings = {} } = change;
  const capabilities = withRequiredCapabilities(change.capabilities ?? world.capabilities);
  const gained = mainAdditions(capabilities, world.capabilities);
  const isEtcd = raftVariantOf({ preset: 'figure-2', capabilities }) === 'etcd';
  const isMinimal = preset === 'memory-only';
  const { electionTimeout, heartbeatInterval, latency, loss, snapshotAfter } = settings;
  const added = [
    preset !== world.preset && (isMinimal ? words.minimal : words['figure-2']),
    ...(isEtcd && gained.length > 1 ? [words.etcd] : gained.map((name) => names[name])),
    electionTimeout !== undefined && words.electionTimeout(electionTimeout),
    heartbeatInterval !== undefined && words.heartbeatInterval(heartbeatInterval),
    latency !== undefined && words.latency(latency),
    loss !== undefined && words.loss(Math.round(1000 * loss) / 10),
    snapshotAfter !== undefined && words.snapshotAfter(snapshotAfter),
    settings.entriesPerRequest !== undefined && words.entriesPerRequest(settings.entriesPerRequest),
  ].filter((part) => part !== false);
  // Minimal Raft has no capabilities, so its name implies their removal.
  const dropped =
    isMinimal && preset !== world.preset
      ? []
      : world.capabilities.filter((name) => !capabilities.includes(name));
  const label = words.label(
    added,
    dropped.map((name) => names[name]),
  );
  const count = added.length + dropped.length;
  return count <= MAX_NAMED_CHANGES
    ? { label, inFull: null }
    : { label: words.several(count), inFull: words.sentence(label) };
}
