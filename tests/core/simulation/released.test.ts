// @module-tag slow
import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { advanceWorldOneEvent } from '../../../src/core/simulation/advance-world.js';
import {
  CURRENT_LEADER_ALIAS,
  type SimulationCommand,
  type TimedCommand,
} from '../../../src/core/simulation/command.js';
import type { BugName } from '../../../src/core/edits/bugs.js';
import type { Exchange } from '../../../src/core/simulation/exchange.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { createWorld, type Origin } from '../../../src/core/simulation/world.js';

/*
 * Saved runs hold only a seed and what people did: the engine has to play everything else as it did when they were
 * saved. The first hash of a run covers its messages, and must never change: new behaviour belongs to a new preset.
 * The second covers the facts, which only describe what happened. It may change with their wording or their fields,
 * as long as the first does not.
 */

/** Random faults, with a request at this interval in ms. */
const faultyAgenda = (strength: number, every: number): readonly TimedCommand[] => [
  { at: 0, command: { do: 'weather', strength } },
  { at: 300, command: { do: 'stream', to: CURRENT_LEADER_ALIAS, every } },
  { at: 4000, command: { do: 'weather', strength: 0 } },
];

/** One command every 90 ms, so that each kind has been given at least once. */
const everyKind: readonly SimulationCommand[] = [
  { do: 'meet' },
  { do: 'request', to: 'S2', command: 'SET x = 1' },
  { do: 'spread' },
  { do: 'time-out', node: 'S1', keepsClock: true },
  { do: 'request', to: CURRENT_LEADER_ALIAS, command: 'SET x = 2' },
  { do: 'kill', node: 'S1', loses: 1 },
  { do: 'time-out', node: 'S2', keepsClock: true },
  { do: 'restart', node: 'S1' },
  { do: 'clock', node: 'S3', rate: 2.5 },
  { do: 'stream', to: 'S3', every: 70 },
  { do: 'beat', node: 'S2', keepsClock: true },
  { do: 'drop', exchange: 53 },
  { do: 'beat', node: 'S3', keepsClock: true },
  { do: 'duplicate', exchange: 76 },
  { do: 'freeze', node: 'S4' },
  { do: 'cut', from: 'S1', to: 'S2' },
  { do: 'link', from: 'S3', to: 'S5', latency: [80, 90], loss: 0.5 },
  { do: 'delay', exchange: 131, by: 120 },
  { do: 'thaw', node: 'S4' },
  { do: 'heal', from: 'S1', to: 'S2', both: true },
  { do: 'partition', groups: [['S1', 'S2'], ['S3']] },
  { do: 'wipe', node: 'S5' },
  { do: 'heal-all' },
  { do: 'restart', node: 'S5' },
  { do: 'configure', settings: { heartbeatInterval: 40, latency: [5, 60], loss: 0.1 } },
  { do: 'deliver', exchange: 242 },
  { do: 'mistake', mistake: 'votes-for-anyone', node: 'S1' },
  { do: 'kill', node: 'S3' },
  { do: 'mistake', mistake: null, node: null },
  { do: 'cluster', nodes: 4, preset: 'memory-only' },
  { do: 'stream', to: CURRENT_LEADER_ALIAS, every: null },
];

/** These bugs are switched on in all nodes, one after the other. */
const everyBug: readonly BugName[] = [
  'one-timer',
  'log-from-zero',
  'reply-term-ignored',
  'reply-success-ignored',
  'no-bounds-check',
  'votes-for-anyone',
  'vote-forgotten',
  'term-forgotten',
  'half-is-majority',
  'no-up-to-date-check',
  'longer-log-wins',
  'later-term-wins',
  'late-votes-counted',
  'votes-counted-twice',
  'vote-freed-on-yielding',
  'candidate-keeps-term',
  'timeouts-not-random',
  'heartbeats-do-not-count',
  'old-terms-restart-timer',
  'refusals-restart-timer',
  'log-forgotten',
  'log-cut-on-stepping-down',
  'heartbeats-unchecked',
  'always-truncates',
  'tail-kept',
  'appends-blindly',
  'commits-old-terms',
  'commits-own-tail',
  'commits-blindly',
  'late-acks-counted',
  'match-is-last-index',
  'match-not-reset',
];

