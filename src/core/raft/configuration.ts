/** A server's name: S1, S2, … */
export type NodeId = string;

/** The servers whose majorities count: one set, or the old and the new one, which each need their own (§6). */
export type VoterSets = readonly (readonly NodeId[])[];

/** The members of a cluster (§6). */
export interface Configuration {
  readonly voters: VoterSets;
  /**
   * The servers that receive entries but count in no majority (D§4.2.1). An old voter that is listed here still counts
   * as one.
   */
  readonly learners: readonly NodeId[];
  /** The URLs of real processes. Raft only passes these on. */
  readonly addresses?: Readonly<Record<NodeId, string>>;
}

/** The members that a cluster should have after a change. */
export interface TargetMembers extends Omit<Configuration, 'voters'> {
  readonly voters: readonly NodeId[];
}

/** The configuration of a server that waits to be added to a cluster. */
export const EMPTY_CONFIGURATION: Configuration = { voters: [[]], learners: [] };

export const isJointConfiguration = ({ voters }: Configuration): boolean => voters.length > 1;

/** Returns the voters. In a joint configuration, it returns the new voters. */
export const newestVoterSet = ({ voters }: Configuration): readonly NodeId[] => voters.at(-1) ?? [];

export const isVoter = ({ voters }: Configuration, id: NodeId): boolean =>
  voters.some((set) => set.includes(id));

/** Returns all voters and learners, without duplicates. */
export function membersOf({ voters, learners }: Configuration): readonly NodeId[] {
  const members = new Set<NodeId>();
  for (const set of [...voters, learners]) for (const id of set) members.add(id);
  return [...members];
}

/** Returns the command of a configuration's entry, which state machines ignore: `MEMBERS S1,S2 + S1,S3 LEARNERS S4`. */
export function formatConfiguration({ voters, learners }: Configuration): string {
  const members = `MEMBERS ${voters.join(' + ')}`;
  return learners.length === 0 ? members : `${members} LEARNERS ${learners.join()}`;
}
