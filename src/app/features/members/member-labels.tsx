import { Check } from 'lucide-react';
import {
  areSameVoterSets,
  membershipRoleOf,
  phaseOfConfiguration,
  type VoterChange,
  type NodeIds,
} from '../../../teaching/explain/members/voter-change.js';
import { quorumProgressIn } from '../../../teaching/explain/members/quorum-progress.js';
import type { MemberWords } from '../../../i18n/en/members.js';
import { isJointConfiguration, type Configuration } from '../../../core/raft/configuration.js';
import { configurationOf, termAt } from '../../../core/raft/node.js';
import { tallyVoterSet } from '../../../core/raft/quorum.js';
import { wasNeverReached, type Server } from '../../../core/server/server.js';
import { useAppState } from '../../ui/app-context.js';
import { termColorClass } from '../../ui/formatting.js';
import type { ClientSpaceByNode, NodePlacement } from '../../diagrams/stage/geometry.js';
import { layOutNodeLabel } from '../../diagrams/stage/node-label-layout.js';
import { boxToStyle, type MembershipLayout } from './membership-layout.js';
import type { MemberSelection, DesiredMembers } from './member-selection.js';
import { useMemberWords } from './hooks.js';
import { QuorumTallyBar, voterSetName } from './voter-set-tallies.js';

/** The state of membership that the stage draws. */
export interface MembershipScene {
  readonly members: Configuration;
  readonly change: VoterChange | null;
  readonly choice: MemberSelection;
  readonly hasFixedVoters: boolean;
}

/** Says whether a server would stay, leave, join or remain outside; null if a press cannot change that. */
export function plannedChangeFor(
  id: string,
  { wanted }: DesiredMembers,
  { members, change, hasFixedVoters }: MembershipScene,
): keyof MemberWords['plan']['tags'] | null {
  if (hasFixedVoters && wanted.voters.includes(id)) return null;
  const [old, next]: readonly [NodeIds, NodeIds] =
    hasFixedVoters || change === null ? [members.learners, wanted.learners] : change;
  if (old.includes(id)) return next.includes(id) ? 'stays' : 'leaves';
  return next.includes(id) ? 'joins' : 'outside';
}

/** A server's role in the configuration; null if it is a voter or about to become one. */
export function nonVoterRoleOf(
  { id, node }: Server,
  { members, change }: MembershipScene,
): keyof MemberWords['parts'] | null {
  const role = membershipRoleOf(members, id);
  if (role !== 'outsider') return role === 'voter' ? null : role;
  if (change?.flat().includes(id) || members.voters.flat().length === 0) return null;
  return node.log.length > 0 ? 'removed' : 'outsider';
}

interface Props {
  readonly server: Server;
  readonly spot: NodePlacement;
  readonly layout: MembershipLayout;
  readonly scene: MembershipScene;
  readonly asked: ClientSpaceByNode;
  readonly onPress: (id: string) => void;
}

/** A server's tag, and its two tallies if it asks two sets for votes. Screen readers get the same from its disc. */
export function MemberLabels(props: Props) {
  const {
    server: { id, node },
    spot,
    layout,
    asked,
  } = props;
  const words = useMemberWords();
  const tag = layout.tags.get(id);
  const { voters } = configurationOf(node);
  const hasFreeSpace = layout.level?.client !== 'mark' && !asked.has(id);
  const tallyBox = (hasFreeSpace ? layOutNodeLabel(spot, layout)?.spareArea : undefined) ?? tag;
  const { change, choice } = props.scene;
  const isCountedAbove = useAppState(
    ({ moment }) =>
      node.candidacy !== null &&
      change?.every((set) => quorumProgressIn(set, moment)?.by === id) === true,
  );
  // Where space is short, the two tallies replace the label, unless the tallies of the sets show the same.
  const hasTallies = voters.length > 1 && choice === null && !(tallyBox === tag && isCountedAbove);
  const candidacy = hasTallies ? node.candidacy : null;
  return (
    <>
      {tag && !(candidacy && tallyBox === tag) && (
        <div className={`member-tag at-${tag.anchor}`} style={boxToStyle(tag)} data-of={id}>
          <ConfigurationTag
            {...props}
            isWide={tag.width > 9 * layout.em && (tag.anchor !== 'middle' || voters.length === 1)}
          />
        </div>
      )}
      {candidacy && tallyBox && (
        <div className={`own-tallies at-${tallyBox.anchor}`} style={boxToStyle(tallyBox)}>
          {voters.map((set, i) => (
            <div key={voterSetName(voters, i)}>
              <span>{words.steps[i === 0 ? 'old' : 'new']}</span>
              <QuorumTallyBar set={set} ids={candidacy.granted} refused={candidacy.refused} />
              {tallyBox.width > 9 * layout.em && (
                <strong>
                  {tallyVoterSet(set, candidacy.granted).count}/{set.length}
                </strong>
              )}
            </div>
          ))}
        </div>
      )}
    </>
  );
}

function ConfigurationTag({
  server,
  spot,
  scene,
  onPress,
  isWide,
}: Props & { readonly isWide: boolean }) {
  const words = useMemberWords();
  const { id, node } = server;
  const { members, change, choice } = scene;
  if (choice?.kind === 'guess') {
    return (
      choice.chosen.includes(id) && (
        <b className="chosen">
          <Check size="1em" strokeWidth={4} />
          {words.bet.has}
        </b>
      )
    );
  }
  if (choice !== null) {
    const plannedChange = plannedChangeFor(id, choice, scene);
    return (
      plannedChange && (
        <b className="offer" aria-hidden="true" onClick={() => onPress(id)}>
          {words.plan.tags[plannedChange]}
        </b>
      )
    );
  }
  if (wasNeverReached(server)) return null;
  const role = nonVoterRoleOf(server, scene);
  if (role === 'removed' || (role !== null && spot.labelBox === null))
    return <span className="part">{words.parts[role]}</span>;
  const configuration = configurationOf(node);
  if (change === null && (role !== null || areSameVoterSets(configuration.voters, members.voters)))
    return null;
  const step =
    change === null && isJointConfiguration(configuration)
      ? 'joint'
      : phaseOfConfiguration(configuration, change ?? [configuration.voters.flat(), []]);
  // The tag is framed like the configuration entry in the log, because that entry decides the configuration.
  const index = step === 'old' ? undefined : node.log.configured?.index;
  const frameClass =
    index === undefined
      ? ''
      : `entry ${termColorClass(termAt(node.log, index))} ${index > node.commitIndex ? 'open' : ''}`;
  return (
    <>
      {isWide && <span>{words.uses}</span>}
      <b className={frameClass}>{words.steps[step]}</b>
    </>
  );
}
