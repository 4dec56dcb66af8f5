import { describe, expect, it } from 'vitest';
import type { Moment } from '../../src/core/history/moment.js';
import { reportEpisode } from '../../src/teaching/episodes/episode.js';
import { chooseReason } from '../../src/teaching/headline/choose-reason.js';
import { choosePlayingSubject } from '../../src/teaching/headline/playing-subject.js';
import { chooseEventSubject } from '../../src/teaching/headline/step-subject.js';
import {
  crash,
  cutOneWay,
  lose,
  momentsOfMoves,
  setClock,
  slowLink,
  timeOut,
  USUAL_TIMEOUTS,
  type Move,
} from '../support/short-runs.js';

/*
 * Plays runs with two faults, of which often only one matters. If a reason blames a fault for an election, the run is played
 * again without that fault. The election must then not come at the same time, unless that fault alone brings it about too.
 */

/** Each fault has the end of the names of the reasons that blame it. S1 leads when it happens. */
const FAULTS: Readonly<Record<string, readonly Move[]>> = {
  crash: [crash('S1')],
  freeze: [{ do: 'freeze', node: 'S1' }],
  'forced-timeout': [timeOut('S3')],
  'cut-link': [cutOneWay('S1', 'S2')],
  'slow-heartbeat': [slowLink('S1', 'S3', 500), slowLink('S3', 'S1', 500)],
  'lost-heartbeat': [lose(0.05)],
  'fast-clock': [setClock('S2', 3)],
  'slow-clock': [setClock('S1', 0.25)],
  'rare-heartbeats': [{ do: 'configure', settings: { heartbeatInterval: 400 } }],
};

const PAIRS = Object.keys(FAULTS).flatMap((one, i, all) =>
  all.slice(i + 1).map((other) => [one, other]),
);

const play = (faults: readonly string[], seed: number, nodes: number): readonly Moment[] => [
  ...momentsOfMoves([timeOut('S1'), 50, ...faults.flatMap((name) => FAULTS[name]!), 700], {
    ...USUAL_TIMEOUTS,
    seed,
    nodes,
  }),
];

/** Lists the timeouts and wins of a moment, in a form that can be found in another run. */
const electionsOf = ({ world }: Moment) =>
  world.event.facts.flatMap((fact) =>
    fact.kind === 'election-started' || fact.kind === 'became-leader'
      ? {
          node: fact.node,
          isWin: fact.kind === 'became-leader',
          text: `${fact.kind} ${fact.node} at ${world.time}`,
        }
      : [],
  );

/** Lists the faults that a step and playback blame at a moment, each with the server whose election it explains. */
const blamedAt = (moment: Moment) =>
  [chooseEventSubject(moment), choosePlayingSubject(reportEpisode(moment), false)].flatMap(
    (subject) => {
      const reason = chooseReason(subject, moment);
      const fault = reason?.kind.replace(/^(after|again-by|deposed-by)-/, '') ?? '';
      return reason !== null && fault in FAULTS && 'node' in reason.values
        ? { fault, node: reason.values.node }
        : [];
    },
  );

/** Returns the false accusations of a run, and the faults that were rightly blamed. It ends with the first takeover. */
function judge(faults: readonly string[], seed: number, nodes: number) {
  const wrong: string[] = [];
  const right: string[] = [];
  const latest = new Map<unknown, string>();
  for (const moment of play(faults, seed, nodes)) {
    const [election] = moment.world.time < 50 ? [] : electionsOf(moment);
    if (election === undefined) continue;
    latest.set(election.node, election.text);
    for (const { fault, node } of blamedAt(moment)) {
      const recurs = (others: readonly string[]) =>
        play(others, seed, nodes)
          .flatMap(electionsOf)
          .some(({ text }) => text === latest.get(node));
      if (
        faults.includes(fault) &&
        (!recurs(faults.filter((one) => one !== fault)) || recurs([fault]))
      )
        right.push(fault);
      else wrong.push(`${faults.join(' + ')}, seed ${seed}: ${fault} for ${latest.get(node)}`);
    }
    if (election.isWin) break;
  }
  return { wrong, right };
}

describe('The cause that a headline gives for an election', () => {
  it('is the slow link, and not a loss that changes nothing', () => {
    const { wrong, right } = judge(['slow-heartbeat', 'lost-heartbeat'], 1, 3);
    expect(wrong).toEqual([]);
    expect(right).toContain('slow-heartbeat');
  });

  it('makes the difference, for every pair of faults', { tags: 'slow' }, () => {
    const results = PAIRS.flatMap((faults) =>
      [1, 2, 3, 4, 5, 6, 7, 8].map((seed) => judge(faults, seed, seed % 2 === 0 ? 5 : 3)),
    );
    expect(results.flatMap(({ wrong }) => wrong)).toEqual([]);
    expect(new Set(results.flatMap(({ right }) => right))).toEqual(new Set(Object.keys(FAULTS)));
  });
});
