import { expect, it } from 'vitest';
import { openTraceFiles } from '../../../../src/app/store/runs/open-traces.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import { EtcdTraceBuilder } from '../../../support/etcd-trace-builder.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

const problemsOpening = (text: string) =>
  openTraceFiles(createRaftarium({ seed: 1 }, returningVisitorPreferences), [{ name: 'a', text }]);

it('Opening a trace with too many servers to draw still reports its wrong steps', async () => {
  const trace = new EtcdTraceBuilder();
  for (let node = 1; node <= 10; node++) trace.event('InitState', node);
  const tooMany = { kind: 'too-many-servers', count: 10, most: 9, isUndecided: false };
  trace.event('BecomeCandidate', 1, { term: 2, vote: 1, role: 'Candidate' });
  trace.message(1, { type: 'MsgVote', to: 2 }).event('BecomeFollower', 2, { term: 2 });
  trace.message(2, { type: 'MsgVoteResp', to: 1, reject: true });
  expect(await problemsOpening(trace.text)).toEqual([{ ...tooMany, wrong: 0, line: null }]);
  const damaged = trace.text.replace('}\n', '\n');
  expect(await problemsOpening(damaged)).toMatchObject([{ line: null, isUndecided: true }]);
  trace.event('BecomeLeader', 1, { role: 'Leader' });
  expect(await problemsOpening(trace.text)).toEqual([{ ...tooMany, wrong: 1, line: 16 }]);
});
