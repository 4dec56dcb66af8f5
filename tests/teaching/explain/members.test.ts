import { describe, expect, it } from 'vitest';
import {
  examplesFor,
  outcomeOf,
  questionIn,
  startOf,
  trialOf,
} from '../../../src/teaching/explain/members/quorum-quiz.js';
import {
  changeAt,
  membersIn,
  removedAt,
  stepOf,
  type Ids,
} from '../../../src/teaching/explain/members/change.js';
import { contactOf } from '../../../src/teaching/explain/members/contact.js';
import { countingIn } from '../../../src/teaching/explain/members/counting.js';
import { planOf, type Way } from '../../../src/teaching/explain/members/plan.js';
import { begin, next, remember, type Moment } from '../../../src/core/history/moment.js';
import { isSplit } from '../../../src/core/history/split-vote.js';
import { complete, type CapabilityName } from '../../../src/core/raft/capabilities.js';
import { isChanging } from '../../../src/core/raft/members.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import { hasQuorum } from '../../../src/core/raft/quorum.js';
import type { Command } from '../../../src/core/simulation/command.js';
import { serverOf } from '../../../src/core/simulation/world.js';
import { command, pass, until } from '../../support/moments.js';

const OLD = ['S1', 'S2', 'S3'];
const NEW = ['S1', 'S4', 'S5'];
const REPLACE: Command = { do: 'reconfigure', voters: NEW };
const SPLIT: Command = { do: 'partition', groups: [NEW] };

const after = (moment: Moment, ...steps: readonly (Command | number)[]) =>
  steps.reduce<Moment>(
    (now, step) => (typeof step === 'number' ? pass(now, step) : command(now, step)),
    moment,
  );

const nodeOf = ({ world }: Moment, id = 'S1') => serverOf(world, id)!.node;

/** S1 leads three of five servers. No election starts by itself for a while. */
function led(...names: readonly CapabilityName[]): Moment {
  const settings = { latency: [10, 10], electionTimeout: [2000, 3000] } as const;
  const first = begin({ seed: 1, nodes: 5, members: OLD, capabilities: complete(names), settings });
  return after(first, { do: 'time-out', node: 'S1' }, 60);
}

const subsetsOf = (ids: Ids) =>
  Array.from({ length: 2 ** ids.length }, (_, bits) => ids.filter((__, i) => (bits >> i) & 1));
const FOLLOWERS = subsetsOf(['S2', 'S3', 'S4', 'S5']);

const rivals = (first: Moment) =>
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
  it('lasts from the first learner to the last commit, and only then lists removed servers', () => {
    let moment = led('joint-consensus', 'learners');
    expect(changeAt(moment, 0)).toBeNull();
    const steps = new Set<string>();
    for (moment = after(moment, REPLACE); isChanging(nodeOf(moment)); moment = next(moment)) {
      expect(changeAt(moment, 0)).toEqual([OLD, NEW]);
      expect(removedAt(moment)).toEqual([]);
      steps.add(stepOf(membersIn(moment.world), [OLD, NEW]));
    }
    expect([...steps]).toEqual(['old', 'joint', 'new']);
    expect([changeAt(moment, 0), changeAt(moment, 80)]).toEqual([null, [OLD, NEW]]);
    expect(removedAt(moment)).toEqual(['S2', 'S3']);
  });

  it('counts acknowledged copies, not those in flight', () => {
    const sent = after(led('joint-consensus'), SPLIT, REPLACE, 15);
    expect(stepOf(configurationOf(nodeOf(sent, 'S4')), [OLD, NEW])).toBe('joint');
    expect(countingIn(NEW, sent)).toMatchObject({ by: 'S1', index: 2, ids: ['S1'] });
    expect(countingIn(NEW, pass(sent, 20))?.ids).toEqual(NEW);
  });

  it('shows the votes of a candidate that lacks the old majority', () => {
    const moment = rivals(led('joint-consensus'));
    expect(changeAt(moment, 0)).toEqual([OLD, NEW]);
    expect(countingIn(OLD, moment)).toMatchObject({ by: 'S4', index: null, ids: ['S4', 'S5'] });
  });

  it('shows both leaders with their votes after a direct switch', () => {
    const moment = rivals(
      after(led('joint-consensus'), { do: 'mistake', mistake: 'no-joint', node: null }),
    );
    expect(changeAt(moment, 0)).toEqual([OLD, NEW]);
    expect([OLD, NEW].map((set) => countingIn(set, moment))).toMatchObject([
      { by: 'S3', index: null, ids: ['S3', 'S2'] },
      { by: 'S4', index: null, ids: ['S4', 'S5'] },
    ]);
  });

  it('is found in a recording, whose logs have no configurations', () => {
    const moment = led();
    const configuration = { voters: [NEW], learners: [] };
    const before = membersIn(moment.world);
    const fact = {
      kind: 'configured',
      rule: 'members',
      node: 'S1',
      how: 'reported',
      index: 0,
      before,
      configuration,
    } as const;
    const seen = remember(moment, {
      ...moment.world,
      servers: moment.world.servers.map((one) => ({
        ...one,
        node: { ...one.node, firstConfiguration: configuration },
      })),
      event: { kind: 'timer', node: 'S1', facts: [fact] },
    });
    expect(changeAt(seen, 80)).toEqual([OLD, NEW]);
  });
});

