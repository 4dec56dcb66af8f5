import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { RaftariumRun } from '../../src/api/element/element.js';
import { judge } from '../../src/api/judge.js';
import { createNode } from '../../src/api/raft.js';
import { createWorld } from '../../src/api/simulation.js';
import { formatOwnTrace, simulateWorlds } from '../support/traces.js';
import { FieldNames } from './field-names.js';

/** Reads the source, because types do not exist at run time. */
function exportedNames(file: string): readonly string[] {
  const source = readFileSync(file, 'utf8');
  const matches = (pattern: RegExp) => [...source.matchAll(pattern)].map(([, text = '']) => text);
  return [
    ...matches(/^export (?:interface|type|function|class|const) (\w+)/gm),
    ...matches(/^export (?:type )?\{([^}]*)\}/gm).flatMap(
      (list) => list.match(/\w+(?=\s*(?:,|$))/g) ?? [],
    ),
    ...matches(/^export (?:type )?\* from '(.*)\.js'/gm).flatMap((path) =>
      exportedNames(join(dirname(file), `${path}.ts`)),
    ),
  ].toSorted();
}

describe('The npm package', () => {
  it.each([
    [
      'raft',
      'AppendEntries AppendEntriesReply Entry Input Node NodeOptions NodeState Reply Request RequestVote RequestVoteReply Send Step Time createNode',
    ],
    [
      'simulation',
      'Command Entry Message NodeState Range ServerState Settings World WorldOptions createWorld',
    ],
    ['judge', 'Report TraceFile WrongStep judge'],
    ['element/element', 'RaftariumRun RunState'],
  ])('exports the released names from %s', (module, names) => {
    expect([...new Set(exportedNames(`src/api/${module}.ts`))].join(' ')).toBe(names);
  });

  it('returns nodes and steps with the released fields', async () => {
    const time = { now: 0, electionTimeout: 200 };
    const later = { ...time, now: 200 };
    const fields = new FieldNames();
    let leader = createNode({ id: 'S1', peers: ['S2'] }, time);
    let follower = createNode({ id: 'S2', peers: ['S1'] }, time);
    for (const input of [{ kind: 'timeout' }, { kind: 'command', command: 'SET x = 1' }] as const) {
      const first = leader.step(input, later);
      leader = first.node;
      fields.add('step', first);
      const sends = [...first.sends];
      for (const send of sends) {
        const received = follower.step({ kind: 'request', ...send }, later);
        const replied = leader.step({ kind: 'reply', send, body: received.reply! }, later);
        [leader, follower] = [replied.node, received.node];
        sends.push(...replied.sends);
        fields.add('step', received).add('step', replied);
      }
    }
    await expect(String(fields)).toMatchFileSnapshot('snapshots/package-raft.txt');
  });

  it('returns worlds with the released fields', async () => {
    const capabilities = ['pre-vote', 'transfer', 'snapshots', 'sessions'];
    const write = { do: 'request', to: 'S1', command: 'SET x = 1', client: 'C1', sequence: 1 };
    const fields = new FieldNames();
    let world = createWorld({ seed: 1, capabilities });
    for (const command of [
      { do: 'time-out', node: 'S1' },
      { do: 'kill', node: 'S3' },
      write,
      { do: 'compact', node: 'S1' },
      { do: 'restart', node: 'S3' },
      { do: 'transfer', to: 'S2' },
    ]) {
      world = world.dispatch(command);
      for (const end = world.time + 200; world.time < end; world = world.step()) {
        fields.add('world', world);
      }
    }
    await expect(String(fields)).toMatchFileSnapshot('snapshots/package-simulation.txt');
  });

  it('returns the judge’s report with the released fields', () => {
    const command = { do: 'mistake', mistake: 'candidate-keeps-term', node: null } as const;
    const report = judge(
      formatOwnTrace(simulateWorlds({ seed: 1, agenda: [{ at: 0, command }] }, 500)),
    );
    expect(String(new FieldNames().add('report', report))).toBe(
      'report.wrong[]: file line node rule sentence weight\nreport: checked steps unread wrong\n',
    );
  });

  it('accepts the judge as a callback of map, which the type check also verifies', () => {
    const text = formatOwnTrace(simulateWorlds({ seed: 1 }, 500));
    expect([text, text].map(judge)).toEqual([judge(text), judge(text)]);
  });

  it('gives the element its released attributes and methods', () => {
    expect(RaftariumRun.observedAttributes.join(' ')).toBe(
      'src scenario lesson run title lang theme speed play present parts',
    );
    expect(Object.getOwnPropertyNames(RaftariumRun.prototype)).toEqual(
      expect.arrayContaining(['play', 'pause', 'seek', 'advance', 'dispatch']),
    );
  });
});
