import { useState } from 'react';
import {
  areSameVoterSets,
  findVoterChange,
  isSameNodeSet,
  displayedConfiguration,
  findRemovedServers,
  withoutNodes,
} from '../../../teaching/explain/members/voter-change.js';
import {
  findResponsiveServers,
  planMembershipChange,
  type MembershipPlanPhase,
  type MembershipChangeMethod,
} from '../../../teaching/explain/members/membership-plan.js';
import { formatFact } from '../../../i18n/headlines.js';
import { newestVoterSet } from '../../../core/raft/configuration.js';
import { isChangingMembers, whyCannotChangeMembers } from '../../../core/raft/members.js';
import { findLeader, rulesOf } from '../../../core/simulation/world.js';
import {
  useApp,
  useNodeIds,
  useWords,
  useAppState,
  useWorldIgnoringTimers,
  useIsLive,
} from '../../ui/app-context.js';
import { ShutDownRemovedButtons } from './member-action-buttons.js';
import {
  skipToNextQuorumQuiz,
  setMemberSelection,
  type DesiredMembers,
} from './member-selection.js';
import { useMemberWords } from './hooks.js';
import {
  MembershipCard,
  ServerPicker,
  QuorumOutcomeMessage,
  usePauseWhenDone,
  type QuorumOutcomeText,
} from './panel-elements.js';
import { AddSpareServerButton } from './add-server-button.js';
import { VoterSetTallies } from './voter-set-tallies.js';
import '../../ui/check.css';

const METHODS: readonly MembershipChangeMethod[] = ['joint', 'single'];

