import { describe, expect, it } from 'vitest';
import type { LineEdits } from '../../../src/core/edits/editable-lines.js';
import { commitAdds, ledByS1 } from '../../support/led-cluster.js';
import type { TestRun } from '../../support/test-run.js';

const RETRY = { do: 'request', to: 'S1', command: 'ADD x 1', client: 'C1', sequence: 1 } as const;

/** Commits a request, its retry and ten other additions. */
function withRetry(edits: LineEdits, uneditedReplay = false): TestRun {
  const run = ledByS1({ capabilities: ['sessions', 'snapshots'], edits, uneditedReplay });
  run.do(RETRY);
  run.do(RETRY);
  return commitAdds(run.pass(100), 10).pass(200);
}

function restart(run: TestRun): TestRun {
  run.do({ do: 'kill', node: 'S2' });
  run.do({ do: 'restart', node: 'S2' });
  return run.pass(140);
}

describe.each<[LineEdits, number]>([
  [{}, 1],
  [{ duplicate: 'false' }, 2],
  [{ 'records-session': 'false' }, 2],
])('a server with the edits %j', (edits, executions) => {
  it('has the same values after it replays a long log', () => {
    const run = restart(withRetry(edits));
    expect(run.server('S2').machine.get('x')).toBe(`${10 + executions}`);
  });

  it('saves the values that it had at an earlier index', () => {
    const run = withRetry(edits);
    run.do({ do: 'compact', node: 'S2', index: 2 });
    expect(run.node('S2').log.snapshot?.data).toMatchObject({ machine: { x: `${executions}` } });
  });
});

it('crashes on the empty entry at the start of a long log if the edit does not skip it', () => {
  const run = commitAdds(ledByS1({ capabilities: ['no-op'] }), 10).pass(200);
  run.do({ do: 'mistake', mistake: 'no-op-not-understood', node: 'S2' });
  expect(restart(run).factsOfKind('panicked')).toMatchObject([
    { node: 'S2', message: 'empty command', cause: { during: 'apply-no-op', index: 1 } },
  ]);
});

it('reports the same facts if the line for the empty entry is edited and the log has none', () => {
  const [edited, original] = [{ 'skips-no-op': 'false' }, {}].map(
    (edits) => restart(withRetry(edits)).facts,
  );
  expect(edited).toEqual(original);
});

it.each([
  ['S1', 1],
  ['S2', 2],
])(
  'applies and replays a retry by the role of %s if only leaders skip retries',
  (node, executions) => {
    const run = withRetry({ duplicate: 'isLeader' });
    expect(run.server(node).machine.get('x')).toBe(`${10 + executions}`);
    run.do({ do: 'compact', node, index: 2 });
    expect(run.node(node).log.snapshot?.data).toMatchObject({ machine: { x: `${executions}` } });
  },
);

it('ignores edits when it replays its log in a run from before file version 8', () => {
  const run = withRetry({ duplicate: 'false' }, true);
  run.do({ do: 'compact', node: 'S1', index: 2 });
  expect(run.node('S1').log.snapshot?.data).toMatchObject({ machine: { x: '1' } });
  expect(restart(run).server('S2').machine.get('x')).toBe('11');
});

it('saves its present values without a replay', () => {
  const run = withRetry({ duplicate: 'false' }, true);
  run.do({ do: 'compact', node: 'S1' });
  expect(run.node('S1').log.snapshot?.data).toMatchObject({ machine: { x: '12' } });
});
