import { describe, expect, it } from 'vitest';
import { EtcdTrace } from '../../support/etcd-trace.js';
import { judged, readAll } from '../../support/traces.js';

const findingsIn = ({ text }: EtcdTrace) => judged(text).findings.map(({ what }) => what.kind);

/** S1 leads term 1 of three servers with three entries, and S2 has the first two. */
const led = () => new EtcdTrace().led();

/** S1 leads term 2 of these voters, with the votes of others. */
const elected = (voters: readonly (readonly number[])[], by: readonly number[]) => {
  const trace = new EtcdTrace().voters(...voters);
  for (const node of [1, 2, 3, 4, 5]) trace.event('InitState', node);
  trace.event('BecomeCandidate', 1, { term: 2, vote: 1, role: 'Candidate' });
  for (const voter of by) {
    trace.message(1, { type: 'MsgVote', to: voter });
    trace.event('BecomeFollower', voter, { term: 2 });
    trace.message(voter, { type: 'MsgVoteResp', to: 1 }).event('Ready', voter, { vote: 1 });
  }
  return findingsIn(trace.event('BecomeLeader', 1, { role: 'Leader' }));
};

/** S1 commits the third entry once S2 has it, with these voters. */
const commits = (...voters: readonly (readonly number[])[]) =>
  led()
    .voters(...voters)
    .event('ApplyConfChange', 1)
    .message(1, { type: 'MsgApp', to: 2, index: 2, logTerm: 1, entries: 1 })
    .stored(2, { log: 3 }, 3)
    .event('Commit', 1, { commit: 3 });

/** The third entry has been sent to S2. */
const sent = () => led().message(1, { type: 'MsgApp', to: 2, index: 2, logTerm: 1, entries: 1 });

/** S2 restarts without that entry. */
const restarts = (trace: EtcdTrace) =>
  findingsIn(
    trace
      .event('InitState', 2, { term: 0, vote: 0, log: 2 })
      .event('BecomeFollower', 2, { term: 1, vote: 1 }),
  );

/** For each difference between etcd-raft and Figure 2: a correct trace, and one with an error in the same place. */
describe('the judge, on a trace of etcd-raft', () => {
  it('lets a follower confirm only up to its commitIndex, but not an entry that it lacks', () => {
    const asked = { type: 'MsgApp', to: 2, index: 1, logTerm: 1, entries: 2 };
    const committed = () =>
      led()
        .event('Commit', 1, { commit: 2 })
        .message(1, { type: 'MsgHeartbeat', to: 2, commit: 2 })
        .event('Commit', 2, { commit: 2 })
        .message(2, { type: 'MsgHeartbeatResp', to: 1 })
        .message(1, asked);
    expect(findingsIn(committed().stored(2, {}, 2))).toEqual([]);
    // Before its first commit, this is wrong: it confirms an entry that it lacks.
    expect(findingsIn(led().message(1, asked).stored(2, {}, 3))).toEqual(['entries-unstored']);
  });

  it('counts votes among the current voters, and in both groups of a joint configuration', () => {
    expect(elected([[1, 2, 3], []], [2])).toEqual([]);
    expect(elected([[1, 2, 3, 4, 5], []], [2])).toEqual(['elected-by-few']);
    expect(
      elected(
        [
          [1, 2, 3],
          [3, 4, 5],
        ],
        [2, 4, 5],
      ),
    ).toEqual([]);
    expect(
      elected(
        [
          [1, 2, 3],
          [3, 4, 5],
        ],
        [2, 4],
      ),
    ).toEqual(['elected-by-few']);
  });

  it('counts copies of an entry among the current voters', () => {
    expect(findingsIn(commits([1, 2, 3]))).toEqual([]);
    expect(findingsIn(commits([1, 2, 3, 4]))).toEqual(['committed-by-few']);
    expect(findingsIn(commits([1, 2, 3], [1, 3, 4]))).toEqual(['committed-by-few']);
  });

  it('lets a leader step down right after a proposal, but lets no follower accept one', () => {
    const trace = led().event('Replicate', 1).event('Ready', 1, { log: 4 });
    expect(findingsIn(trace.event('BecomeFollower', 1, { role: 'Follower' }))).toEqual([]);
    // A follower must not accept a proposal.
    trace.event('Replicate', 1).event('Ready', 1, { log: 5 });
    expect(findingsIn(trace)).toEqual(['command-taken']);
  });

  it('lets servers ignore a candidate and its term', () => {
    const trace = led().event('BecomeCandidate', 3, { term: 2, vote: 3, role: 'Candidate' });
    for (const to of [1, 2]) trace.message(3, { type: 'MsgVote', to });
    // So the leader still knows who has its entries.
    expect(findingsIn(trace.event('Commit', 1, { commit: 2 }))).toEqual([]);
    expect(findingsIn(trace.event('Commit', 1, { commit: 3 }))).toEqual(['committed-by-few']);
  });

  it('accepts a reply to an old leader that has the new term but no rejection flag', () => {
    const trace = led().event('BecomeCandidate', 3, { term: 2, vote: 3, role: 'Candidate' });
    trace.message(1, { type: 'MsgHeartbeat', to: 3 }).message(3, { type: 'MsgAppResp', to: 1 });
    trace.event('BecomeFollower', 1, { term: 2, vote: 0, role: 'Follower' });
    expect(findingsIn(trace)).toEqual([]);
  });

  it('lets a term rise through an untraced message, but lets no election skip a term', () => {
    expect(findingsIn(led().event('BecomeFollower', 3, { term: 7 }))).toEqual([]);
    // But starting an election must not skip a term.
    const skips = led().event('BecomeCandidate', 3, { term: 7, vote: 3, role: 'Candidate' });
    expect(findingsIn(skips)).toEqual(['term-unexplained']);
  });

  it('treats membership changes as entries, and allows several proposals in one write', () => {
    const trace = led().event('Replicate', 1).event('ChangeConf', 1).event('Replicate', 1);
    trace.event('Ready', 1, { log: 6 }).event('ChangeConf', 1).event('Ready', 1, { log: 7 });
    const last = readAll(trace.text).recordings[0]?.steps.findLast(({ node }) => node === 'S1');
    expect(last?.state.log?.slice(1).map(({ term }) => term)).toEqual([1, 1, 1, 1, 1, 1, 1]);
    expect(findingsIn(trace)).toEqual([]);
  });

  it('reports a lost entry after a restart only if the leader received its acknowledgement', () => {
    const answer = { type: 'MsgAppResp', to: 1, index: 3 };
    expect(restarts(sent().event('Ready', 2, { log: 3 }).message(2, answer, false))).toEqual([]);
    expect(restarts(sent().event('Ready', 2, { log: 3 }).message(2, answer))).toEqual([
      'log-forgotten',
    ]);
  });
});
