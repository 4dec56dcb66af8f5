import { describe, expect, it } from 'vitest';
import { displayedConfiguration } from '../../../../src/teaching/explain/members/displayed-configuration.js';
import type { NodeIds } from '../../../../src/teaching/explain/members/node-sets.js';
import {
  quizExampleGroups,
  quizOutcome,
  findQuorumQuiz,
  quizStartEvent,
  commandsToTryQuizAnswer,
} from '../../../../src/teaching/explain/members/quorum-quiz.js';
import { findVoterChange } from '../../../../src/teaching/explain/members/voter-change.js';
import { leaderQuorumContact } from '../../../../src/teaching/explain/members/leader-quorum-contact.js';
import { quorumProgressIn } from '../../../../src/teaching/explain/members/quorum-progress.js';
import {
  planMembershipChange,
  type MembershipChangeMethod,
} from '../../../../src/teaching/explain/members/membership-plan.js';
import {
  createFirstMoment,
  nextMoment,
  momentFromNextWorld,
  type Moment,
} from '../../../../src/core/history/moment.js';
import { findSplitOfTerm } from '../../../../src/core/history/record/term-outcomes.js';
import {
  withRequiredCapabilities,
  type CapabilityName,
} from '../../../../src/core/raft/capabilities.js';
import { isChangingMembers } from '../../../../src/core/raft/membership-change.js';
import { configurationOf } from '../../../../src/core/raft/node.js';
import { hasQuorum } from '../../../../src/core/raft/quorum.js';
import type { SimulationCommand } from '../../../../src/core/simulation/command.js';
import { findServer } from '../../../../src/core/simulation/world.js';
import { applyUserCommand, playFor, playUntil } from '../../../support/moments.js';

const OLD = ['S1', 'S2', 'S3'];
const NEW = ['S1', 'S4', 'S5'];
const REPLACE: SimulationCommand = { do: 'reconfigure', voters: NEW };
const SPLIT: SimulationCommand = { do: 'partition', groups: [NEW] };

const after = (moment: Moment, ...steps: readonly (SimulationCommand | number)[]) =>
  steps.reduce<Moment>(
    (now, step) => (typeof step === 'number' ? playFor(now, step) : applyUserCommand(now, step)),
    moment,
  );

const nodeOf = ({ world }: Moment, id = 'S1') => findServer(world, id)!.node;

/** S1 leads three of five servers. No election starts by itself for a while. */
function clusterWithLeader(...names: readonly CapabilityName[]): Moment {
  const settings = { latency: [10, 10], electionTimeout: [2000, 3000] } as const;
  const first = createFirstMoment({
    seed: 1,
    nodes: 5,
    members: OLD,
    capabilities: withRequiredCapabilities(names),
    settings,
  });
  return after(first, { do: 'time-out', node: 'S1' }, 60);
}

const subsetsOf = (ids: NodeIds) =>
  Array.from({ length: 2 ** ids.length }, (_, bits) => ids.filter((__, i) => (bits >> i) & 1));
const FOLLOWERS = subsetsOf(['S2', 'S3', 'S4', 'S5']);

const withRivalCandidates = (first: Moment) =>
  after(
    first,
    SPLIT,
    REPLACE,
    30,
    { do: 'kill', node: 'S1' },
    { do: 'time-out', node: 'S3' },
    { do: 'time-out', node: 'S4' },
    200,
  );

