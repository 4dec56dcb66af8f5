import { Check } from 'lucide-react';
import {
  areSameSets,
  partIn,
  stepOf,
  type Change,
  type Ids,
} from '../../../teaching/explain/members/change.js';
import { countingIn } from '../../../teaching/explain/members/counting.js';
import type { MemberWords } from '../../../i18n/en/members.js';
import { isJoint, type Configuration } from '../../../core/raft/configuration.js';
import { configurationOf, termAt } from '../../../core/raft/node.js';
import { tallyIn } from '../../../core/raft/quorum.js';
import { isUnknown, type Server } from '../../../core/server/server.js';
import { useSlice } from '../../ui/app-context.js';
import { termClass } from '../../ui/terms.js';
import type { Asked, Spot } from '../../diagrams/stage/geometry.js';
import { linesOf } from '../../diagrams/stage/node-label.js';
import { styleOf, type Arranged } from './arrange.js';
import type { Choice, Wish } from './choice.js';
import { useMemberWords } from './hooks.js';
import { Fields, setName } from './tallies.js';

/** The state of membership that the stage draws. */
export interface Scene {
  readonly members: Configuration;
  readonly change: Change | null;
  readonly choice: Choice;
  readonly hasFixedVoters: boolean;
}

/** Says whether a server would stay, leave, join or remain outside; null if a press cannot change that. */
export function fateOf(
  id: string,
  { wanted }: Wish,
  { members, change, hasFixedVoters }: Scene,
): keyof MemberWords['plan']['tags'] | null {
  if (hasFixedVoters && wanted.voters.includes(id)) return null;
  const [old, next]: readonly [Ids, Ids] =
    hasFixedVoters || change === null ? [members.learners, wanted.learners] : change;
  if (old.includes(id)) return next.includes(id) ? 'stays' : 'leaves';
  return next.includes(id) ? 'joins' : 'outside';
}

/** A server's role in the configuration; null if it is a voter or about to become one. */
export function partOf(
  { id, node }: Server,
  { members, change }: Scene,
): keyof MemberWords['parts'] | null {
  const part = partIn(members, id);
  if (part !== 'outsider') return part === 'voter' ? null : part;
  if (change?.flat().includes(id) || members.voters.flat().length === 0) return null;
  return node.log.length > 0 ? 'removed' : 'outsider';
}

interface Props {
  readonly server: Server;
  readonly spot: Spot;
  readonly layout: Arranged;
  readonly scene: Scene;
  readonly asked: Asked;
  readonly onPress: (id: string) => void;
}

/** A server's tag, and its two tallies if it asks two sets for votes. Screen readers get the same from its disc. */
export function Labels(props: Props) {
  const {
    server: { id, node },
    spot,
    layout,
    asked,
  } = props;
  const words = useMemberWords();
  const tag = layout.tags.get(id);
  const { voters } = configurationOf(node);
  const hasRest = layout.level?.client !== 'mark' && !asked.has(id);
  const rest = (hasRest ? linesOf(spot, layout)?.rest : undefined) ?? tag;
  const { change, choice } = props.scene;
  const isCountedAbove = useSlice(
    ({ moment }) =>
      node.candidacy !== null &&
      change?.every((set) => countingIn(set, moment)?.by === id) === true,
  );
  // Where space is short, the two tallies replace the label, unless the tallies of the sets show the same.
  const hasTallies = voters.length > 1 && choice === null && !(rest === tag && isCountedAbove);
  const candidacy = hasTallies ? node.candidacy : null;
  return (
    <>
      {tag && !(candidacy && rest === tag) && (
        <div className={`member-tag at-${tag.anchor}`} style={styleOf(tag)} data-of={id}>
          <Tag
            {...props}
            isWide={tag.width > 9 * layout.em && (tag.anchor !== 'middle' || voters.length === 1)}
          />
        </div>
      )}
      {candidacy && rest && (
        <div className={`own-tallies at-${rest.anchor}`} style={styleOf(rest)}>
          {voters.map((set, i) => (
            <div key={setName(voters, i)}>
              <span>{words.steps[i === 0 ? 'old' : 'new']}</span>
              <Fields set={set} ids={candidacy.granted} refused={candidacy.refused} />
              {rest.width > 9 * layout.em && (
                <strong>
                  {tallyIn(set, candidacy.granted).count}/{set.length}
                </strong>
              )}
            </div>
          ))}
        </div>
      )}
    </>
  );
}

function Tag({ server, spot, scene, onPress, isWide }: Props & { readonly isWide: boolean }) {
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
    const fate = fateOf(id, choice, scene);
    return (
      fate && (
        <b className="offer" aria-hidden="true" onClick={() => onPress(id)}>
          {words.plan.tags[fate]}
        </b>
      )
    );
  }
  if (isUnknown(server)) return null;
  const part = partOf(server, scene);
  if (part === 'removed' || (part !== null && spot.seat === null))
    return <span className="part">{words.parts[part]}</span>;
  const own = configurationOf(node);
  if (change === null && (part !== null || areSameSets(own.voters, members.voters))) return null;
  const step =
    change === null && isJoint(own) ? 'joint' : stepOf(own, change ?? [own.voters.flat(), []]);
  // The tag is framed like the configuration entry in the log, because that entry decides the configuration.
  const index = step === 'old' ? undefined : node.log.configured?.index;
  const frame =
    index === undefined
      ? ''
      : `entry ${termClass(termAt(node.log, index))} ${index > node.commitIndex ? 'open' : ''}`;
  return (
    <>
      {isWide && <span>{words.goesBy}</span>}
      <b className={frame}>{words.steps[step]}</b>
    </>
  );
}
