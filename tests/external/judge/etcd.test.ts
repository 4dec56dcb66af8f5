import { describe, expect, it } from 'vitest';
import { EtcdTraceBuilder } from '../../support/etcd-trace-builder.js';
import { judgeTexts, parseTraceTexts } from '../../support/traces.js';

const findingsIn = ({ text }: EtcdTraceBuilder) =>
  judgeTexts(text).findings.map(({ divergence }) => divergence.kind);

/** S1 leads term 1 of three servers with three entries, and S2 has the first two. */
const withLeader = () => new EtcdTraceBuilder().electS1();

/** S1 leads term 2 of these voters, with the votes of others. */
const electionFindings = (
  voters: readonly (readonly number[])[],
  grantingVoters: readonly number[],
) => {
  const trace = new EtcdTraceBuilder().voters(...voters);
  for (const node of [1, 2, 3, 4, 5]) trace.event('InitState', node);
  trace.event('BecomeCandidate', 1, { term: 2, vote: 1, role: 'Candidate' });
  for (const voter of grantingVoters) {
    trace.message(1, { type: 'MsgVote', to: voter });
    trace.event('BecomeFollower', voter, { term: 2 });
    trace.message(voter, { type: 'MsgVoteResp', to: 1 }).event('Ready', voter, { vote: 1 });
  }
  return findingsIn(trace.event('BecomeLeader', 1, { role: 'Leader' }));
};

/** S1 commits the third entry once S2 has it, with these voters. */
const commitWithVoters = (...voters: readonly (readonly number[])[]) =>
  withLeader()
    .voters(...voters)
    .event('ApplyConfChange', 1)
    .message(1, { type: 'MsgApp', to: 2, index: 2, logTerm: 1, entries: 1 })
    .storeAndAcknowledge(2, { log: 3 }, 3)
    .event('Commit', 1, { commit: 3 });

/** The third entry has been sent to S2. */
const withEntrySent = () =>
  withLeader().message(1, { type: 'MsgApp', to: 2, index: 2, logTerm: 1, entries: 1 });

/** S2 restarts without that entry. */
const findingsAfterRestart = (trace: EtcdTraceBuilder) =>
  findingsIn(
    trace
      .event('InitState', 2, { term: 0, vote: 0, log: 2 })
      .event('BecomeFollower', 2, { term: 1, vote: 1 }),
  );

/** For each difference between etcd-raft and Figure 2: a correct trace, and one with an error in the same place. */
describe('the judge, on a trace of etcd-raft', () => {
  it('lets a follower confirm only up to its commitIndex, but not an entry that it lacks', () => {
    const request = { type: 'MsgApp', to: 2, index: 1, logTerm: 1, entries: 2 };
    const committed = () =>
      withLeader()
        .event('Commit', 1, { commit: 2 })
        .message(1, { type: 'MsgHeartbeat', to: 2, commit: 2 })
        .event('Commit', 2, { commit: 2 })
        .message(2, { type: 'MsgHeartbeatResp', to: 1 })
        .message(1, request);
    expect(findingsIn(committed().storeAndAcknowledge(2, {}, 2))).toEqual([]);
    // Before its first commit, this is wrong: it confirms an entry that it lacks.
    expect(findingsIn(withLeader().message(1, request).storeAndAcknowledge(2, {}, 3))).toEqual([
      'entries-unstored',
    ]);
  });

  it('counts votes among the current voters, and in both groups of a joint configuration', () => {
    expect(electionFindings([[1, 2, 3], []], [2])).toEqual([]);
    expect(electionFindings([[1, 2, 3, 4, 5], []], [2])).toEqual(['elected-by-few']);
    expect(
      electionFindings(
        [
          [1, 2, 3],
          [3, 4, 5],
        ],
        [2, 4, 5],
      ),
    ).toEqual([]);
    expect(
      electionFindings(
        [
          [1, 2, 3],
          [3, 4, 5],
        ],
        [2, 4],
      ),
    ).toEqual(['elected-by-few']);
  });

  it('counts copies of an entry among the current voters', () => {
    expect(findingsIn(commitWithVoters([1, 2, 3]))).toEqual([]);
    expect(findingsIn(commitWithVoters([1, 2, 3, 4]))).toEqual(['committed-by-few']);
    expect(findingsIn(commitWithVoters([1, 2, 3], [1, 3, 4]))).toEqual(['committed-by-few']);
  });

  it('lets a leader step down right after a proposal, but lets no follower accept one', () => {
    const trace = withLeader().event('Replicate', 1).event('Ready', 1, { log: 4 });
    expect(findingsIn(trace.event('BecomeFollower', 1, { role: 'Follower' }))).toEqual([]);
    // A follower must not accept a proposal.
    trace.event('Replicate', 1).event('Ready', 1, { log: 5 });
    expect(findingsIn(trace)).toEqual(['command-taken']);
  });

  it('lets servers ignore a candidate and its term', () => {
    const trace = withLeader().event('BecomeCandidate', 3, { term: 2, vote: 3, role: 'Candidate' });
    for (const to of [1, 2]) trace.message(3, { type: 'MsgVote', to });
    // So the leader still knows who has its entries.
    expect(findingsIn(trace.event('Commit', 1, { commit: 2 }))).toEqual([]);
    expect(findingsIn(trace.event('Commit', 1, { commit: 3 }))).toEqual(['committed-by-few']);
  });

  it('accepts a reply to an old leader that has the new term but no rejection flag', () => {
    const trace = withLeader().event('BecomeCandidate', 3, { term: 2, vote: 3, role: 'Candidate' });
    trace.message(1, { type: 'MsgHeartbeat', to: 3 }).message(3, { type: 'MsgAppResp', to: 1 });
    trace.event('BecomeFollower', 1, { term: 2, vote: 0, role: 'Follower' });
    expect(findingsIn(trace)).toEqual([]);
  });

  it('lets a term rise through an untraced message, but lets no election skip a term', () => {
    expect(findingsIn(withLeader().event('BecomeFollower', 3, { term: 7 }))).toEqual([]);
    // But starting an election must not skip a term.
    const skips = withLeader().event('BecomeCandidate', 3, { term: 7, vote: 3, role: 'Candidate' });
    expect(findingsIn(skips)).toEqual(['term-unexplained']);
  });

  it('treats membership changes as entries, and allows several proposals in one write', () => {
    const trace = withLeader().event('Replicate', 1).event('ChangeConf', 1).event('Replicate', 1);
    trace.event('Ready', 1, { log: 6 }).event('ChangeConf', 1).event('Ready', 1, { log: 7 });
    const last = parseTraceTexts(trace.text).recordings[0]?.steps.findLast(
      ({ node }) => node === 'S1',
    );
    expect(last?.state.log?.slice(1).map(({ term }) => term)).toEqual([1, 1, 1, 1, 1, 1, 1]);
    expect(findingsIn(trace)).toEqual([]);
  });

  it('reports a lost entry after a restart only if the leader received its acknowledgement', () => {
    const reply = { type: 'MsgAppResp', to: 1, index: 3 };
    expect(
      findingsAfterRestart(withEntrySent().event('Ready', 2, { log: 3 }).message(2, reply, false)),
    ).toEqual([]);
    expect(
      findingsAfterRestart(withEntrySent().event('Ready', 2, { log: 3 }).message(2, reply)),
    ).toEqual(['log-forgotten']);
  });
});
