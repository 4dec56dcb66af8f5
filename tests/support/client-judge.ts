import type { RaftServer } from '../../src/core/server/raft-server.js';
import type { Fact } from '../../src/core/simulation/facts.js';
import type { World } from '../../src/core/simulation/world.js';
import type { RunJudge } from '../../src/core/simulation/script-recorder.js';

export type ClientFinding = 'state-machine-safety' | 'fresh-reads' | 'exactly-once';

/** A server that starts from nothing applies only this many entries with the edited rules, and reports only those. */
const REPORTED_ENTRIES = 8;

/**
 * Returns a judge for one run whose clients use only the key `x`. It reports different values at one index, stale reads
 * and requests that are executed twice. Unlike `ClientOracle`, it lets edited rules refuse or skip any request. It shares
 * no code with `src/core/safety`.
 */
export function createClientJudge(): RunJudge<ClientFinding> {
  /** The value after each index, computed from the commands. */
  const values: (string | null)[] = [null];
  /** The value of the first server that stopped at an index. */
  const storedValues = new Map<number, string | undefined>();
  const executed = new Set<string>();
  /** For each read, the highest index that a client had been told when it began. */
  const reads = new Map<number, number>();
  let seenIndex = 0;
  let hasLostTrack = false;

  function judgeServer(
    { node: { log, lastApplied }, machine }: RaftServer,
    facts: readonly Fact[],
  ): ClientFinding | null {
    for (let index = values.length; index <= lastApplied && log.has(index); index++) {
      const { command, session } = log.at(index);
      const request = session && `${session.client} ${session.sequence}`;
      const isRepeated = request !== undefined && executed.has(request);
      const isSkipped = facts.some(
        (fact) => fact.kind === 'duplicate-skipped' && fact.index === index,
      );
      if (isRepeated && !isSkipped) return 'exactly-once';
      if (request !== undefined && !isSkipped) executed.add(request);
      const [verb, , operand = ''] = isSkipped ? [] : command.split(/[ =]+/);
      const old = values.at(-1) ?? null;
      if (verb === 'ADD') values.push(`${Number(old) + Number(operand)}`);
      else values.push(verb === 'SET' ? operand : old);
    }
    if (!storedValues.has(lastApplied)) storedValues.set(lastApplied, machine.get('x'));
    return storedValues.get(lastApplied) === machine.get('x') ? null : 'state-machine-safety';
  }

  return (before: World, { servers, capabilities, event: { facts } }: World) => {
    hasLostTrack ||=
      capabilities.includes('sessions') &&
      servers.some(
        ({ node }, i) =>
          before.servers[i]?.node.lastApplied === 0 &&
          node.log.start === 0 &&
          node.lastApplied > REPORTED_ENTRIES,
      );
    if (hasLostTrack) return null;
    for (const [i, server] of servers.entries()) {
      const finding = server === before.servers[i] ? null : judgeServer(server, facts);
      if (finding !== null) return finding;
    }
    for (const fact of facts) {
      if (fact.kind === 'client-asked' && fact.command === 'GET x' && fact.read !== 'local')
        reads.set(fact.call, seenIndex);
      if (fact.kind !== 'client-answered' || !('index' in fact.answer)) continue;
      const from = reads.get(fact.call);
      if (from !== undefined && !values.includes(fact.answer.result, from)) return 'fresh-reads';
      seenIndex = Math.max(seenIndex, fact.answer.index);
    }
    return null;
  };
}
