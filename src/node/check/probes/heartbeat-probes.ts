/*
 * A program may send heartbeats on their own route, or mark them, as with `"entries": null`. They then reach other code
 * than an AppendEntries with an empty list. That code need not check the log if it commits nothing, or if the leader sends
 * each follower only a leaderCommit that it has confirmed, as etcd does. So the cases use the program's own form only
 * after a probe has ruled out both designs.
 */
import { isDeepStrictEqual } from 'node:util';
import type { AppendEntries } from '../../../core/raft/messages.js';
import { fieldOf, toDialectFieldNames, type Dialect } from '../../dialect/dialect.js';
import type { HttpNodeContext } from '../http-node.js';
import type { HeartbeatForm } from '../language.js';
import type { NodeProcess } from '../node-process.js';
import type { WireRequest } from '../translator.js';
import { appendIn } from './append-probes.js';
import { acknowledge, electNode } from './elect-node.js';
import { FIRST_TERM, SECOND_TERM, sendProbe, type WithFreshNode } from './probe.js';

/** Returns the program's special form of heartbeats, or null if it has none that the rules of AppendEntries apply to. */
export async function detectHeartbeatForm(
  withFreshNode: WithFreshNode,
  context: HttpNodeContext,
): Promise<HeartbeatForm | null> {
  const { heard, language, dialect } = context.translator;
  // A leader that starts its term with a no-op may have sent only entries so far.
  if (heard.entries !== undefined && heard.heartbeat === undefined)
    await withFreshNode(async (process) => {
      const leader = await electNode(process, context, acknowledge);
      await leader?.waitUntil(() => heard.heartbeat !== undefined);
    });
  if (heard.heartbeat === undefined) return null;
  const form = formOf(heard.heartbeat, dialect);
  const plain = formOf({ route: language.appendRoute, body: { entries: [] } }, dialect);
  if (isDeepStrictEqual(form, plain)) return null;
  return (await withFreshNode((process) => needsLogCheck(process, context, form))) ? form : null;
}

function formOf({ route, body }: WireRequest, dialect: Dialect): HeartbeatForm {
  const marks = Object.entries(body).filter(([name, value]) =>
    /heart_?beat/i.test(value === true ? name : JSON.stringify(value)),
  );
  const entries = toDialectFieldNames({ entries: fieldOf(body, 'entries') }, dialect);
  return { route, fields: { ...Object.fromEntries(marks), ...entries } };
}

/** True if such heartbeats raise the node's commitIndex, and it sends that index to followers that have not replied. */
async function needsLogCheck(
  process: NodeProcess,
  context: HttpNodeContext,
  heartbeatForm: HeartbeatForm,
): Promise<boolean> {
  const { translator } = context;
  const send = (request: AppendEntries) =>
    sendProbe(process, { ...translator.language, heartbeatForm }, request, { mayOmitFalse: true });
  await send(appendIn(FIRST_TERM, 0, 2));
  const match = await send({ ...appendIn(SECOND_TERM, 1, 0), leaderCommit: 1 });
  if (!match.isAccepted) return false;
  const mismatch = await send({
    ...appendIn(SECOND_TERM + FIRST_TERM, 2, 0),
    prevLogTerm: SECOND_TERM,
    leaderCommit: 2,
  });
  const heartbeats: AppendEntries[] = [];
  const leader = await electNode(process, context, (call) => {
    const { request } = call;
    const sent = { route: translator.routeOf(request), body: translator.bodyOf(request) };
    if (isDeepStrictEqual(formOf(sent, translator.dialect), heartbeatForm))
      heartbeats.push(request);
    call.drop();
  });
  await leader?.waitUntil(() => heartbeats.length > 0);
  // If the node accepts the mismatch without committing it, its "success" only acknowledges the leader.
  const committed = mismatch.isAccepted ? 2 : 1;
  return heartbeats.some((one) => one.prevLogIndex > 0 && one.leaderCommit >= committed);
}
