import { describe, expect, it } from 'vitest';
import {
  electFigure7Leader,
  FIGURE_7_IDS,
  FIGURE_7_LEADER,
  FIGURE_7_FOLLOWERS,
} from '../../support/figure-7.js';
import { termsOf } from '../../support/nodes.js';

describe('Figure 7: a new leader and six followers (§5.3)', () => {
  const cluster = electFigure7Leader();

  it('elects the leader of term 8 against the votes of c and d, whose logs are newer (§5.4.1)', () => {
    expect(cluster.node('S1')).toMatchObject({ currentTerm: 8, leaderId: 'S1' });
    const refusing = cluster.facts.flatMap((fact) =>
      fact.kind === 'vote-refused' ? [[fact.node, fact.reason]] : [],
    );
    expect(refusing).toEqual([
      [FIGURE_7_FOLLOWERS.c.id, 'log-behind'],
      [FIGURE_7_FOLLOWERS.d.id, 'log-behind'],
    ]);
  });

  it.each(Object.entries(FIGURE_7_FOLLOWERS))(
    '%s rejects one request for each entry that is missing or conflicts',
    (_, { id, refuses }) => {
      const refusals = cluster.facts.filter(
        (fact) => fact.kind === 'append-refused' && fact.node === id,
      );
      expect(refusals).toHaveLength(refuses);
    },
  );

  it('repairs the logs of a, b, e and f without any new entry', () => {
    for (const { id } of [
      FIGURE_7_FOLLOWERS.a,
      FIGURE_7_FOLLOWERS.b,
      FIGURE_7_FOLLOWERS.e,
      FIGURE_7_FOLLOWERS.f,
    ]) {
      expect(termsOf(cluster.node(id).log)).toEqual(termsOf(FIGURE_7_LEADER.log));
    }
  });

  it('keeps the extra entries of c and d until a new entry conflicts', () => {
    expect(cluster.node(FIGURE_7_FOLLOWERS.c.id).log.length).toBe(11);
    expect(cluster.node(FIGURE_7_FOLLOWERS.d.id).log.length).toBe(12);
  });

  it('commits nothing while no entry is from term 8 (§5.4.2)', () => {
    expect(FIGURE_7_IDS.map((id) => cluster.node(id).commitIndex)).toEqual([0, 0, 0, 0, 0, 0, 0]);
  });

  it('makes all seven logs equal and committed with the first entry from term 8', () => {
    const later = electFigure7Leader();
    later.command('S1');
    later.deliverAllAmong(...FIGURE_7_IDS);
    later.heartbeat('S1');
    later.deliverAllAmong(...FIGURE_7_IDS);
    for (const id of FIGURE_7_IDS) {
      expect(termsOf(later.node(id).log)).toEqual([...termsOf(FIGURE_7_LEADER.log), 8]);
      expect(later.node(id)).toMatchObject({ commitIndex: 11, lastApplied: 11 });
    }
    expect(later.brokenProperties).toEqual([]);
  });
});
