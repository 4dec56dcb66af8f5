import { describe, expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import { SavedRunReplayer } from '../../../src/core/history/saved-run-replayer.js';
import { visibleClientRequests } from '../../../src/core/history/tracked-client-requests.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { leaderQuorumContact } from '../../../src/teaching/explain/members/leader-quorum-contact.js';
import { LESSON_LOADERS } from '../../../src/teaching/scenarios/lesson-loaders.js';
import { type LessonName } from '../../../src/teaching/scenarios/lesson-names.js';
import { computeStepRanges } from '../../../src/teaching/scenarios/lesson-step-ranges.js';
import { parseScenario } from '../../../src/formats/run-file.js';

/* Statements of lessons that their `expect` fields cannot express. */

/** Plays a lesson. Returns a function from a step's number, counted from 1 as on the page, to what the step shows. */
async function playLesson(name: LessonName) {
  const read = parseScenario((await LESSON_LOADERS[name]()).default);
  if (!read.ok) throw new Error(name);
  const steps = read.value.runDescription!.lesson!.parts.flatMap((part) => {
    const { run } = SavedRunReplayer.of(part.run);
    return computeStepRanges(part).map(({ begins, ends }) => {
      let start = run.at(0, 0);
      while (start.world.events < begins) start = run.next(0, start);
      let end = start;
      const facts: Fact[] = [];
      while (end.world.events < ends) {
        end = run.next(0, end);
        facts.push(...end.world.event.facts);
      }
      const factsOf = (kind: Fact['kind']) => facts.filter((fact) => fact.kind === kind);
      return { start, end, factsOf };
    });
  });
  return (number: number) => steps[number - 1]!;
}

const leasesAt = ({ world }: Moment) =>
  world.servers.map(({ node }) => leaderQuorumContact(world, node, world.time)?.lease);
const lastClientAt = (moment: Moment) => visibleClientRequests(moment).at(-1);

describe('The lesson on pre-vote', async () => {
  const step = await playLesson('came-back');

  it('lets S3 time out twice, and ends the next step with two refusals because of the leader', () => {
    expect(step(5).factsOf('pre-vote-started')).toMatchObject([{ node: 'S3' }, { node: 'S3' }]);
    expect(step(6).factsOf('pre-vote-refused')).toMatchObject([
      { node: 'S1', reason: 'has-leader' },
      { node: 'S2', reason: 'has-leader' },
    ]);
    expect(step(6).end.world.servers[2]!.node.candidacy?.refused).toEqual(['S1', 'S2']);
  });

  it('grants the first pre-vote after the crash', () => {
    expect(step(8).factsOf('pre-vote-started')).toHaveLength(1);
    expect(step(8).factsOf('pre-vote-granted')).toHaveLength(1);
  });
});

describe('The lesson on ReadIndex', async () => {
  const step = await playLesson('still-true');

  it('marks only the local read as stale', () => {
    const reads = [2, 4, 7, 8].map((number) => lastClientAt(step(number).end)?.end);
    expect(reads.map((end) => [end?.result, end?.isStale])).toEqual([
      ['1', true],
      ['1', undefined],
      ['2', undefined],
      ['1', undefined],
    ]);
    expect([3, 6].map((number) => lastClientAt(step(number).end)?.end)).toEqual([null, null]);
  });

  it('reaches the indexes that its text mentions', () => {
    expect(step(4).factsOf('read-taken')).toMatchObject([{ node: 'S1', readIndex: 2 }]);
    const { commitIndex, log } = step(8).start.world.servers[1]!.node;
    expect([commitIndex, log.at(2).command]).toEqual([1, 'SET x = 1']);
    expect(step(8).factsOf('read-waits')).toHaveLength(1);
  });
});

describe('The lesson on leases', async () => {
  const step = await playLesson('leases');

  it('has a lease of 120 ms, which has run out when S2 has one', () => {
    expect(leasesAt(step(1).end)[0]).toEqual({ of: 120, left: 90 });
    expect(leasesAt(step(2).end)).toMatchObject([{ left: 0 }, { left: 100 }, undefined]);
    expect(step(3).factsOf('read-taken')).toMatchObject([{ node: 'S1' }]);
  });

  it('stretches the lease to 480 ms, and marks the read as stale', () => {
    expect(leasesAt(step(4).end)[0]).toEqual({ of: 480, left: 210 });
    expect(lastClientAt(step(5).end)?.end).toMatchObject({ result: '1', isStale: true });
  });
});

describe('The lesson on leadership transfer', async () => {
  const step = await playLesson('handing-over');

  it('brings S2 up to date before TimeoutNow, and takes 50 ms', () => {
    expect(step(5).factsOf('transfer-started')).toMatchObject([{ to: 'S2', missing: 1 }]);
    expect([5, 6].map((number) => step(number).factsOf('timeout-now-sent').length)).toEqual([0, 1]);
    expect(step(7).end.world.time - step(5).end.world.time).toBe(50);
  });

  it('aborts the transfer to a crashed server', () => {
    expect(step(9).factsOf('transfer-given-up')).toHaveLength(1);
  });
});

it('The lesson on snapshots shows one client for five writes', async () => {
  const step = await playLesson('log-grows');
  for (const number of [1, 4])
    expect(visibleClientRequests(step(number).end)).toMatchObject([
      { name: 'A', command: 'SET x = 5' },
    ]);
});
