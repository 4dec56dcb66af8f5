// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import { serverGroupsOfPartition } from '../../src/app/diagrams/stage/server-groups.js';
import { formatTallyLine } from '../../src/app/diagrams/stage/labels/tally-variants.js';
import { BUG_EDITS } from '../../src/core/edits/bugs.js';
import {
  firstMomentOfWorld,
  momentFromNextWorld,
  type Moment,
} from '../../src/core/history/moment.js';
import type { RaftServer } from '../../src/core/server/raft-server.js';
import { rulesOf, type World } from '../../src/core/simulation/world.js';
import { en } from '../../src/i18n/en/words.js';
import {
  highlightAt,
  withAnnotatedEvent,
  type RecentEvents,
} from '../../src/teaching/annotations/highlight.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import type { Highlight } from '../../src/teaching/annotations/annotation-types.js';
import { findNetworkSides } from '../../src/teaching/annotations/network-sides.js';
import {
  findServerEvent,
  visibleTallies,
  type ServerEventName,
} from '../../src/teaching/annotations/server-annotations.js';
import { runCount } from '../support/sample-size.js';
import { configurationIn, countPerVoterSet, isQuorum } from './paper-rules.js';
import { runsOfEveryKind } from './runs.js';

const RUNS = runCount(10, 60);
const { side: sideWords, tally: tallyWords } = en.stage;

/** A text on the stage. `kind` tells apart the cases that the runs must reach. */
interface CheckedText {
  readonly kind: string;
  readonly text: string;
  readonly isTrue: boolean;
}

const serverIn = ({ servers }: World, id: string) =>
  servers.find((one) => one.id === id) as RaftServer;

function checkSides(world: World): readonly CheckedText[] {
  const running = world.servers.filter(({ status }) => status === 'up').map(({ id }) => id);
  const reaches = (from: string, to: string) => !world.cuts.includes(`${from}>${to}`);
  return serverGroupsOfPartition(findNetworkSides(world), en).map(({ ids, description }) => {
    const isClosed = ids.every(
      (a) =>
        running.includes(a) &&
        running.every(
          (b) => reaches(a, b) === ids.includes(b) && reaches(b, a) === ids.includes(b),
        ),
    );
    // A server that was left out of a change does not know the voters, so one running server must vouch for them.
    const isCounted = world.servers.some(({ node }) => {
      const configuration = configurationIn(node);
      const [[count, size] = [0, 0], joint] = countPerVoterSet(configuration, ids);
      const counted = (size === world.servers.length ? sideWords.servers : sideWords.voters)(
        count,
        size,
      );
      const verdict = isQuorum(configuration, ids) ? sideWords.majority : sideWords.noMajority;
      const isAgreed = ids
        .filter((id) => configuration.voters.flat().includes(id))
        .every((id) => votersIn(serverIn(world, id)) === votersIn(serverIn(world, node.id)));
      return (
        joint === undefined &&
        isAgreed &&
        description === sideWords.inWords(ids, sideWords.connected(counted), verdict)
      );
    });
    const kind = `${description.includes('voter') ? 'voters' : 'servers'} ${description.endsWith(sideWords.majority)}`;
    return { kind, text: description, isTrue: isClosed && isCounted };
  });
}

const votersIn = ({ node }: RaftServer) =>
  configurationIn(node)
    .voters.map((set) => set.toSorted().join())
    .join('+');

const winOf = (id: string, highlight: Highlight | null) =>
  highlight?.events.findLast(({ fact }) => fact.kind === 'became-leader' && fact.node === id);

/** The servers whose vote a candidate or a new leader has received in its term, with its own. */
function votesReceived({ id, node }: RaftServer, highlight: Highlight | null): readonly string[] {
  if (node.candidacy !== null) return node.candidacy.granted;
  const win = winOf(id, highlight);
  if (win === undefined) return [];
  const { event } = win.after;
  // A server that needs only its own vote wins as its timer runs out.
  const earlier = serverIn(win.before, id).node.candidacy?.granted ?? [];
  const isByReply = event.facts.some(({ kind }) => kind.endsWith('vote-counted'));
  const replier = event.facts.flatMap((fact) => ('voter' in fact ? fact.voter : []));
  return isByReply ? [...new Set([...earlier, ...replier])] : [id];
}

/** True if a candidate becomes the leader of its term when the run goes on without any command. */
function winsLater(start: World, id: string, term: number): boolean {
  const quiet: World = { ...start, agenda: [], weather: null };
  for (let world = quiet, count = 0; count < 200; count++) {
    const { node } = serverIn(world, id);
    if (node.candidacy?.term !== term) return node.leadership !== null;
    world = advanceWorldOneEvent(world);
  }
  return false;
}