it('A vote is split although servers outside the cluster have not voted', () => {
  const first = begin({ seed: 1, nodes: 5, members: OLD });
  const split = (ids: Ids) =>
    isSplit(
      after(first, ...ids.map((node) => ({ do: 'time-out', node }) as const)).votes.at(1),
      5,
      3,
    );
  expect([split(['S1', 'S2']), split(OLD)]).toEqual([false, true]);
});

const planIn = (moment: Moment, voters: Ids, way: Way) =>
  planOf(moment.world, nodeOf(moment), { voters, learners: [] }, way, true);

const killing = (moment: Moment, ids: Ids) =>
  after(moment, ...ids.map((node) => ({ do: 'kill', node }) as const));

/** Starts each change of the plan in turn; true if all are committed. */
function succeeds(moment: Moment, way: Way): boolean {
  const plan = planIn(moment, NEW, way);
  if (plan.phases.length === 0) return true;
  const later = after(moment, { do: 'reconfigure', ...plan.next }, 200);
  return !isChanging(nodeOf(later)) && succeeds(later, way);
}

describe('A membership plan', () => {
  it.each<[Way, CapabilityName[]]>([
    ['joint', ['joint-consensus']],
    ['joint', ['joint-consensus', 'learners']],
    ['single', ['single-server']],
    ['single', ['single-server', 'learners']],
  ])('predicts getting stuck exactly when the run gets stuck (%#)', (way, names) => {
    const moments = FOLLOWERS.map((down) => killing(led(...names), down));
    const said = moments.map((moment) => planIn(moment, NEW, way).stuck === null);
    expect(said).toEqual(moments.map((moment) => succeeds(moment, way)));
    expect(new Set(said).size).toBe(2);
  });

  it('removes crashed servers first, then adds, then removes healthy ones, and the leader last', () => {
    const { phases } = planIn(killing(led('single-server'), ['S3']), ['S4', 'S5'], 'single');
    expect(phases.map(({ kind, ids }) => `${kind} ${ids.join()}`)).toEqual([
      'remove S3',
      'add S4',
      'add S5',
      'remove S2',
      'remove S1',
    ]);
  });

  it('names the servers that it depends on, and gets stuck when their replies are cut off', () => {
    const moment = killing(led('joint-consensus'), ['S3']);
    expect(planIn(moment, NEW, 'joint').vital).toEqual(['S2']);
    const deaf = after(moment, { do: 'cut', from: 'S2', to: 'S1' });
    expect(planIn(deaf, NEW, 'joint').stuck).toEqual({ at: 0, silent: ['S2', 'S3'] });
  });
});

describe('The quorum quiz', () => {
  const asked = after(led('joint-consensus'), SPLIT, { do: 'kill', node: 'S5' }, REPLACE);
  const question = questionIn(asked.world)!;

  it('asks about the joint entry, and starts at the event that appended it', () => {
    expect(questionIn(led('joint-consensus').world)).toBeNull();
    expect(question).toEqual({ leader: 'S1', term: 1, index: 2, change: [OLD, NEW] });
    expect(startOf(question, pass(asked, 200))).toBe(asked.world.events);
    expect(examplesFor(question).filter((ids) => !hasQuorum([OLD, NEW], ids))).toEqual([OLD, NEW]);
  });

  it('commits in the trial run exactly when the selected servers are a joint quorum', () => {
    for (const chosen of FOLLOWERS.map((ids) => ['S1', ...ids])) {
      const outcome = ({ world }: Moment) => outcomeOf(question, chosen, world);
      const end = until(
        after(asked, ...trialOf(chosen, asked.world)),
        (now) => outcome(now) !== 'open',
      );
      const expected = hasQuorum([OLD, NEW], chosen) ? 'committed' : 'stuck';
      expect([outcome(end), outcome(pass(end, 300))]).toEqual([expected, expected]);
    }
  });

  it('reports “helped” when unselected servers contributed to the commit', () => {
    expect(outcomeOf(question, NEW, after(asked, { do: 'heal-all' }, 400).world)).toBe('helped');
  });
});

const contactAt = (moment: Moment) => contactOf(moment.world, nodeOf(moment), moment.world.time);

describe('A leader’s contact with a quorum', () => {
  const alone = after(led('lease-reads'), { do: 'clock', node: 'S1', rate: 2 }, SPLIT);

  it.each([10, 500, 900])(
    'has the remaining lease that a read finds after %i ms in a minority',
    (ms) => {
      const read = after(alone, ms, { do: 'request', to: 'S1', command: 'GET x' });
      const fact = read.world.event.facts.find((one) => one.kind === 'read-by-lease');
      expect(contactAt(read)?.lease?.left).toBe(fact?.left ?? 0);
      expect(fact === undefined).toBe(ms > 800);
    },
  );

  it('runs out when CheckQuorum makes the leader step down, and not a heartbeat earlier', () => {
    const last = until(alone, (moment) => nodeOf(next(moment)).leadership === null);
    const { time } = next(last).world;
    const left = (at: number) => contactOf(last.world, nodeOf(last), at)?.patience.left;
    expect(left(time)).toBe(0);
    expect(left(time - 51)).toBeGreaterThan(0);
  });
});
