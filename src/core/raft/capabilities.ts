import { termAt } from './node.js';
import { FIGURE_2_RULES, type Rules } from './rules.js';

/**
 * Features that real systems add to Figure 2, each as a set of rules. The node only consults the rules.
 *
 * Links contain positions in this list, so it only grows at its end.
 */
export const CAPABILITY_NAMES = [
  'no-op',
  'fast-backup',
  'pre-vote',
  'check-quorum',
  'transfer',
  'read-index',
  'lease-reads',
  'snapshots',
  'sessions',
  'learners',
  'joint-consensus',
  'single-server',
] as const;

export type CapabilityName = (typeof CAPABILITY_NAMES)[number];

/**
 * The capabilities that etcd uses. The etcd server does not detect retries, and reads without leases. It changes one
 * member at a time, although its Raft library also has joint consensus.
 */
export const ETCD_CAPABILITIES: readonly CapabilityName[] = [
  'no-op',
  'fast-backup',
  'pre-vote',
  'check-quorum',
  'transfer',
  'read-index',
  'snapshots',
  'learners',
  'single-server',
];

interface Capability {
  /** Capabilities without which this one does not work. */
  readonly needs: readonly CapabilityName[];
  /** An alternative capability, which cannot be on together with this one. */
  readonly excludes?: CapabilityName;
  readonly rules: Partial<Rules>;
}

/** The rules that each capability replaces. No rule belongs to two capabilities that can be on together. */
export const CAPABILITY_DEFINITIONS: Readonly<Record<CapabilityName, Capability>> = {
  /** §8, D§6.4: a new leader appends an empty entry, which commits everything before it. */
  'no-op': { needs: [], rules: { firstEntryTerm: (currentTerm) => currentTerm } },
  /** §5.3, after Figure 7; D§4.2.1: a follower that rejects entries reports where its log differs. */
  'fast-backup': {
    needs: [],
    rules: {
      hintsLogLength: () => true,
      hintsConflict: () => true,
      // From `conflictIndex` on, the follower only has entries from `conflictTerm`. So the logs can only match there at
      // an index where the leader's entry is from that term too.
      nextIndexAfterRejection: (request, reply, log) => {
        const { conflictTerm, conflictIndex = 1 } = reply;
        let nextIndex = FIGURE_2_RULES.nextIndexAfterRejection(request, reply, log);
        if (conflictTerm === undefined) return nextIndex;
        const lowestIndex = Math.max(conflictIndex, log.start);
        while (nextIndex > lowestIndex && termAt(log, nextIndex - 1) !== conflictTerm) nextIndex--;
        return nextIndex;
      },
    },
  },
  /** A node asks whether it would win before it starts a new term (D§9.6). */
  'pre-vote': { needs: [], rules: { usesPreVote: () => true } },
  /**
   * D§6.2, D§4.2.3: a leader steps down when no majority replies, and a node that hears from a leader ignores
   * candidates. The second rule needs the first: otherwise, a leader that can send but not receive would never be
   * replaced.
   */
  'check-quorum': {
    needs: [],
    rules: { checksQuorum: () => true, ignoresCandidates: () => true },
  },
  /** A leader hands over to another node without an election timeout (D§3.10). */
  transfer: { needs: [], rules: { transfers: () => true } },
  /** A leader answers reads from its own state after a majority has confirmed that it still leads (D§6.4). */
  'read-index': { needs: ['no-op'], rules: { readsByIndex: () => true } },
  /** A leader answers reads at once as long as no other node can be elected (D§6.4.1). */
  'lease-reads': {
    needs: ['read-index', 'check-quorum'],
    rules: { readsByLease: () => true, assumesLeaderAfterRestart: () => true },
  },
  /** Each node replaces applied entries with the state that they produced (§7). */
  snapshots: { needs: [], rules: { compacts: () => true } },
  /** Clients number their commands, and a repeated one is skipped (D§6.3). */
  sessions: { needs: [], rules: { hasSessions: () => true } },
  /** A new server gets entries before it counts in majorities (D§4.2.1). */
  learners: { needs: [], rules: { hasLearners: () => true } },
  /** During a change of voters, every decision needs two majorities: of the old voters, and of the new voters (§6). */
  'joint-consensus': {
    needs: ['no-op'],
    excludes: 'single-server',
    rules: { changesVoters: () => 'joint' },
  },
  /** Voters are added and removed one at a time (D§4.1). */
  'single-server': {
    needs: ['no-op'],
    excludes: 'joint-consensus',
    rules: { changesVoters: () => 'single' },
  },
};

/** Returns true if none of the capabilities excludes another. */
export function areCapabilitiesCompatible(names: readonly CapabilityName[]): boolean {
  return names.every(
    (name) => !names.some((other) => CAPABILITY_DEFINITIONS[other].excludes === name),
  );
}

/** Adds the capabilities that these depend on. The result is in the order of `CAPABILITY_NAMES`. */
export function withRequiredCapabilities(
  names: readonly CapabilityName[],
): readonly CapabilityName[] {
  const included = new Set<CapabilityName>();
  const include = (name: CapabilityName) => {
    included.add(name);
    for (const needed of CAPABILITY_DEFINITIONS[name].needs) include(needed);
  };
  for (const name of names) include(name);
  return CAPABILITY_NAMES.filter((name) => included.has(name));
}

const rulesCache = new WeakMap<readonly CapabilityName[], Map<Rules, Rules>>();

/** Returns the rules with these capabilities switched on. The same rules and list always give the same object. */
export function withCapabilities(rules: Rules, names: readonly CapabilityName[]): Rules {
  if (names.length === 0) return rules;
  const byBaseRules = rulesCache.get(names) ?? new Map<Rules, Rules>();
  rulesCache.set(names, byBaseRules);
  const extended: Rules =
    byBaseRules.get(rules) ??
    Object.assign({ ...rules }, ...names.map((name) => CAPABILITY_DEFINITIONS[name].rules));
  byBaseRules.set(rules, extended);
  return extended;
}

/** Validates capability names and adds their dependencies. Returns null if a name is unknown or excludes another. */
export function resolveCapabilities(
  requested: readonly string[],
): readonly CapabilityName[] | null {
  const names = CAPABILITY_NAMES.filter((name) => requested.includes(name));
  const isValid = names.length === new Set(requested).size && areCapabilitiesCompatible(names);
  return isValid ? withRequiredCapabilities(names) : null;
}

export function allowsMembershipChanges(capabilities: readonly CapabilityName[]): boolean {
  const rules = withCapabilities(FIGURE_2_RULES, capabilities);
  return rules.changesVoters() !== null || rules.hasLearners();
}
