import { indexAwaitingCommit } from '../../../../teaching/explain/members/quorum-progress.js';
import { nodeInspectorWords } from '../../../../i18n/catalogs/node-inspector.js';
import { isVoter, membersOf } from '../../../../core/raft/configuration.js';
import { configurationOf, hasFixedMembers } from '../../../../core/raft/node.js';
import { nodesWithEntry, tallyVoterSet } from '../../../../core/raft/quorum.js';
import type { RaftServer } from '../../../../core/server/raft-server.js';
import { findLeader, type World } from '../../../../core/simulation/world.js';
import { useUnrecordedFields, useLocalizedCatalog } from '../../../ui/app-context.js';
import { useMembershipChangeWords } from '../../controls/members/hooks.js';
import { voterSetName, VoterSetTallies } from '../../controls/members/voter-set-tallies.js';
import { InspectorSection } from './inspector-section.js';

/** The configuration that a node uses, with the votes or replicas that it has in each voter set. */
export function NodeConfigurationSection({
  server: { id, node },
  world,
}: {
  readonly server: RaftServer;
  readonly world: World;
}) {
  const words = useLocalizedCatalog(nodeInspectorWords).members;
  const { sets, draft } = useMembershipChangeWords();
  const hasCopies =
    !useUnrecordedFields().has('matchIndex') && node.leadership !== null && node.log.length > 0;
  if (hasFixedMembers(node)) return null;
  const configuration = configurationOf(node);
  const { voters, learners } = configuration;
  if (membersOf(configuration).length === 0) {
    return (
      <InspectorSection title={words.title}>
        <p>{words.outsider}</p>
      </InspectorSection>
    );
  }
  const entry = node.log.configured;
  const leader = findLeader(world);
  const entriesBehind = (leader?.node.log.length ?? 0) - node.log.length;
  const index = hasCopies ? indexAwaitingCommit(node) : null;
  const ids = index === null ? node.candidacy?.granted : nodesWithEntry(node, index);
  return (
    <InspectorSection
      title={words.title}
      note={entry ? words.from(entry.index, entry.index <= node.commitIndex) : undefined}
    >
      {ids === undefined ? (
        voters.map((set, i) => (
          <p key={voterSetName(voters, i)} className="field spread">
            {sets[voterSetName(voters, i)]}
            <span>
              {set.join(' ')}{' '}
              <span className="note">{words.needs(tallyVoterSet(set, []).needed)}</span>
            </span>
          </p>
        ))
      ) : (
        <>
          <p className="note">{index === null ? words.votes : words.copies(index)}</p>
          <VoterSetTallies voters={voters} ids={ids} />
        </>
      )}
      {learners.length > 0 && (
        <p className="field spread">
          {draft.learners}
          <span>{learners.join(' ')}</span>
        </p>
      )}
      {!isVoter(configuration, id) && <p>{words.notVoter}</p>}
      {learners.includes(id) && leader && entriesBehind > 0 && (
        <p>{words.behind(entriesBehind, leader.id)}</p>
      )}
    </InspectorSection>
  );
}
