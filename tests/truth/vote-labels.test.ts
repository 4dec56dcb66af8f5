import { beforeAll, describe, expect, it } from 'vitest';
import {
  createFirstMoment,
  momentAfterCommand,
  nextMoment,
  type Moment,
} from '../../src/core/history/moment.js';
import { outcomesOfTerm } from '../../src/core/history/record/term-outcomes.js';
import { explainUnwonTerm } from '../../src/app/diagrams/log/vote-outcomes.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { startsNewCluster, type World } from '../../src/core/simulation/world.js';
import { enVotes as words } from '../../src/i18n/en/votes.js';
import { findCurrentSplit } from '../../src/teaching/explain/current-split.js';
import { playFor } from '../support/moments.js';
import { playMoves } from '../support/short-runs.js';
import { configurationIn, isQuorum } from './paper-rules.js';
import { receivedMessage } from './received-message.js';
import { runsOfEveryKind } from './runs.js';
import { scenesOf } from './scene.js';

const RUNS = Number(process.env['RUNS'] ?? 40);

/** The label of each term without a leader. */
function labelsAt({ votes, record, world }: Moment): ReadonlyMap<number, string> {
  const unwon = votes.slice(1).filter(({ leader }) => leader === null);
  return new Map(
    unwon.map((one) => [
      one.term,
      words[explainUnwonTerm(one, outcomesOfTerm({ record, votes }, one.term), world).label],
    ]),
  );
}

/** What the servers' states show about one server's candidacy in one term. */
interface Candidacy {
  readonly term: number;
  /** The running servers that it could send to, and hear from, at any time. */
  readonly sentTo: Set<string>;
  readonly heardFrom: Set<string>;
  mayHaveReached: boolean;
  mayHaveSent: boolean;
  hasAlwaysSent: boolean;
}

function recordCandidacies(candidacies: Map<string, Candidacy>, before: World, after: World): void {
  const { servers, cuts } = after;
  const message = receivedMessage(before, after);
  const running = servers.filter(({ status }) => status === 'up').map(({ id }) => id);
  const isOpen = (from: string, to: string) => !cuts.includes(`${from}>${to}`);
  for (const { id, node } of servers) {
    if (node.candidacy?.term !== node.currentTerm) continue;
    const key = `${id} ${node.currentTerm}`;
    const one = candidacies.get(key) ?? {
      term: node.currentTerm,
      sentTo: new Set(),
      heardFrom: new Set(),
      mayHaveReached: false,
      mayHaveSent: false,
      hasAlwaysSent: true,
    };
    candidacies.set(key, one);
    for (const other of running) {
      if (isOpen(id, other)) one.sentTo.add(other);
      if (isOpen(other, id)) one.heardFrom.add(other);
    }
    // The user can deliver a message across a cut link.
    if (
      message?.path === '/request_vote' &&
      message.from === id &&
      message.request.term === one.term
    )
      (message.leg === 'request' ? one.sentTo : one.heardFrom).add(message.to);
    const hasQuorum = (ids: readonly string[]) => isQuorum(configurationIn(node), ids);
    one.mayHaveReached ||= hasQuorum([...one.sentTo].filter((other) => one.heardFrom.has(other)));
    one.mayHaveSent ||= hasQuorum([...one.sentTo]);
    one.hasAlwaysSent &&=
      running.includes(id) && hasQuorum(running.filter((other) => isOpen(id, other)));
  }
  // A server that loses its disk forgets its term, so the term is taken from before the event.
  for (const { id, node } of before.servers) {
    const one = candidacies.get(`${id} ${node.currentTerm}`);
    if (one !== undefined && !running.includes(id)) one.hasAlwaysSent = false;
  }
}

const isHopeless = ({ candidacies }: { readonly candidacies: readonly Candidacy[] }) =>
  candidacies.length > 0 && !candidacies.some((one) => one.mayHaveReached);