const runs: Readonly<Record<string, Origin>> = {
  'three nodes at rest': { seed: 11 },
  'three nodes in a storm': { seed: 12, agenda: faultyAgenda(0.5, 35) },
  'five nodes in a storm': { seed: 13, nodes: 5, agenda: faultyAgenda(0.3, 60) },
  'seven nodes in a storm, with losses': {
    seed: 14,
    nodes: 7,
    settings: { loss: 0.1, latency: [5, 70] },
    agenda: faultyAgenda(0.7, 90),
  },
  'three nodes without disks in a storm': {
    seed: 15,
    preset: 'memory-only',
    agenda: faultyAgenda(0.6, 40),
  },
  'five nodes without disks in a storm': {
    seed: 16,
    nodes: 5,
    preset: 'memory-only',
    agenda: faultyAgenda(0.4, 50),
  },
  'seven nodes without disks in a storm': {
    seed: 17,
    nodes: 7,
    preset: 'memory-only',
    agenda: faultyAgenda(0.4, 80),
  },
  'every kind of command': {
    seed: 18,
    nodes: 5,
    settings: { latency: [30, 60], electionTimeout: [200, 400] },
    agenda: everyKind.map((command, i) => ({ at: 90 * (i + 1), command })),
  },
  'every mistake': {
    seed: 19,
    nodes: 5,
    agenda: [
      ...faultyAgenda(0.3, 45),
      ...everyBug.map((mistake, i) => ({
        at: 150 * (i + 1),
        command: { do: 'mistake', mistake, node: null } as const,
      })),
    ],
  },
};

/** An object's fields in alphabetical order: the order in which code writes them means nothing. */
const sortKeys = (_: string, value: unknown) =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
    : value;

/** The fields that facts have gained since, to explain a hint in a rejection and a forced timer. */
const ADDED_FACT_FIELDS = new Set(['reportsLength', 'hint', 'conflictTerm', 'isCandidate']);

/** A `panicked` fact has gained its cause too. */
const isPanicCause = (value: unknown) => value instanceof Object && 'during' in value;

const releasedFactFields = (key: string, value: unknown) =>
  ADDED_FACT_FIELDS.has(key) || isPanicCause(value) ? undefined : sortKeys(key, value);

/** The facts and fields that say why a server did less than a message asked. They were added later as well. */
const withoutRestraints = (facts: readonly Fact[]) =>
  facts.flatMap((fact): readonly object[] => {
    if (fact.kind === 'rejection-ignored') return [];
    if (fact.kind === 'append-accepted')
      return [{ ...fact, kept: undefined, leaderCommit: undefined }];
    return [fact.kind === 'append-acknowledged' ? { ...fact, confirmed: undefined } : fact];
  });

/** The fields that decide when a message arrives, and what it contains. */
const messageFields = ({
  id,
  from,
  to,
  path,
  request,
  sentAt,
  arrivesAt,
  reply,
  lost,
}: Exchange) => ({
  id,
  from,
  to,
  path,
  request,
  sentAt,
  arrivesAt,
  reply,
  lost,
});

/** The first 5 seconds of a run as two short hashes: of its messages, and of its facts. */
function hashesOf(origin: Origin): readonly string[] {
  const messages = createHash('sha256');
  const facts = createHash('sha256');
  let before = createWorld(origin);
  for (let now = advanceWorldOneEvent(before); now.time <= 5000; now = advanceWorldOneEvent(now)) {
    const known = new Set(before.exchanges);
    // Recording the order of sending makes a new object for a message that is otherwise the same.
    const unmarked = new Set(
      before.exchanges.filter((one) => !one.precedesAttempt).map(({ id }) => id),
    );
    const newExchanges = now.exchanges
      .filter((one) => !known.has(one) && !(one.precedesAttempt && unmarked.has(one.id)))
      .map(messageFields);
    messages.update(JSON.stringify([now.time, newExchanges], sortKeys));
    facts.update(
      JSON.stringify([now.time, withoutRestraints(now.event.facts)], releasedFactFields),
    );
    before = now;
  }
  return [messages, facts].map((hash) => hash.digest('hex').slice(0, 16));
}

it.each([
  ['three nodes at rest', 'c83bc95872eef172', '20baf5e0ab5570bb'],
  ['three nodes in a storm', 'c6ab0ebebe26230d', '05e6c54012c2436a'],
  ['five nodes in a storm', 'e6a42f269bd5bf1a', 'bc70ffda26a2054e'],
  ['seven nodes in a storm, with losses', 'd5d6e542f3d2c555', '0a08d88419febc02'],
  ['three nodes without disks in a storm', 'e6c3f70c1badf6d3', '40123407ac894ae8'],
  ['five nodes without disks in a storm', 'cc406b2250ab52fe', '086a9008812a455c'],
  ['seven nodes without disks in a storm', 'fd7ae8704ca04201', '69be012ae4bca348'],
  ['every kind of command', 'a7e51d1c4e0a4d36', '6ac6a5e69476a898'],
  ['every mistake', '7415c59a62f4115b', '7774194a2a1814d3'],
])('produces the same messages and facts as the released version: %s', (name, messages, facts) => {
  expect(hashesOf(runs[name] as Origin)).toEqual([messages, facts]);
});
