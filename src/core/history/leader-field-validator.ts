import type { NodeId } from '../raft/node.js';
import { findInitialLeaderProblem } from '../simulation/initial-leader-problem.js';
import { createWorld, type Origin } from '../simulation/world.js';
import { childJsonPath, mergeValidators, optionalFieldsValidator } from './json-validators.js';
import { throwValidationProblems, type Validator } from './validation.js';

/** The first file version that has `cluster.leader`. */
export const LEADER_FIELD_VERSION = 5;

/** Reads the optional `leader` field. A non-string value becomes an empty name, which matches no server. */
const leaderFieldValidator = optionalFieldsValidator<{ leader: NodeId }>({
  leader: (value) => (typeof value === 'string' ? value : ''),
});

/**
 * Extends a cluster validator with the optional `leader` field, and rejects a server that cannot lead. A file older
 * than `LEADER_FIELD_VERSION` is never rejected for this field. Instead, the field is reported in a note, and is used
 * only if the server can lead.
 */
export const withOptionalLeaderField =
  <T extends Omit<Origin, 'seed'>>(
    fileVersion: number,
    cluster: Validator<T>,
  ): Validator<Omit<Origin, 'seed'>> =>
  (value, clusterPath, ctx) => {
    const { leader, ...rest }: Omit<Origin, 'seed'> = mergeValidators(
      cluster,
      leaderFieldValidator,
    )(value, clusterPath, ctx);
    if (leader === undefined) return rest;
    const path = childJsonPath(clusterPath, 'leader');
    const cause = findInitialLeaderProblem(createWorld({ ...rest, seed: 0 }).servers, leader);
    const isUsed = cause === null;
    if (fileVersion < LEADER_FIELD_VERSION)
      ctx.ignored.push({ path, nearest: null, newer: { version: LEADER_FIELD_VERSION, isUsed } });
    else if (!isUsed) throwValidationProblems({ kind: 'initial-leader', path, cause });
    return isUsed ? { ...rest, leader } : rest;
  };
