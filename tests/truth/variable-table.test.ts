import { expect, it } from 'vitest';
import { findLeader, type World } from '../../src/core/simulation/world.js';
import { fieldChecksOf } from '../../src/teaching/explain/field-checks.js';
import { findReceivedExchange } from '../../src/teaching/explain/find-exchange-of-event.js';
import { emptyPeerKnowledge } from '../../src/teaching/explain/knowledge/knowledge-from-messages.js';
import { variableRowsOf } from '../../src/teaching/explain/variable-table.js';
import { applyUserCommand, firstLeaderMoment } from '../support/moments.js';
import { runCount } from '../support/sample-size.js';
import { SEED } from '../support/seed.js';
import { termIn } from './paper-rules.js';
import { receivedMessage, type ReceivedMessage } from './received-message.js';
import { handDrivenRuns, randomRuns } from './runs.js';

const RUNS = runCount(21, 30);

function* randomEvents(runs: number): Generator<{ before: World; after: World; place: string }> {
  for (const { name, worlds } of [
    ...randomRuns(SEED * 10_000, runs),
    ...handDrivenRuns(SEED * 10_000, runs),
  ]) {
    let before: World | undefined;
    for (const after of worlds) {
      if (before?.servers.length === after.servers.length && before !== after)
        yield { before, after, place: `${name}, event ${after.events}` };
      before = after;
    }
  }
}

/** Every variable that has a value, by its row and column. */
function stateOf({ servers }: World): Map<string, string | number> {
  const state = new Map<string, string | number>();
  for (const { id, node, status } of servers) {
    const { currentTerm, votedFor, log, commitIndex, lastApplied, leadership } = node;
    const own = {
      currentTerm,
      votedFor,
      'log.lastIndex': log.length,
      'log.lastTerm': termIn(log, log.length),
      snapshot: log.start || null,
      ...(status !== 'down' && { commitIndex, lastApplied }),
    };
    for (const [name, value] of Object.entries(own))
      if (value !== null) state.set(`${name} ${id}`, value);
    for (const name of ['nextIndex', 'matchIndex'] as const)
      for (const [peer, index] of Object.entries(leadership?.[name] ?? {}))
        state.set(`${id}.${name} ${peer}`, index);
  }
  return state;
}

it(
  'The table shows the state, and its changes are exactly the difference between the two states',
  { tags: 'slow', timeout: 0 },
  () => {
    for (const { before, after, place } of randomEvents(RUNS / 3)) {
      const [was, is] = [stateOf(before), stateOf(after)];
      const expected = [...new Set([...was.keys(), ...is.keys()])].map((key) =>
        was.get(key) === is.get(key)
          ? `${key}: ${is.get(key)}`
          : `${key}: ${was.get(key) ?? '–'} → ${is.get(key) ?? '–'}`,
      );
      const shown = variableRowsOf(before, after).flatMap(({ name, leader, cells }) =>
        cells
          .filter(({ old, value }) => old !== null || value !== '–')
          .map(
            ({ id, old, value }) =>
              `${leader ? `${leader}.` : ''}${name} ${id}: ${old === null ? '' : `${old} → `}${value}`,
          ),
      );
      expect(`${place}\n${shown.toSorted().join('\n')}`).toBe(
        `${place}\n${expected.toSorted().join('\n')}`,
      );
    }
  },
);

it('A crash clears exactly the variables that are not on disk', () => {
  const moment = firstLeaderMoment();
  const node = findLeader(moment.world)?.id ?? '';
  const rows = variableRowsOf(moment.world, applyUserCommand(moment, { do: 'kill', node }).world);
  expect(rows.map(({ cells }) => cells.every(({ old }) => old === null))).toEqual(
    rows.map(({ isPersistent }) => isPersistent),
  );
});

it('Unrecorded variables, and those of an unreachable server, are unknown', () => {
  const { world: known } = firstLeaderMoment();
  const world: World = {
    ...known,
    servers: known.servers.map((server, i) =>
      i === 0 ? { ...server, status: 'unreachable' } : server,
    ),
  };
  const [terms, votes] = variableRowsOf(world, world, new Set(['votedFor'])).map(({ cells }) =>
    cells.map(({ value }) => value).join(' '),
  );
  expect([terms, votes]).toEqual(['? 1 1', '? ? ?']);
});

