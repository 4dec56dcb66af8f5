import { awaitedIndex } from '../../../teaching/explain/members/counting.js';
import { inspectorWords } from '../../../i18n/catalogs/inspector.js';
import { isVoter, membersOf } from '../../../core/raft/configuration.js';
import { configurationOf, hasFixedMembers } from '../../../core/raft/node.js';
import { holdersOf, tallyIn } from '../../../core/raft/quorum.js';
import type { Server } from '../../../core/server/server.js';
import { leaderOf, type World } from '../../../core/simulation/world.js';
import { useUntold, useWordsOf } from '../../ui/app-context.js';
import { useMemberWords } from '../members/hooks.js';
import { setName, Tallies } from '../members/tallies.js';
import { Group } from './group.js';

/** The configuration that a node uses, with the votes or replicas that it has in each voter set. */
export function MembersOf({
  server: { id, node },
  world,
}: {
  readonly server: Server;
  readonly world: World;
}) {
  const words = useWordsOf(inspectorWords).members;
  const { sets, plan } = useMemberWords();
  const hasCopies =
    !useUntold().has('matchIndex') && node.leadership !== null && node.log.length > 0;
  if (hasFixedMembers(node)) return null;
  const configuration = configurationOf(node);
  const { voters, learners } = configuration;
  if (membersOf(configuration).length === 0) {
    return (
      <Group title={words.title}>
        <p>{words.outsider}</p>
      </Group>
    );
  }
  const from = node.log.configured?.index;
  const leader = leaderOf(world);
  const behind = (leader?.node.log.length ?? 0) - node.log.length;
  const ids = hasCopies ? holdersOf(node, awaitedIndex(node)) : node.candidacy?.granted;
  return (
    <Group
      title={words.title}
      note={from === undefined ? undefined : words.from(from, from <= node.commitIndex)}
    >
      {ids === undefined ? (
        voters.map((set, i) => (
          <p key={setName(voters, i)} className="field">
            {sets[setName(voters, i)]}
            <span>
              {set.join(' ')} <span className="note">{words.needs(tallyIn(set, []).needed)}</span>
            </span>
          </p>
        ))
      ) : (
        <>
          <p className="note">{hasCopies ? words.copies(awaitedIndex(node)) : words.votes}</p>
          <Tallies voters={voters} ids={ids} />
        </>
      )}
      {learners.length > 0 && (
        <p className="field">
          {plan.learners}
          <span>{learners.join(' ')}</span>
        </p>
      )}
      {!isVoter(configuration, id) && <p>{words.notVoter}</p>}
      {learners.includes(id) && leader && behind > 0 && <p>{words.behind(behind, leader.id)}</p>}
    </Group>
  );
}
