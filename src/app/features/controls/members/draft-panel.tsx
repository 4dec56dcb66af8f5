import { newestVoterSet } from '../../../../core/raft/configuration.js';
import { rulesOf } from '../../../../core/simulation/world.js';
import { displayedConfiguration } from '../../../../teaching/explain/members/displayed-configuration.js';
import { withoutNodes } from '../../../../teaching/explain/members/node-sets.js';
import { useApp, useWorldIgnoringTimers, useIsLive } from '../../../ui/app-context.js';
import { nextServerToAdd, startAddServerDraft } from './draft-actions.js';
import {
  canCatchUp,
  needsNewCluster,
  placeholderServersForDraft,
  planMembershipDraft,
  type MembershipDraft,
} from './draft-plan.js';
import { setMemberSelection, toggleSelectedMember } from './member-selection.js';
import { useMembershipChangeWords } from './hooks.js';
import { ServerPicker } from './panel-elements.js';
import '../../../ui/check.css';

/** The choices of a draft, and the steps that the change would take. */
export function MembershipDraftPanel({ draft }: { readonly draft: MembershipDraft }) {
  const words = useMembershipChangeWords().draft;
  const { raftarium } = useApp();
  const world = useWorldIgnoringTimers();
  const isLive = useIsLive();
  const { wanted, catchUp, size } = draft;
  const ids = [...world.servers, ...placeholderServersForDraft(world.servers.length, size)].map(
    ({ id }) => id,
  );
  const members = displayedConfiguration(world);
  const nonVoters = withoutNodes(ids, newestVoterSet(members));
  const offersLearners = rulesOf(world).hasLearners() || needsNewCluster(world, draft);
  const update = (changes: Partial<MembershipDraft>) =>
    setMemberSelection(raftarium, { ...draft, ...changes });
  return (
    <section className="members-panel stack" aria-label={words.label}>
      <div className="member-rows row">
        <ServerPicker label={words.voters} ids={ids} chosen={wanted.voters} />
        {nextServerToAdd(world, draft, isLive) !== null && (
          <button type="button" onClick={() => startAddServerDraft(raftarium)}>
            {words.addAnother}
          </button>
        )}
      </div>
      <div className="member-rows row">
        {offersLearners &&
          nonVoters.map((id) => (
            <label key={id} className="check">
              <input
                type="checkbox"
                checked={wanted.learners.includes(id)}
                // Unchecking makes a new server a voter again, and removes an existing learner.
                onChange={({ target }) =>
                  toggleSelectedMember(
                    raftarium,
                    id,
                    target.checked || members.learners.includes(id),
                  )
                }
              />
              {words.asLearner(id)}
            </label>
          ))}
        {canCatchUp(world, draft) && (
          <label className="check">
            <input
              type="checkbox"
              checked={catchUp}
              onChange={({ target }) => update({ catchUp: target.checked })}
            />
            {words.catchUp}
          </label>
        )}
      </div>
      <ol className="change-phases">
        {planMembershipDraft(world, draft)?.phases.map((phase) => {
          const [title, note] = words.phases[phase.kind](phase.ids);
          return (
            <li key={title}>
              <b>{title}</b> <span className="note">{note}</span>
            </li>
          );
        })}
      </ol>
    </section>
  );
}