describe('The displayed membership change', () => {
  it('lasts from the first learner to the last commit', () => {
    let moment = clusterWithLeader('joint-consensus', 'learners');
    expect(findVoterChange(moment, 0)).toBeNull();
    const steps = new Set<string>();
    for (
      moment = after(moment, REPLACE);
      isChangingMembers(nodeOf(moment));
      moment = nextMoment(moment)
    ) {
      expect(findVoterChange(moment, 0)).toEqual([OLD, NEW]);
      steps.add(displayedConfiguration(moment.world).voters.join(' + '));
    }
    expect([...steps]).toEqual([[OLD], [OLD, NEW], [NEW]].map((sets) => sets.join(' + ')));
    expect([findVoterChange(moment, 0), findVoterChange(moment, 80)]).toEqual([null, [OLD, NEW]]);
  });

  it('counts acknowledged copies, not those in flight', () => {
    const sent = after(clusterWithLeader('joint-consensus'), SPLIT, REPLACE, 15);
    expect(configurationOf(nodeOf(sent, 'S4')).voters).toEqual([OLD, NEW]);
    expect(quorumProgressIn(NEW, sent)).toMatchObject({ by: 'S1', index: 2, ids: ['S1'] });
    expect(quorumProgressIn(NEW, playFor(sent, 20))?.ids).toEqual(NEW);
  });

  it('shows the votes of a candidate that lacks the old majority', () => {
    const moment = withRivalCandidates(clusterWithLeader('joint-consensus'));
    expect(findVoterChange(moment, 0)).toEqual([OLD, NEW]);
    expect(quorumProgressIn(OLD, moment)).toMatchObject({
      by: 'S4',
      index: null,
      ids: ['S4', 'S5'],
    });
  });

  it('shows both leaders with their votes after a direct switch', () => {
    const moment = withRivalCandidates(
      after(clusterWithLeader('joint-consensus'), {
        do: 'mistake',
        mistake: 'no-joint',
        node: null,
      }),
    );
    expect(findVoterChange(moment, 0)).toEqual([OLD, NEW]);
    expect([OLD, NEW].map((set) => quorumProgressIn(set, moment))).toMatchObject([
      { by: 'S3', index: null, ids: ['S3', 'S2'] },
      { by: 'S4', index: null, ids: ['S4', 'S5'] },
    ]);
  });

  it('is found in a recording, whose logs have no configurations', () => {
    const moment = clusterWithLeader();
    const configuration = { voters: [NEW], learners: [] };
    const before = displayedConfiguration(moment.world);
    const fact = {
      kind: 'configured',
      rule: 'members',
      node: 'S1',
      how: 'reported',
      index: 0,
      before,
      configuration,
    } as const;
    const seen = momentFromNextWorld(moment, {
      ...moment.world,
      servers: moment.world.servers.map((one) => ({
        ...one,
        node: { ...one.node, firstConfiguration: configuration },
      })),
      event: { kind: 'timer', node: 'S1', facts: [fact] },
    });
    expect(findVoterChange(seen, 80)).toEqual([OLD, NEW]);
  });
});

it('A vote is split although servers outside the cluster have not voted', () => {
  const first = createFirstMoment({ seed: 1, nodes: 5, members: OLD });
  const split = (ids: NodeIds) =>
    findSplitOfTerm(
      after(first, ...ids.map((node) => ({ do: 'time-out', node }) as const), 50),
      1,
    ) !== null;
  expect([split(['S1', 'S2']), split(OLD)]).toEqual([false, true]);
});

const planIn = (moment: Moment, voters: NodeIds, method: MembershipChangeMethod) =>
  planMembershipChange(moment.world, nodeOf(moment), { voters, learners: [] }, method, true);

const withKilled = (moment: Moment, ids: NodeIds) =>
  after(moment, ...ids.map((node) => ({ do: 'kill', node }) as const));

/** Starts each change of the plan in turn; true if all are committed. */
function succeeds(moment: Moment, method: MembershipChangeMethod): boolean {
  const plan = planIn(moment, NEW, method);
  if (plan.phases.length === 0) return true;
  const later = after(moment, { do: 'reconfigure', ...plan.next }, 200);
  return !isChangingMembers(nodeOf(later)) && succeeds(later, method);
}