/** `votes` has every vote that the run has had so far, as a term and a candidate. */
function checkTallies(
  moment: Moment,
  highlight: Highlight | null,
  votes: ReadonlySet<string>,
): readonly CheckedText[] {
  const { world } = moment;
  const tallies = visibleTallies(world, highlight, moment);
  const missing = world.servers.filter(
    ({ id, node }) => node.candidacy !== null && !tallies.some((tally) => tally.node === id),
  );
  const checked = tallies.map((tally) => {
    const server = serverIn(world, tally.node);
    const { node } = server;
    // A bug can change the number of votes that a candidate needs.
    const rules = rulesOf(world, tally.node);
    const text = formatTallyLine(tally, rules, en);
    const isPreVote = node.candidacy !== null && node.candidacy.term > node.currentTerm;
    // A winner can change the voters in the same step.
    const win = node.leadership === null ? undefined : winOf(server.id, highlight);
    const candidate = win === undefined ? node : serverIn(win.before, server.id).node;
    const sets = countPerVoterSet(configurationIn(candidate), votesReceived(server, highlight));
    const bug = world.oddities.mistakes[server.id];
    const edits = { ...world.edits, ...(bug && BUG_EDITS[bug]) };
    const isBelief = ['count-vote', 'vote-reply', 'append-reply', 'pre-vote-answer'].some(
      (line) => line in edits,
    );
    const formatVotes = isBelief ? tallyWords.counted : tallyWords.votes;
    const counts = sets.map(([count, size], i) => {
      const counted = (isPreVote ? tallyWords.preVotes : formatVotes)(count, size);
      return sets.length === 1 ? counted : (i === 0 ? tallyWords.ofOld : tallyWords.ofNew)(counted);
    });
    // A vote for a rival has split the term, even if the voter's disk has been wiped since.
    const hasRival = world.servers.some(
      ({ id }) => id !== server.id && votes.has(`${node.currentTerm} ${id}`),
    );
    const trueTexts =
      node.leadership !== null
        ? [tallyWords.decided(counts, tallyWords.elected)]
        : [
            tallyWords.open(counts, tallyWords.needs(sets.map(([, size]) => rules.majority(size)))),
            ...(hasRival ? [tallyWords.decided(counts, tallyWords.split)] : []),
            ...(tally.result === 'lost' && !winsLater(world, server.id, node.currentTerm)
              ? [tallyWords.decided(counts, tallyWords.lost)]
              : []),
          ];
    const kind = isPreVote ? 'pre-vote' : sets.length > 1 ? 'joint' : tally.result;
    return { kind, text, isTrue: trueTexts.includes(text) };
  });
  return [...checked, ...missing.map(({ id }) => ({ kind: 'missing', text: id, isTrue: false }))];
}

const IS_TRUE_OF: Record<ServerEventName, (was: RaftServer, is: RaftServer) => boolean> = {
  ring: (was, is) =>
    was.node.leadership === null && (is.node.candidacy ?? is.node.leadership) !== null,
  crown: (was, is) => was.node.leadership !== null && is.node.leadership === null,
};

function checkEventDrawings(
  { servers }: World,
  highlight: Highlight | null,
): readonly CheckedText[] {
  return servers.flatMap(({ id }) => {
    const found = findServerEvent(highlight, id);
    if (found === null) return [];
    const { name, event } = found;
    const isTrue = IS_TRUE_OF[name](serverIn(event.before, id), serverIn(event.after, id));
    return { kind: name, text: `${id} ${name}`, isTrue };
  });
}

const createFindings = () => ({ kinds: new Set<string>(), untrue: new Map<string, string>() });
const findings = { sides: createFindings(), tallies: createFindings(), events: createFindings() };

// The duration depends on `RUNS`, so there is no time limit.
beforeAll(() => {
  for (const { name, worlds } of runsOfEveryKind(RUNS)) {
    let moment: Moment | undefined;
    let recent: RecentEvents = [];
    const votes = new Set<string>();
    for (const world of worlds) {
      const before = moment?.world;
      // The world stays the same if nothing will ever happen.
      if (world === before) continue;
      moment = moment ? momentFromNextWorld(moment, world) : firstMomentOfWorld(world);
      if (before) recent = withAnnotatedEvent(recent, before, moment);
      for (const { node } of world.servers) votes.add(`${node.currentTerm} ${node.votedFor}`);
      const highlight = highlightAt(recent, world, world.time);
      const record = ({ kinds, untrue }: typeof findings.sides, texts: readonly CheckedText[]) => {
        for (const { kind, text, isTrue } of texts) {
          kinds.add(kind);
          if (!isTrue && !untrue.has(name)) untrue.set(name, `event ${world.events}: ${text}`);
        }
      };
      record(findings.sides, checkSides(world));
      record(findings.tallies, checkTallies(moment, highlight, votes));
      record(findings.events, checkEventDrawings(world, highlight));
    }
  }
}, 0);

describe.each([
  {
    name: 'The note of a side',
    found: findings.sides,
    kinds: ['servers true', 'servers false', 'voters true', 'voters false'],
  },
  {
    name: 'A tally',
    found: findings.tallies,
    kinds: ['open', 'elected', 'split', 'lost', 'pre-vote', 'joint'],
  },
  {
    name: 'The drawing of what happened to a server',
    found: findings.events,
    kinds: ['ring', 'crown'],
  },
])('$name', ({ found, kinds }) => {
  it('is true in every run', () => {
    expect(Object.fromEntries(found.untrue)).toEqual({});
  });

  it('is checked in each of its cases', () => {
    expect([...found.kinds]).toEqual(expect.arrayContaining(kinds));
  });
});
