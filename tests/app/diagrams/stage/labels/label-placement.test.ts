// @module-tag slow
import { cross, least, min, range } from 'd3';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { layOutCaption } from '../../../../../src/app/diagrams/stage/caption-layout.js';
import {
  nodePairs,
  boxesCollide,
  distanceToBox,
  boxCenterOf,
  type Box,
  type StageGeometry,
} from '../../../../../src/app/diagrams/stage/geometry.js';
import {
  linkCurveBetween,
  pointOnLane,
} from '../../../../../src/app/diagrams/stage/messages/message-lanes.js';
import { layOutStage } from '../../../../../src/app/diagrams/stage/stage-layout.js';
import { findCompetingTimers } from '../../../../../src/app/diagrams/stage/timer-display.js';
import {
  firstMomentOfWorld,
  momentFromNextWorld,
  type Moment,
} from '../../../../../src/core/history/moment.js';
import { visibleClientRequests } from '../../../../../src/core/history/tracked-client-requests.js';
import { configurationOf } from '../../../../../src/core/raft/node.js';
import { roleOrStatusOf } from '../../../../../src/core/server/raft-server.js';
import { applyUserCommand } from '../../../../../src/core/simulation/apply-command.js';
import type { SimulationCommand } from '../../../../../src/core/simulation/command.js';
import { createWorld, type World } from '../../../../../src/core/simulation/world.js';
import { en } from '../../../../../src/i18n/en/words.js';
import { zh } from '../../../../../src/i18n/zh/words.js';
import {
  highlightAt,
  withAnnotatedEvent,
  type RecentEvents,
} from '../../../../../src/teaching/annotations/highlight.js';
import { findNetworkSides } from '../../../../../src/teaching/annotations/network-sides.js';
import { placedLabelsOf } from '../../../../support/placed-labels.js';
import { SEED } from '../../../../support/seed.js';
import { randomRuns } from '../../../../truth/runs.js';

type Label = ReturnType<typeof placedLabelsOf>[number];

const LAPTOP = { width: 699, height: 395, em: 14, hasTabs: true };
const PROJECTOR = { width: 655, height: 375, em: 22, hasTabs: true };
const PHONE = { width: 390, height: 200, em: 14, hasTabs: false };
const PHONE_IN_LESSON = { ...PHONE, height: 150 };

const idsOf = (nodes: number) => range(nodes).map((i) => `S${i + 1}`);
const nameOf = ({ kind, owner }: Label) => `${kind} ${owner.ids.join(' ')}`;
const geometryOf = (nodes: number, { em, hasTabs, ...size }: typeof LAPTOP) =>
  layOutStage(idsOf(nodes), size, em, hasTabs ? { width: 11.4 * em, height: 2.3 * em } : undefined);
const worldAfter = (nodes: number, ...commands: SimulationCommand[]) =>
  commands.reduce(
    (world, command) => applyUserCommand(world, { at: 0, command }),
    createWorld({ seed: 1, nodes }),
  );
const slowLink = (from: string, to: string): SimulationCommand => ({
  do: 'link',
  from,
  to,
  latency: [100, 200],
  loss: 0.3,
});

const arbitraryStage = fc.oneof(
  fc.constantFrom(LAPTOP, PROJECTOR, PHONE, PHONE_IN_LESSON),
  fc.record({
    width: fc.integer({ min: 280, max: 1100 }),
    height: fc.integer({ min: 110, max: 700 }),
    em: fc.constantFrom(14, 16, 22),
    hasTabs: fc.boolean(),
  }),
);

