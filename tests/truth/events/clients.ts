import { endedCalls, newCall } from '../client-calls.js';
import type { Claim } from '../claims.js';
import { termIn } from '../paper-rules.js';
import { claim } from '../phrase-claims.js';
import type { Scene } from '../scene.js';
import { isShortFormOf } from './replication.js';

/** The call that a client gave up, or whose connection broke. */
const findEndedCall = (scene: Scene, ended: { readonly node: string; readonly command: string }) =>
  endedCalls(scene).find(({ node, command }) => ended.node === node && ended.command === command);

/** True if a read without an entry returned a value that some node has had. */
const wasRead = ({ after, history }: Scene, command: string, result: string | null) =>
  command.startsWith('GET ') &&
  after.servers.some(
    ({ id, machine }) =>
      history.hasHad(id, command.slice(4), result) || machine.get(command.slice(4)) === result,
  );

/** True if the client's command was applied at this index with this result. */
const hasResult = (scene: Scene, node: string, index: number, result: string | null) =>
  endedCalls(scene).some(
    (call) =>
      call.node === node &&
      (scene.hasApplied(index, call.command, result) || wasRead(scene, call.command, result)),
  );

const isAnswered = (scene: Scene, node: string) =>
  endedCalls(scene).some((call) => call.node === node);

/** True if the entry that a client waited for is gone. Another node's statement about it is accepted. */
const isOverwritten = (scene: Scene, node: string) =>
  (scene.exchange?.path === '/request' && scene.exchange.phase === 'reply') ||
  scene
    .processWas(node)
    .waiting.some(({ index, term }) => termIn(scene.is(node).log, index) !== term);

/** True if a running process received the command, which may therefore be in a log. */
const wasReceived = (scene: Scene, node: string) =>
  scene.command('request') === null || scene.processWas(node).status !== 'down';

/** Claims about clients and their commands. */
export const clientClaims: readonly Claim[] = [
  claim(
    'client-asks',
    (scene, { command, node }) =>
      newCall(scene)?.node === node && newCall(scene)?.command === command,
  ),
  claim('passes-on', (scene, { node, command, leader }) =>
    scene
      .sentBy(node, '/request')
      .some(({ to, request }) => to === leader && isShortFormOf(request.command, command)),
  ),
  claim(
    'only-leader-takes',
    ({ is }, { node, leader }) => is(node).leadership === null && is(node).leaderId === leader,
  ),
  claim(
    'values-may-be-old',
    (scene, { node }) =>
      scene.is(node).leadership === null &&
      scene.sentBy(node, '/request').some(({ request }) => request.command.startsWith('GET ')),
  ),
  claim('answers-value', (scene, { node, index, result: value }) =>
    hasResult(scene, node, index, value),
  ),
  claim('answers-no-value', (scene, { node, index }) => hasResult(scene, node, index, null)),
  claim('client-gives-up', (scene, values) => findEndedCall(scene, values) !== undefined),
  claim('client-connection-broke', (scene, { node }) => wasReceived(scene, node)),
  claim('client-cannot-know', (scene, { command }) =>
    endedCalls(scene).some((call) => isShortFormOf(call.command, command)),
  ),
  claim(
    'client-finds-nothing',
    (scene, { node }) => isAnswered(scene, node) && scene.processIs(node).status === 'down',
  ),
  claim('nobody-took', (scene, { command }) =>
    endedCalls(scene).some(
      (call) => call.node === scene.titleNode && isShortFormOf(call.command, command),
    ),
  ),
  claim('answers-no-leader', (scene, { node }) => isAnswered(scene, node)),
  claim(
    'answers-not-leader',
    // A server that forwarded the request may have become the leader before the rejection came back.
    (scene, { node }) =>
      isAnswered(scene, node) &&
      (scene.exchange?.path === '/request' && scene.exchange.phase === 'reply'
        ? 'error' in Object(scene.exchange.reply?.body)
        : scene.is(node).leadership === null),
  ),
  claim('answers-overwritten', (scene, { node }) => isAnswered(scene, node)),
  claim('was-overwritten', (scene) => isOverwritten(scene, scene.titleNode)),
  claim(
    'answers-unreachable',
    (scene, { node }) => isAnswered(scene, node) && scene.exchange?.path === '/request',
  ),
];