describe('In random runs, the label of a term without a leader', { tags: 'slow' }, () => {
  const terms: { place: string; label: string; candidacies: readonly Candidacy[] }[] = [];

  // The duration depends on `RUNS`, so there is no time limit.
  beforeAll(() => {
    for (const { name, worlds } of runsOfEveryKind(RUNS)) {
      const candidacies = new Map<string, Candidacy>();
      for (const { before, after, moment } of scenesOf(worlds)) {
        // A bug can change what counts as a majority.
        if (Object.keys({ ...after.edits, ...after.oddities.mistakes }).length > 0) break;
        if (startsNewCluster(after)) candidacies.clear();
        recordCandidacies(candidacies, before, after);
        for (const [term, label] of labelsAt(moment as Moment)) {
          const inTerm = [...candidacies.values()]
            .filter((one) => one.term === term)
            .map((one) => ({ ...one }));
          terms.push({
            place: `${name}, event ${after.events}, term ${term}`,
            label,
            candidacies: inTerm,
          });
        }
      }
    }
  }, 0);

  const placesWhere = (isWrong: (term: (typeof terms)[number]) => boolean) =>
    terms
      .filter(isWrong)
      .slice(0, 5)
      .map(({ place }) => place);

  const namesMissingMajority = ({ label, candidacies }: (typeof terms)[number]): boolean =>
    label === words.unreachable ||
    (label === words.unanswered && candidacies.some((one) => one.mayHaveSent));

  it('names the missing majority whenever no candidate could ever reach one', () => {
    expect(placesWhere(isHopeless)).not.toEqual([]);
    expect(placesWhere((term) => isHopeless(term) && !namesMissingMajority(term))).toEqual([]);
  });

  it('does not blame a missing majority if a candidate’s requests always reached one', () => {
    expect(
      placesWhere(
        ({ label, candidacies }) =>
          label === words.unreachable && candidacies.some((one) => one.hasAlwaysSent),
      ),
    ).toEqual([]);
  });
});

const momentAfter = (nodes: number, commands: readonly SimulationCommand[]): Moment =>
  commands.reduce(
    (moment, command) => momentAfterCommand(moment, { at: 0, command }),
    createFirstMoment({ seed: 1, nodes }),
  );
const timeOut = (...ids: string[]) => ids.map((node) => ({ do: 'time-out', node }) as const);
const cutOff = (node: string) => ({ do: 'partition', groups: [[node]] }) as const;

describe('Equal situations get equal labels', () => {
  const FAULTS = [
    ['crashed', (node: string) => ({ do: 'kill', node }) as const],
    ['frozen', (node: string) => ({ do: 'freeze', node }) as const],
    ['cut off', cutOff],
  ] as const;

  it.each(FAULTS)(
    'in every term, when one server is %s and the other two are apart',
    (_, fault) => {
      let moment = momentAfter(3, [fault('S1'), { do: 'cut', from: 'S2', to: 'S3', both: true }]);
      while (moment.votes.length < 8) moment = nextMoment(moment);
      expect(new Set(labelsAt(moment).values())).toEqual(new Set([words.unreachable]));
    },
  );

  it.each(FAULTS)(
    'when two candidates share the votes of two servers and the third is %s',
    (_, fault) => {
      const orders = [
        [fault('S3'), ...timeOut('S1', 'S2')],
        [...timeOut('S1', 'S2'), fault('S3')],
      ];
      expect(
        orders.map((commands) => labelsAt(playFor(momentAfter(3, commands), 50)).get(1)),
      ).toEqual([words.split, words.split]);
    },
  );

  it('when a candidate without a majority joins a vote that two others have split', () => {
    const apart = { do: 'partition', groups: [['S2', 'S4']] } as const;
    const moment = playMoves(
      [apart, ...timeOut('S5', 'S1'), 15, ...timeOut('S2'), 4, ...timeOut('S5'), 60],
      { nodes: 5 },
    );
    expect(labelsAt(moment).get(1)).toBe(words.stalled);
  });

  it('when a server that is cut off has moved on to a later term', () => {
    const moment = momentAfter(5, [
      cutOff('S5'),
      ...timeOut('S5', 'S5', 'S5', 'S1', 'S2', 'S3', 'S4', 'S1', 'S2'),
    ]);
    expect([...labelsAt(moment).values()]).toEqual([words.split, words.open, words.unreachable]);
  });

  it('when a candidate crashes, and the others move on', () => {
    const commands = [...timeOut('S1'), { do: 'kill', node: 'S1' } as const];
    let moment = momentAfter(3, commands);
    while (moment.votes.last()?.leader === null) moment = nextMoment(moment);
    expect(labelsAt(moment).get(1)).toBe(words.over);
    const counted = moment.votes.at(1).ballots.filter(({ state }) => state === 'counted');
    expect(counted.map(({ voter }) => voter)).toEqual(['S1']);
  });

  it('when servers crash only after the vote was split', () => {
    let moment = momentAfter(3, timeOut('S1', 'S2', 'S3'));
    while (moment.world.exchanges.length > 0) moment = nextMoment(moment);
    for (const node of ['S1', 'S2'])
      moment = momentAfterCommand(moment, { at: moment.world.time, command: { do: 'kill', node } });
    expect(labelsAt(moment).get(1)).toBe(words.split);
  });

  it('in the headline, when the only candidates are cut off from a connected majority', () => {
    const moment = momentAfter(5, [
      { do: 'partition', groups: [['S1'], ['S2']] },
      ...timeOut('S1', 'S2'),
    ]);
    expect(labelsAt(moment).get(1)).toBe(words.unreachable);
    expect(findCurrentSplit(moment)).toBeNull();
  });
});