const arbitraryScene = fc.integer({ min: 3, max: 9 }).chain((nodes) => {
  const ids = idsOf(nodes);
  const link = fc.shuffledSubarray(ids, { minLength: 2, maxLength: 2 });
  const fault = fc.oneof(
    fc.constantFrom(...ids).map((node): SimulationCommand => ({ do: 'time-out', node })),
    fc.constantFrom(...ids).map((node): SimulationCommand => ({ do: 'clock', node, rate: 2 })),
    fc
      .subarray(ids, { minLength: 1, maxLength: nodes - 1 })
      .map((side): SimulationCommand => ({ do: 'partition', groups: [side] })),
    link.map(([from, to]) => slowLink(from!, to!)),
  );
  return fc.record({
    nodes: fc.constant(nodes),
    faults: fc.array(fault),
    serversWithClients: fc.subarray(ids),
    inFocus: fc.subarray(ids),
    hasCaptionNotes: fc.boolean(),
  });
});

function findBrokenRules(labels: readonly Label[], geometry: StageGeometry): readonly string[] {
  const { spots, width, height, tabs, disc, em } = geometry;
  const links = nodePairs(geometry).map(([a, b]) => {
    const curve = linkCurveBetween(geometry, a, b);
    const points = range(0, 1.01, 0.02).map((t) => pointOnLane(curve, t));
    return {
      ids: [a.id, b.id],
      distanceTo: (box: Box) => min(points, (at) => distanceToBox(box, at))!,
    };
  });
  return labels.flatMap((label) => {
    const { box, kind, owner } = label;
    const middle = { ...boxCenterOf(box), width: 0, height: 0 };
    const nearest =
      kind === 'link'
        ? least(links, (link) => link.distanceTo(middle))!.ids
        : [least(spots, (spot) => distanceToBox(box, spot))!.id];
    return Object.entries({
      'is nearer to another': nearest.some((id) => !owner.ids.includes(id)),
      'covers a label': labels.some((other) => other !== label && boxesCollide(box, other.box)),
      'covers a server': spots.some(
        (spot) =>
          distanceToBox(box, spot) < disc && !(kind === 'clock' && owner.ids.includes(spot.id)),
      ),
      'covers the tabs': boxesCollide(box, { x: 0, y: 0, ...tabs! }),
      'is in the way of messages':
        owner.at === 'server' && links.some((link) => link.distanceTo(box) < 0.75 * em),
      'leaves the stage':
        Math.min(box.x, box.y, width - box.x - box.width, height - box.y - box.height) < 0,
    }).flatMap(([rule, isBroken]) => (isBroken ? `${nameOf(label)} ${rule}` : []));
  });
}

/** Notes can move when this changes. */
const networkAndMembersOf = (world: World) =>
  JSON.stringify([
    findNetworkSides(world),
    // A side's note makes room for a leader's role.
    findNetworkSides(world).length > 0 &&
      world.servers.map((one) => roleOrStatusOf(one) === 'leader'),
    world.cuts,
    world.oddities.links,
    world.oddities.clocks,
    world.settings,
    world.servers.map(({ node }) => configurationOf(node).voters),
  ]);