/** Shows every majority that a membership change needs, and whether each can be reached now. */
export function MembershipChangeForm({ desired }: { readonly desired: DesiredMembers }) {
  const { plan: words } = useMemberWords();
  const { facts } = useWords();
  const { raftarium } = useApp();
  const world = useWorldIgnoringTimers();
  const ids = useNodeIds();
  const isLive = useIsLive();
  const { wanted, isRunning } = desired;
  const leaderServer = findLeader(world);
  const leader = leaderServer?.status === 'up' ? leaderServer.node : null;
  const rules = rulesOf(world, leader?.id);
  const clusterMethod = rules.changesVoters();
  const [method, setMethod] = useState(clusterMethod ?? 'joint');
  const [catchUp, setCatchUp] = useState(true);
  const isChangePending = useAppState(({ moment }) =>
    leader ? isChangingMembers(leader) : findVoterChange(moment, 0) !== null,
  );
  const hasRemoved = useAppState(({ moment }) => findRemovedServers(moment).length > 0);
  const isBusy = isRunning && isChangePending;
  usePauseWhenDone(isBusy);

  const members = displayedConfiguration(world);
  const isReached =
    areSameVoterSets(members.voters, [wanted.voters]) &&
    isSameNodeSet(members.learners, wanted.learners);
  const plan =
    leader && !isBusy && !isReached
      ? planMembershipChange(world, leader, wanted, method, catchUp)
      : null;
  const blocker = whyCannotStart();
  const canStart = plan !== null && blocker === null;

  function whyCannotStart(): string | null {
    if (leader === null) return words.noLeader;
    if (method !== (clusterMethod ?? method)) return words.otherWay;
    const reason =
      plan &&
      whyCannotChangeMembers(leader, wanted.voters.length === 0 ? wanted : plan.next, rules);
    return (
      reason &&
      (formatFact(facts, {
        kind: 'configuration-refused',
        rule: 'members',
        node: leader.id,
        reason,
      }).why ??
        '')
    );
  }

  function describeOutcome(): QuorumOutcomeText | null {
    if (isBusy) return ['open', words.underWay];
    if (isReached) return isRunning ? ['yes', words.done, hasRemoved ? words.removed : ''] : null;
    if (!canStart) return ['open', words.cannot, blocker ?? ''];
    const { stuck, vital } = plan;
    if (stuck !== null)
      return ['no', words.stuck(stuck.at + 1), words.silent(leader?.id ?? '', stuck.silent)];
    return vital.length > 0 ? ['yes', words.just, words.vital(vital)] : ['yes', words.can];
  }

  function start(withQuiz: boolean): void {
    if (plan === null) return;
    raftarium.dispatch({ do: 'reconfigure', ...plan.next, ...(!catchUp && { catchUp }) });
    setMemberSelection(raftarium, { ...desired, isRunning: true });
    if (withQuiz) skipToNextQuorumQuiz(raftarium);
    else raftarium.play();
  }

  const outcome = describeOutcome();
  const nonVoters = withoutNodes(ids, wanted.voters);
  const isStuck = canStart && plan.stuck !== null;
  const isDirect = clusterMethod === 'joint' && !rules.needsJoint(ids.length);
  const canQuiz =
    canStart && !isStuck && !isLive && plan.phases.some(({ kind }) => kind === 'joint');
  const isSingleChange = plan === null || isSameNodeSet(plan.next.voters, wanted.voters);
  return (
    <MembershipCard label={words.title}>
      <div className="member-rows">
        {clusterMethod !== null && (
          <ServerPicker label={words.voters} ids={ids} chosen={wanted.voters} />
        )}
        {rules.hasLearners() && nonVoters.length > 0 && (!isRunning || clusterMethod === null) && (
          <ServerPicker label={words.learners} ids={nonVoters} chosen={wanted.learners} asLearner />
        )}
        {!isRunning && <AddSpareServerButton desired={desired} />}
      </div>
      {plan !== null && leader !== null && (
        <>
          <h2>{words.title}</h2>
          {clusterMethod !== null && (
            <div className="switch" role="group" aria-label={words.way}>
              {METHODS.map((option) => (
                <button
                  key={option}
                  type="button"
                  aria-pressed={option === method}
                  onClick={() => setMethod(option)}
                >
                  {words.ways[option === 'joint' && isDirect ? 'direct' : option]}
                </button>
              ))}
            </div>
          )}
          {method === 'single' && <p className="note">{words.order}</p>}
          <PhaseList phases={plan.phases} reachable={findResponsiveServers(world, leader.id)} />
          {rules.hasLearners() &&
            withoutNodes(wanted.voters, newestVoterSet(members)).length > 0 && (
              <label className="check">
                <input
                  type="checkbox"
                  checked={catchUp}
                  onChange={({ target }) => setCatchUp(target.checked)}
                />
                {words.catchUp}
              </label>
            )}
        </>
      )}
      <footer>
        {outcome && <QuorumOutcomeMessage outcome={outcome} />}
        {!isBusy && !(isRunning && isReached) && (
          <button
            type="button"
            className={isStuck ? '' : 'primary'}
            disabled={!canStart}
            onClick={() => start(false)}
          >
            {isStuck
              ? words.anyway
              : isRunning
                ? words.next
                : isSingleChange
                  ? words.start
                  : words.first}
          </button>
        )}
        {canQuiz && (
          <button type="button" onClick={() => start(true)}>
            {words.bet}
          </button>
        )}
        {isRunning && <ShutDownRemovedButtons />}
        <button type="button" onClick={() => raftarium.setTool(null)}>
          {isRunning ? words.close : words.cancel}
        </button>
      </footer>
      <p className="note">{words.products}</p>
    </MembershipCard>
  );
}

function PhaseList({
  phases,
  reachable,
}: {
  readonly phases: readonly MembershipPlanPhase[];
  readonly reachable: readonly string[];
}) {
  const words = useMemberWords().plan;
  return (
    <ol className="phases">
      {phases.map(({ kind, ids, voters }, i) => {
        const [title, note] = words.phases[kind](ids);
        return (
          <li key={title}>
            <i aria-hidden="true">{i + 1}</i>
            <p>
              <b>{title}</b> <span className="note">{note}</span>
            </p>
            <VoterSetTallies voters={voters} ids={reachable} silent={voters.flat()} />
          </li>
        );
      })}
    </ol>
  );
}