describe('A membership plan', () => {
  it.each<[MembershipChangeMethod, CapabilityName[]]>([
    ['joint', ['joint-consensus']],
    ['joint', ['joint-consensus', 'learners']],
    ['single', ['single-server']],
    ['single', ['single-server', 'learners']],
  ])(
    'predicts getting stuck exactly when the run gets stuck (%#)',
    { tags: 'slow' },
    (method, names) => {
      const moments = FOLLOWERS.map((down) => withKilled(clusterWithLeader(...names), down));
      const predicted = moments.map((moment) => planIn(moment, NEW, method).stuck === null);
      expect(predicted).toEqual(moments.map((moment) => succeeds(moment, method)));
      expect(new Set(predicted).size).toBe(2);
    },
  );

  it('removes crashed servers first, then adds, then removes healthy ones, and the leader last', () => {
    const { phases } = planIn(
      withKilled(clusterWithLeader('single-server'), ['S3']),
      ['S4', 'S5'],
      'single',
    );
    expect(phases.map(({ kind, ids }) => `${kind} ${ids.join()}`)).toEqual([
      'remove S3',
      'add S4',
      'add S5',
      'remove S2',
      'remove S1',
    ]);
  });

  it('names the servers that it depends on, and gets stuck when their replies are cut off', () => {
    const moment = withKilled(clusterWithLeader('joint-consensus'), ['S3']);
    expect(planIn(moment, NEW, 'joint').vital).toEqual(['S2']);
    const deaf = after(moment, { do: 'cut', from: 'S2', to: 'S1' });
    expect(planIn(deaf, NEW, 'joint').stuck).toEqual({ at: 0, silent: ['S2', 'S3'] });
  });
});

describe('The quorum quiz', () => {
  const quizMoment = after(
    clusterWithLeader('joint-consensus'),
    SPLIT,
    { do: 'kill', node: 'S5' },
    REPLACE,
  );
  const question = findQuorumQuiz(quizMoment.world)!;

  it('asks about the joint entry, and starts at the event that appended it', () => {
    expect(findQuorumQuiz(clusterWithLeader('joint-consensus').world)).toBeNull();
    expect(question).toEqual({ leader: 'S1', term: 1, index: 2, change: [OLD, NEW] });
    expect(quizStartEvent(question, playFor(quizMoment, 200))).toBe(quizMoment.world.events);
    expect(quizExampleGroups(question).filter((ids) => !hasQuorum([OLD, NEW], ids))).toEqual([
      OLD,
      NEW,
    ]);
  });

  it('commits in the trial run exactly when the selected servers are a joint quorum', () => {
    for (const selected of FOLLOWERS.map((ids) => ['S1', ...ids])) {
      const outcome = ({ world }: Moment) => quizOutcome(question, selected, world);
      const end = playUntil(
        after(quizMoment, ...commandsToTryQuizAnswer(selected, quizMoment.world)),
        (now) => outcome(now) !== 'open',
      );
      const expected = hasQuorum([OLD, NEW], selected) ? 'committed' : 'stuck';
      expect([outcome(end), outcome(playFor(end, 300))]).toEqual([expected, expected]);
    }
  });

  it('thaws a frozen server for the trial run, and restarts a crashed one', () => {
    const { world } = after(quizMoment, { do: 'freeze', node: 'S2' });
    expect(commandsToTryQuizAnswer(['S1', 'S2', 'S5'], world).slice(1, 3)).toEqual([
      { do: 'thaw', node: 'S2' },
      { do: 'restart', node: 'S5' },
    ]);
  });

  it('reports “helped” when unselected servers contributed to the commit', () => {
    expect(quizOutcome(question, NEW, after(quizMoment, { do: 'heal-all' }, 400).world)).toBe(
      'helped',
    );
  });
});

const contactAt = (moment: Moment) =>
  leaderQuorumContact(moment.world, nodeOf(moment), moment.world.time);

describe('A leader’s contact with a quorum', () => {
  const alone = after(
    clusterWithLeader('lease-reads'),
    { do: 'clock', node: 'S1', rate: 2 },
    SPLIT,
  );

  it.each([10, 500, 900])(
    'shows the same remaining lease as a read sees after %i ms in a minority',
    (ms) => {
      const read = after(alone, ms, { do: 'request', to: 'S1', command: 'GET x' });
      const fact = read.world.event.facts.find((one) => one.kind === 'read-by-lease');
      expect(contactAt(read)?.lease?.left).toBe(fact?.left ?? 0);
      expect(fact === undefined).toBe(ms > 800);
    },
  );

  it('runs out when CheckQuorum makes the leader step down, and not a heartbeat earlier', () => {
    const last = playUntil(alone, (moment) => nodeOf(nextMoment(moment)).leadership === null);
    const { time } = nextMoment(last).world;
    const left = (at: number) =>
      leaderQuorumContact(last.world, nodeOf(last), at)?.stepDownTimeout.left;
    expect(left(time)).toBe(0);
    expect(left(time - 51)).toBeGreaterThan(0);
  });
});
