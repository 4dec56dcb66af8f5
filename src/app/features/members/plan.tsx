import { useState } from 'react';
import {
  areSameSets,
  changeAt,
  isSameSet,
  membersIn,
  removedAt,
  without,
} from '../../../teaching/explain/members/change.js';
import { answering, planOf, type Phase, type Way } from '../../../teaching/explain/members/plan.js';
import { tell } from '../../../i18n/facts.js';
import { newVoters } from '../../../core/raft/configuration.js';
import { isChanging, objectionToChange } from '../../../core/raft/members.js';
import { leaderOf, rulesOf } from '../../../core/simulation/world.js';
import {
  useApp,
  useIds,
  useMessages,
  useSlice,
  useStill,
  useWatched,
} from '../../ui/app-context.js';
import { ShutDown } from './acts.js';
import { betAhead, choose, type Wish } from './choice.js';
import { useMemberWords } from './hooks.js';
import { Card, Picks, Result, usePauseAfter, type Ruling } from './parts.js';
import { Spare } from './spare.js';
import { Tallies } from './tallies.js';
import '../../ui/check.css';

const WAYS: readonly Way[] = ['joint', 'single'];

/** Shows every majority that a membership change needs, and whether each can be reached now. */
export function PlanPanel({ wish }: { readonly wish: Wish }) {
  const { plan: words } = useMemberWords();
  const { facts } = useMessages();
  const { raftarium } = useApp();
  const world = useStill();
  const ids = useIds();
  const isWatched = useWatched();
  const { wanted, isRunning } = wish;
  const found = leaderOf(world);
  const leader = found?.status === 'up' ? found.node : null;
  const rules = rulesOf(world, leader?.id);
  const own = rules.changesVoters();
  const [way, setWay] = useState(own ?? 'joint');
  const [catchUp, setCatchUp] = useState(true);
  const isOpen = useSlice(({ moment }) =>
    leader ? isChanging(leader) : changeAt(moment, 0) !== null,
  );
  const hasRemoved = useSlice(({ moment }) => removedAt(moment).length > 0);
  const isBusy = isRunning && isOpen;
  usePauseAfter(isBusy);

  const members = membersIn(world);
  const isReached =
    areSameSets(members.voters, [wanted.voters]) && isSameSet(members.learners, wanted.learners);
  const plan = leader && !isBusy && !isReached ? planOf(world, leader, wanted, way, catchUp) : null;
  const objection = objectionTo();
  const canStart = plan !== null && objection === null;

  function objectionTo(): string | null {
    if (leader === null) return words.noLeader;
    if (way !== (own ?? way)) return words.otherWay;
    const reason =
      plan && objectionToChange(leader, wanted.voters.length === 0 ? wanted : plan.next, rules);
    return (
      reason &&
      (tell(facts, { kind: 'configuration-refused', rule: 'members', node: leader.id, reason })
        .why ??
        '')
    );
  }

  function rulingOf(): Ruling | null {
    if (isBusy) return ['open', words.underWay];
    if (isReached) return isRunning ? ['yes', words.done, hasRemoved ? words.removed : ''] : null;
    if (!canStart) return ['open', words.cannot, objection ?? ''];
    const { stuck, vital } = plan;
    if (stuck !== null)
      return ['no', words.stuck(stuck.at + 1), words.silent(leader?.id ?? '', stuck.silent)];
    return vital.length > 0 ? ['yes', words.just, words.vital(vital)] : ['yes', words.can];
  }

  function start(bets: boolean): void {
    if (plan === null) return;
    raftarium.dispatch({ do: 'reconfigure', ...plan.next, ...(!catchUp && { catchUp }) });
    choose(raftarium, { ...wish, isRunning: true });
    if (bets) betAhead(raftarium);
    else raftarium.play();
  }

  const ruling = rulingOf();
  const others = without(ids, wanted.voters);
  const isStuck = canStart && plan.stuck !== null;
  const isDirect = own === 'joint' && !rules.needsJoint(ids.length);
  const canBet =
    canStart && !isStuck && !isWatched && plan.phases.some(({ kind }) => kind === 'joint');
  const isWhole = plan === null || isSameSet(plan.next.voters, wanted.voters);
  return (
    <Card label={words.title}>
      <div className="member-rows">
        {own !== null && <Picks label={words.voters} ids={ids} chosen={wanted.voters} />}
        {rules.hasLearners() && others.length > 0 && (!isRunning || own === null) && (
          <Picks label={words.learners} ids={others} chosen={wanted.learners} asLearner />
        )}
        {!isRunning && <Spare wish={wish} />}
      </div>
      {plan !== null && leader !== null && (
        <>
          <h2>{words.title}</h2>
          {own !== null && (
            <div className="switch" role="group" aria-label={words.way}>
              {WAYS.map((one) => (
                <button
                  key={one}
                  type="button"
                  aria-pressed={one === way}
                  onClick={() => setWay(one)}
                >
                  {words.ways[one === 'joint' && isDirect ? 'direct' : one]}
                </button>
              ))}
            </div>
          )}
          {way === 'single' && <p className="note">{words.order}</p>}
          <Phases phases={plan.phases} heard={answering(world, leader.id)} />
          {rules.hasLearners() && without(wanted.voters, newVoters(members)).length > 0 && (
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
        {ruling && <Result ruling={ruling} />}
        {!isBusy && !(isRunning && isReached) && (
          <button
            type="button"
            className={isStuck ? '' : 'primary'}
            disabled={!canStart}
            onClick={() => start(false)}
          >
            {isStuck ? words.anyway : isRunning ? words.next : isWhole ? words.start : words.first}
          </button>
        )}
        {canBet && (
          <button type="button" onClick={() => start(true)}>
            {words.bet}
          </button>
        )}
        {isRunning && <ShutDown />}
        <button type="button" onClick={() => raftarium.hold(null)}>
          {isRunning ? words.close : words.cancel}
        </button>
      </footer>
      <p className="note">{words.products}</p>
    </Card>
  );
}

function Phases({
  phases,
  heard,
}: {
  readonly phases: readonly Phase[];
  readonly heard: readonly string[];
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
            <Tallies voters={voters} ids={heard} silent={voters.flat()} />
          </li>
        );
      })}
    </ol>
  );
}