describe.each([
  ['English', en],
  ['Chinese', zh],
])('Labels in %s', (_, words) => {
  it('are nearest to their owners, and cover nothing', async () => {
    const kinds = new Set<string>();
    await fc.assert(
      fc.property(arbitraryScene, arbitraryStage, ({ nodes, faults, ...scene }, stage) => {
        const geometry = geometryOf(nodes, stage);
        const labels = placedLabelsOf(worldAfter(nodes, ...faults), geometry, scene, words);
        for (const { kind } of labels) kinds.add(kind);
        expect(findBrokenRules(labels, geometry)).toEqual([]);
      }),
      { seed: SEED, numRuns: 80 },
    );
    expect(kinds).toEqual(new Set(['caption', 'client', 'clock', 'group', 'link', 'tally']));
  });

  it('do not move while a run plays', async () => {
    const stages = await fc.sample(arbitraryStage, { seed: SEED, numRuns: 15 });
    const [moved, compared] = [new Set<string>(), new Set<string>()];
    for (const { name, worlds } of randomRuns(SEED * 10_000, stages.length, 250)) {
      const stage = stages.pop()!;
      const geometries = range(10).map((nodes) => geometryOf(nodes, stage));
      const places = new Map<string, string>();
      let moment: Moment | undefined;
      let recent: RecentEvents = [];
      for (const world of worlds) {
        const before = moment?.world;
        if (world === before) break;
        moment = moment ? momentFromNextWorld(moment, world) : firstMomentOfWorld(world);
        if (before) recent = withAnnotatedEvent(recent, before, moment);
        const scene = {
          highlight: highlightAt(recent, world, world.time),
          inFocus: highlightAt(recent, world, world.time)?.highlightedServers ?? [],
          serversWithClients: visibleClientRequests(moment).map(({ node }) => node),
        };
        const { length } = world.servers;
        for (const label of placedLabelsOf(world, geometries[length]!, scene, words)) {
          const key = `${nameOf(label)} ${'className' in label ? networkAndMembersOf(world) : length}`;
          const place = `${label.box.x} ${label.box.y}`;
          if (places.has(key)) compared.add(label.kind);
          if ((places.get(key) ?? place) !== place) moved.add(`${name}: ${nameOf(label)}`);
          places.set(key, place);
        }
      }
    }
    expect([...moved]).toEqual([]);
    expect([...compared]).toEqual(expect.arrayContaining(['caption', 'client', 'group', 'tally']));
  });

  describe.each(Object.entries({ LAPTOP, PROJECTOR, PHONE, PHONE_IN_LESSON }))(
    'on %s',
    (_name, stage) => {
      it.each([3, 5])(
        'show both sides of a partition of %i servers and every bubble, and omit at most one role',
        (nodes) => {
          const [ids, geometry] = [idsOf(nodes), geometryOf(nodes, stage)];
          const incomplete = cross(ids, ids)
            .filter(([a, b]) => a <= b)
            .filter((side) => {
              const world = worldAfter(nodes, { do: 'partition', groups: [[...new Set(side)]] });
              const labels = placedLabelsOf(
                world,
                geometry,
                { serversWithClients: ids, inFocus: ids },
                words,
              );
              const count = (wanted: string) =>
                labels.filter(({ kind, box }) => kind === wanted && box.width > 3 * stage.em)
                  .length;
              return count('group') < 2 || count('client') < nodes || count('caption') < nodes - 1;
            });
          expect(incomplete.join(' ')).toBe('');
        },
      );

      it.each([3, 5])('show the role and tally of a candidate among %i servers', (nodes) => {
        const geometry = geometryOf(nodes, stage);
        const missing = idsOf(nodes).flatMap((node) => {
          const world = worldAfter(
            nodes,
            { do: 'partition', groups: [['S1', 'S2']] },
            { do: 'time-out', node },
          );
          const names = placedLabelsOf(world, geometry, {}, words).map(nameOf);
          return [`tally ${node}`, `caption ${node}`].filter((name) => !names.includes(name));
        });
        expect(missing.join()).toBe('');
      });
    },
  );

  it('keep a tally apart from another server’s caption on a phone', () => {
    const labels = placedLabelsOf(
      worldAfter(3, { do: 'time-out', node: 'S2' }),
      geometryOf(3, { ...PHONE, height: 240 }),
      {},
      words,
    );
    const boxOf = (name: string) => labels.find((label) => nameOf(label) === name)!.box;
    expect(boxesCollide(boxOf('tally S2'), boxOf('caption S1'), PHONE.em)).toBe(false);
  });

  it('distinguish two slow links that cross or share a server', () => {
    const world = worldAfter(4, slowLink('S1', 'S2'), slowLink('S1', 'S3'), slowLink('S2', 'S4'));
    const labels = placedLabelsOf(world, geometryOf(4, LAPTOP), {}, words);
    expect(labels.filter(({ kind }) => kind === 'link')).toHaveLength(3);
  });
});

const ELECTION_STAGES: Record<string, typeof LAPTOP> = {
  LAPTOP,
  PROJECTOR,
  PHONE,
  PHONE_IN_LESSON,
  LARGE_SCREEN: { width: 985, height: 690, em: 17, hasTabs: true },
  PHONE_ON_ITS_SIDE: { width: 430, height: 170, em: 14, hasTabs: false },
  EMBED: { width: 358, height: 262, em: 14, hasTabs: true },
  SAVED_PICTURE: { width: 960, height: 890, em: 37, hasTabs: false },
};

