import type { NodeId } from '../raft/node.js';
import { findInitialLeaderProblem } from '../simulation/initial-leader-problem.js';
import { createWorld, type Origin } from '../simulation/world.js';
import { childJsonPath, mergeValidators, optionalFieldsValidator } from './json-validators.js';
import { throwValidationProblems, type Validator } from './validation.js';

/** Reads the optional `leader` field. A non-string value becomes an empty name, which matches no server. */
const leaderFieldValidator = optionalFieldsValidator<{ leader: NodeId }>({
  leader: (value) => (typeof value === 'string' ? value : ''),
});

/** Extends a cluster validator with the optional `leader` field, and rejects a server that cannot lead. */
export const withOptionalLeaderField =
  <T extends Omit<Origin, 'seed'>>(cluster: Validator<T>): Validator<Omit<Origin, 'seed'>> =>
  (value, clusterPath, ctx) => {
    const { leader, ...rest }: Omit<Origin, 'seed'> = mergeValidators(
      cluster,
      leaderFieldValidator,
    )(value, clusterPath, ctx);
    if (leader === undefined) return rest;
    const path = childJsonPath(clusterPath, 'leader');
    const cause = findInitialLeaderProblem(createWorld({ ...rest, seed: 0 }).servers, leader);
    if (cause !== null) throwValidationProblems({ kind: 'initial-leader', path, cause });
    return { ...rest, leader };
  };