/** Whether each field passes its comparison in the paper, from the receiver's earlier state alone. */
function paperChecks(message: ReceivedMessage, before: World): Record<string, boolean> {
  const receiver = before.servers.find(
    ({ id }) => id === (message.leg === 'reply' ? message.from : message.to),
  );
  if (receiver === undefined || message.path === '/request') return {};
  const { currentTerm, votedFor, commitIndex, leadership } = receiver.node;
  const isPreVote = message.path === '/pre_vote';
  if (message.leg === 'reply') {
    const { reply } = message;
    return {
      term: reply.term === currentTerm || (isPreVote && reply.term < currentTerm),
      'request.term': message.request.term === currentTerm,
      success: 'success' in reply && reply.success,
      voteGranted: 'voteGranted' in reply && reply.voteGranted,
    };
  }
  const { request } = message;
  // With this bug, a leader that steps down has lost its uncommitted entries before it compares logs.
  const isCut =
    before.oddities.mistakes[receiver.id] === 'log-cut-on-stepping-down' &&
    leadership !== null &&
    request.term > currentTerm &&
    !isPreVote;
  const { log } = receiver.node;
  const lastIndex = isCut ? commitIndex : log.length;
  const ownLastTerm = termIn(log, lastIndex) ?? 0;
  return {
    term: request.term >= currentTerm + Number(isPreVote),
    ...('candidateId' in request && {
      candidateId: request.term > currentTerm || [null, request.candidateId].includes(votedFor),
      lastLogTerm: request.lastLogTerm >= ownLastTerm,
      ...(request.lastLogTerm === ownLastTerm && {
        lastLogIndex: request.lastLogIndex >= lastIndex,
      }),
    }),
    ...('prevLogIndex' in request && {
      prevLogIndex: request.prevLogIndex <= lastIndex,
      prevLogTerm: termIn(log, request.prevLogIndex) === request.prevLogTerm,
    }),
    ...('lastIncludedIndex' in request && {
      lastIncludedIndex: request.lastIncludedIndex > commitIndex,
    }),
  };
}

it(
  'Each tick and cross agrees with the paper’s comparison of that field',
  { tags: 'slow', timeout: 0 },
  () => {
    const seen = new Set<string>();
    const wrong: string[] = [];
    for (const { before, after, place } of randomEvents(RUNS)) {
      const exchange = findReceivedExchange(before, after);
      if (exchange === null) continue;
      const message = receivedMessage(before, after);
      const expected = message === null ? {} : paperChecks(message, before);
      for (const [field, holds] of Object.entries(fieldChecksOf(exchange, before, after))) {
        seen.add(`${field} ${holds}`);
        if (holds !== expected[field]) wrong.push(`${place}: ${exchange.path} ${field} ${holds}`);
      }
    }
    expect(wrong).toEqual([]);
    expect(seen).toContain('request.term false');
    for (const field of [
      'term',
      'candidateId',
      'lastLogTerm',
      'prevLogIndex',
      'success',
      'voteGranted',
    ])
      expect([...seen]).toEqual(expect.arrayContaining([`${field} true`, `${field} false`]));
  },
);

it('One server’s view has the values that it has learned about a peer, as the logs do', () => {
  const { world } = firstLeaderMoment();
  const reaches = { index: 0, exactly: true };
  const learned = { ...emptyPeerKnowledge('S2'), term: 7, votedFor: 'S1', commitIndex: 0, reaches };
  const rows = variableRowsOf(world, world, new Set(), {
    node: 'S1',
    others: [learned, emptyPeerKnowledge('S3')],
  });
  const column = (i: number): string =>
    rows
      .slice(0, 6)
      .map(({ cells }) => cells[i]!.value)
      .join(' ');
  expect([column(1), column(2)]).toEqual(['7 S1 0 0 0 ?', '? ? ? ? ? ?']);
});