/** Seven servers leave no room for the top server's labels in a lesson on a phone. */
const ELECTION_CASES = cross([3, 5, 7], Object.keys(ELECTION_STAGES)).filter(
  ([nodes, name]) => nodes < 7 || name !== 'PHONE_IN_LESSON',
);

describe.each(ELECTION_CASES)('In an election among %i servers on %s', (nodes, name) => {
  const [ids, stage] = [idsOf(nodes), ELECTION_STAGES[name]!];
  const forEachElection = async (
    check: (labels: readonly Label[], candidates: string[], geometry: StageGeometry) => void,
  ) => {
    const geometry = geometryOf(nodes, stage);
    for (const candidates of [
      ids,
      ...(await fc.sample(fc.subarray(ids, { minLength: 1 }), { seed: SEED, numRuns: 4 })),
    ]) {
      const world = worldAfter(
        nodes,
        ...candidates.map((node): SimulationCommand => ({ do: 'time-out', node })),
      );
      const competing = findCompetingTimers(world);
      check(placedLabelsOf(world, geometry, { competing }), candidates, geometry);
    }
  };

  it('every candidate has its ballots, and every server its countdown', async () => {
    // Among seven servers on a small stage, a candidate's ballots can take the place of its caption.
    const isCrowded = nodes > 5 && /^(PHONE|PROJECTOR)/.test(name);
    await forEachElection((labels, candidates) => {
      const captioned = isCrowded ? ids.filter((id) => !candidates.includes(id)) : ids;
      expect(labels.map(nameOf)).toEqual(
        expect.arrayContaining([
          ...captioned.map((id) => `caption ${id}`),
          ...candidates.map((id) => `tally ${id}`),
        ]),
      );
    });
  });

  it('all captions have one size of at most two lines, and all rows of ballots one shape', async () => {
    await forEachElection((labels) => {
      const boxes = labels.filter(({ kind }) => kind === 'caption').map(({ box }) => box);
      expect(new Set(boxes.map(({ width, height }) => `${width} ${height}`)).size).toBeLessThan(2);
      expect(boxes.flatMap((box) => layOutCaption(box, stage.em).secondLineY ?? [])).toEqual([]);
      const rows = labels.filter(({ kind }) => kind === 'tally').map(({ forms }) => forms[0]!);
      expect(new Set(rows.map(({ width, height }) => `${width} ${height}`)).size).toBe(1);
    });
  });

  it('no label touches another or the edge of the stage', async () => {
    await forEachElection((labels, _, geometry) => {
      expect(findBrokenRules(labels, geometry)).toEqual([]);
      for (const { box } of labels) {
        const margin = Math.min(box.y, stage.height - box.y - box.height);
        expect(margin).toBeGreaterThan(0.2 * stage.em);
        const touching = labels.filter((other) => boxesCollide(box, other.box, 1));
        expect(touching).toHaveLength(1);
      }
    });
  });
});

it.each(cross(range(1, 6), [LAPTOP, PROJECTOR]))(
  'Each of %i servers has room for a countdown, in %o',
  (nodes, stage) => {
    const labels = placedLabelsOf(worldAfter(nodes), geometryOf(nodes, stage), {
      inFocus: idsOf(nodes),
      serversWithClients: stage === LAPTOP ? idsOf(nodes) : [],
    });
    expect(
      labels.filter(
        ({ kind, box }) => kind === 'caption' && layOutCaption(box, stage.em).hasStatus,
      ),
    ).toHaveLength(nodes);
  },
);

it.each(idsOf(9))(
  'With nine servers on a laptop, the candidate %s shows its role and tally',
  (node) => {
    const labels = placedLabelsOf(worldAfter(9, { do: 'time-out', node }), geometryOf(9, LAPTOP));
    expect(labels.map(nameOf)).toEqual([`tally ${node}`, `caption ${node}`]);
  },
);
