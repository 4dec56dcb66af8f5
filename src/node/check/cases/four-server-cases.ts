/* Only a cluster of even size shows whether a node takes half of the servers for a majority. */
import { UndecidedCaseError } from './case-errors.js';
import type { Case } from './case.js';
import { replicateToOneFollower } from './commit-cases.js';
import type { SimulatedPeers } from './other-servers.js';
import type { TestedNode } from './tested-node.js';
import { electWithOneVoter } from './vote-cases.js';

/** A node that leaves out one server has a cluster of three, in which two are a majority. */
async function requireAllPeers(node: TestedNode, others: SimulatedPeers): Promise<void> {
  const findUnasked = () => others.ids.find((id) => node.sent.all.every(({ to }) => to !== id));
  if (!(await node.waitFor(() => findUnasked() === undefined)))
    throw new UndecidedCaseError(`Your node did not ask ${findUnasked()} for its vote.`);
}

export const HALF_VOTES_CASE: Case = {
  name: 'half-votes',
  stage: 'votes',
  title: 'Does not lead with 2 of 4 votes',
  rule: 'Candidates 2',
  servers: 4,
  isSizeOptional: true,
  needs: ['majority'],
  async play(node, others) {
    await requireAllPeers(node, others);
    await electWithOneVoter(node, () => 'S2');
  },
};

export const HALF_COMMIT_CASE: Case = {
  name: 'half-commit',
  stage: 'leader',
  title: 'Does not commit with 2 of 4 servers',
  rule: 'Leaders 4',
  servers: 4,
  isSizeOptional: true,
  needs: ['half-votes', 'minority-commit'],
  options: ['--submit'],
  async play(node, others) {
    await requireAllPeers(node, others);
    await replicateToOneFollower(node);
  },
};
