import {
  boundedStringValidator,
  enumValidator,
  integerRangeValidator,
  listValidator,
  objectValidator,
} from '../../../../core/history/json-validators.js';
import {
  capabilitiesValidator,
  settingsValidator,
} from '../../../../core/history/run-validators.js';
import {
  allowsMembershipChanges,
  type CapabilityName,
} from '../../../../core/raft/capabilities.js';
import type { NodeId } from '../../../../core/raft/node.js';
import { initialMembersOf } from '../../../../core/simulation/initial-members.js';
import {
  DEFAULT_ENTRIES_PER_REQUEST,
  DEFAULT_ENTRIES_PER_SNAPSHOT,
  DEFAULT_SETTINGS,
  RULE_PRESETS,
  SETTING_LIMITS,
  type RulePresetName,
  type SimulationSettings,
} from '../../../../core/simulation/settings.js';
import type { ComparisonChoice, Origin, World } from '../../../../core/simulation/world.js';
import type { ComparisonSubject } from '../../../store/state/app-state.js';
import type { DraftKey } from '../../../store/state/drafts.js';

/** The choices in Setup. They have no effect until they are confirmed. */
export interface SetupDraft {
  readonly nodes: number;
  readonly preset: RulePresetName;
  readonly capabilities: readonly CapabilityName[];
  /** Servers that start outside the cluster, and wait to be added. */
  readonly outsiders: readonly NodeId[];
  readonly seed: number;
  readonly settings: SimulationSettings;
}

export const SETUP_DRAFT_KEY: DraftKey<SetupDraft> = {
  name: 'setup',
  validate: objectValidator<SetupDraft>({
    nodes: integerRangeValidator(...SETTING_LIMITS.nodes),
    preset: enumValidator(Object.keys(RULE_PRESETS) as RulePresetName[], 'preset'),
    capabilities: capabilitiesValidator,
    outsiders: listValidator(SETTING_LIMITS.nodes[1], boundedStringValidator(2)),
    seed: integerRangeValidator(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER),
    settings: (...stored) => ({ ...DEFAULT_SETTINGS, ...settingsValidator(...stored) }),
  }),
};

/**
 * The storage key for the trial that the user clicked in Setup's plot, as an index from 0. The plot selects that trial
 * again when the user returns.
 */
export const SELECTED_TRIAL_DRAFT_KEY: DraftKey<number> = {
  name: 'setup.watched',
  validate: integerRangeValidator(0, Number.MAX_SAFE_INTEGER),
};

export interface SetupDraftProps {
  readonly draft: SetupDraft;
  readonly onChange: (changes: Partial<SetupDraft>) => void;
}

export function setupDraftOf(world: World): SetupDraft {
  const { servers, preset, capabilities, seed, settings } = world;
  const ids = servers.map(({ id }) => id);
  const { members = ids } = initialMembersOf(world);
  const outsiders = ids.filter((id) => !members.includes(id));
  return { nodes: ids.length, preset, capabilities, outsiders, seed, settings };
}

export const serverIdsOf = ({ nodes }: SetupDraft): readonly NodeId[] =>
  Array.from({ length: nodes }, (_, i) => `S${i + 1}`);

/**
 * Returns the servers that start as voters, which are all except the draft's `outsiders`. If the cluster cannot add
 * members later, or if every server is an outsider, all servers start as voters.
 */
export function initialVotersOfDraft(draft: SetupDraft): readonly NodeId[] {
  const ids = serverIdsOf(draft);
  const members = ids.filter((id) => !draft.outsiders.includes(id));
  return allowsMembershipChanges(draft.capabilities) && members.length > 0 ? members : ids;
}

/** The number of voters that can fail while a majority remains. */
export const toleratedFailures = (draft: SetupDraft): number =>
  Math.floor((initialVotersOfDraft(draft).length - 1) / 2);

export function runOriginOfDraft(draft: SetupDraft): Origin {
  const { seed, nodes, preset, capabilities, settings } = draft;
  const members = initialVotersOfDraft(draft);
  // The capabilities and members are omitted where possible, which keeps links short.
  return {
    seed,
    nodes,
    preset,
    settings,
    ...(capabilities.length > 0 && { capabilities }),
    ...(members.length < nodes && { members }),
  };
}

const clusterOf = (one: SetupDraft) =>
  [one.seed, one.nodes, one.preset, one.capabilities.toSorted(), initialVotersOfDraft(one)].join(
    ';',
  );

export const isSameSetup = (one: SetupDraft, other: SetupDraft): boolean =>
  clusterOf(one) === clusterOf(other) && settingsToApply(one, other) === null;

/**
 * Returns the changed settings, to be applied to the running cluster. Returns null if nothing has changed, or if the
 * changes require a new cluster.
 */
export function settingsToApply(
  before: SetupDraft,
  draft: SetupDraft,
): Partial<SimulationSettings> | null {
  return clusterOf(before) === clusterOf(draft) ? changedSettings(before, draft) : null;
}

/** Returns the changes that a comparison can try, or null if there are none. A changed seed only chooses the shown pair. */
export function comparisonChoiceOf(before: SetupDraft, draft: SetupDraft): ComparisonChoice | null {
  const { preset, capabilities, seed } = draft;
  const settings = changedSettings(before, draft);
  const isSame = capabilities.toSorted().join() === before.capabilities.toSorted().join();
  const change = {
    ...(preset !== before.preset && { preset }),
    ...(!isSame && { capabilities }),
    ...(settings !== null && { settings }),
  };
  if (Object.keys(change).length === 0) return null;
  return seed === before.seed ? change : { ...change, seed };
}

/** Returns a draft with the change that a comparison of the user's run shows, if one is open. */
export function draftOverComparison(
  draft: SetupDraft,
  comparison: ComparisonSubject | null,
): SetupDraft {
  if (comparison === null || typeof comparison === 'string') return draft;
  return { ...draft, ...comparison, settings: { ...draft.settings, ...comparison.settings } };
}

export const hasSameServers = (one: SetupDraft, other: SetupDraft): boolean =>
  one.nodes === other.nodes &&
  one.outsiders.toSorted().join() === other.outsiders.toSorted().join();

function changedSettings(
  before: SetupDraft,
  draft: SetupDraft,
): Partial<SimulationSettings> | null {
  const old: Record<string, unknown> = {
    snapshotAfter: DEFAULT_ENTRIES_PER_SNAPSHOT,
    entriesPerRequest: DEFAULT_ENTRIES_PER_REQUEST,
    ...before.settings,
  };
  const changed = Object.entries(draft.settings).filter(
    ([key, value]) => String(value) !== String(old[key]),
  );
  return changed.length === 0 ? null : Object.fromEntries(changed);
}
