import { appliedSince } from '../applied-entries.js';
import { endedCalls, newCall } from '../client-calls.js';
import type { Claim } from '../claims.js';
import { logsAgree, entryIn, termIn } from '../paper-rules.js';
import { claim, claimsByUserOrNot } from '../phrase-claims.js';
import type { Scene } from '../scene.js';
import { isShortFormOf } from './replication.js';

export const snapshotRequest = (scene: Scene) =>
  scene.received('/install_snapshot', 'request')?.request;

type Offer = Readonly<Record<'node' | 'leader', string> & Record<'lastIncludedIndex', number>>;

const isOffered = (scene: Scene, { node, leader, lastIncludedIndex }: Offer) =>
  scene.actor === node &&
  snapshotRequest(scene)?.leaderId === leader &&
  snapshotRequest(scene)?.lastIncludedIndex === lastIncludedIndex;

/** Figure 13, rule 6. */
export const hadLastIncludedEntry = (scene: Scene) =>
  termIn(scene.was(scene.actor).log, snapshotRequest(scene)?.lastIncludedIndex ?? NaN) ===
  snapshotRequest(scene)?.lastIncludedTerm;

const entryCount = ({ is, titleNode }: Scene) => [...is(titleNode).log].length;

const isNumbered = (
  { is }: Scene,
  values: Readonly<Record<'node' | 'client', string> & Record<'index' | 'sequence', number>>,
) => {
  const { client, sequence } = entryIn(is(values.node).log, values.index)?.session ?? {};
  return client === values.client && sequence === values.sequence;
};

/** Claims about snapshots (§7) and client sessions (D§6.3). */
export const snapshotClaims: readonly Claim[] = [
  ...claimsByUserOrNot(
    'you-compact',
    'is-to-compact',
    (scene, { node, index }) =>
      scene.command('compact')?.node === node && scene.is(node).log.start === index,
  ),
  claim(
    'takes-snapshot',
    ({ was, is }, { node, range: { values } }) =>
      values.first === was(node).log.start + 1 && values.last === is(node).log.start,
  ),
  claim('sends-snapshot', (scene, values) =>
    scene
      .sentBy(values.node, '/install_snapshot')
      .some(
        ({ to, request }) =>
          to === values.follower && request.lastIncludedIndex === values.lastIncludedIndex,
      ),
  ),
  claim(
    'entry-is-gone',
    ({ is }, { node, follower, nextIndex }) =>
      is(node).leadership?.nextIndex[follower] === nextIndex && nextIndex <= is(node).log.start,
  ),
  claim('needs-snapshot', (scene, { node, leader }) => {
    const request = scene.received('/append_entries', 'request')?.request;
    return (
      request?.leaderId === leader &&
      request.prevLogIndex <= (scene.is(leader).log.snapshot?.lastIncludedIndex ?? -1) &&
      termIn(scene.is(node).log, request.prevLogIndex) !== request.prevLogTerm
    );
  }),
  claim(
    'sent-snapshot',
    (scene, { node, leader }) =>
      snapshotRequest(scene)?.leaderId === leader &&
      snapshotRequest(scene)?.term === scene.is(node).currentTerm,
  ),
  claim(
    'snapshot-term-over',
    (scene, values) =>
      isOffered(scene, values) &&
      snapshotRequest(scene)?.term === values.term &&
      values.term < scene.was(values.node).currentTerm,
  ),
  claim(
    'ignores-snapshot',
    (scene, values) =>
      isOffered(scene, values) &&
      scene.is(values.node).log.snapshot === scene.was(values.node).log.snapshot,
  ),
  claim(
    'snapshot-new-wrong',
    ({ was }, values) =>
      was(values.node).commitIndex === values.commitIndex &&
      values.lastIncludedIndex > values.commitIndex,
  ),
  claim(
    'installs-snapshot',
    (scene, values) =>
      isOffered(scene, values) && scene.is(values.node).log.start === values.lastIncludedIndex,
  ),
  claim(
    'loses-log-to-snapshot',
    (scene, values) =>
      scene.is(values.node).log.length === values.lastIncludedIndex &&
      scene.was(values.node).log.length >= values.lastIncludedIndex,
  ),
  claim(
    'keeps-newer',
    (scene, { node, kept }) =>
      hadLastIncludedEntry(scene) &&
      entryCount(scene) === kept &&
      logsAgree(scene.was(node).log, scene.is(node).log, 1, scene.was(node).log.length),
  ),
  claim('replaces-log', (scene) => entryCount(scene) === 0),
  claim('takes-state', (scene, { node }) => {
    const { machine, sessions } = scene.processIs(node);
    return JSON.stringify({ machine, sessions }) === JSON.stringify(snapshotRequest(scene)?.data);
  }),
  claim(
    'snapshot-old-wrong',
    ({ was }, values) => values.lastIncludedIndex <= was(values.node).commitIndex,
  ),
  claim(
    'snapshot-tail-kept-wrong',
    (scene) => !hadLastIncludedEntry(scene) && entryCount(scene) > 0,
  ),
  claim(
    'snapshot-tail-deleted-wrong',
    (scene, { node }) =>
      hadLastIncludedEntry(scene) && scene.is(node).log.length < scene.was(node).log.length,
  ),
  claim(
    'confirms-snapshot',
    (scene, { follower }) => scene.received('/install_snapshot', 'reply')?.to === follower,
  ),
  claim('stores-nothing', ({ was, is }, { node }) =>
    logsAgree(was(node).log, is(node).log, 1, is(node).log.length),
  ),
  claim('snapshot-matches', (scene, { node, prevLogIndex }) => {
    const { log } = scene.was(node);
    return (
      log.start === prevLogIndex &&
      termIn(log, log.start) === scene.received('/append_entries', 'request')?.request.prevLogTerm
    );
  }),
  claim(
    'snapshot-covers',
    ({ was }, values) =>
      was(values.node).log.start === values.snapshot && values.prevLogIndex < values.snapshot,
  ),
  claim(
    'finds-snapshot',
    (scene, values) =>
      scene.is(values.node).commitIndex === values.snapshot &&
      scene.is(values.node).log.start === values.snapshot,
  ),

  claim('sends-numbered', (scene, values) => {
    const { client, sequence, command } = scene.command('request') ?? {};
    return (
      newCall(scene)?.node === values.node &&
      command === values.command &&
      client === values.client &&
      sequence === values.sequence
    );
  }),
  claim(
    'opens-session',
    ({ processWas, processIs }, { node, client }) =>
      !processWas(node).sessions.get(client) && processIs(node).sessions.get(client) !== undefined,
  ),
  claim('remembers-number', isNumbered),
  claim(
    'skips-command',
    ({ before, after, is }, { node, index, command }) =>
      index <= is(node).lastApplied &&
      isShortFormOf(is(node).log.at(index).command, command) &&
      appliedSince(before, after).every((one) => one.index !== index),
  ),
  claim(
    'executed-before',
    (scene, values) =>
      isNumbered(scene, values) &&
      values.first !== null &&
      values.first !== values.index &&
      (values.first <= scene.is(values.node).log.start ||
        isNumbered(scene, { ...values, index: values.first })),
  ),
  claim(
    'has-other-number',
    (scene, values) =>
      isNumbered(scene, values) &&
      (scene.processIs(values.node).sessions.get(values.client)?.sequence ?? 0) > values.sequence,
  ),
  claim('answers-old-sequence', (scene, { node }) =>
    endedCalls(scene).some((call) => call.node === node),
  ),
];
