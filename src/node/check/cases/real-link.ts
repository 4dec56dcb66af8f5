import type { RaftRequest, ReplyInput, RequestVoteReply } from '../../../core/raft/messages.js';
import { termAt } from '../../../core/raft/node.js';
import {
  TESTED_SERVER,
  type RpcFromTestedNode,
  type NodeUnderTest,
  type Rejection,
  type StartNode,
} from '../node-under-test.js';
import type { CaseExchange } from '../case-result.js';
import type { MessageEvent, TranscriptEvent } from '../messages/transcript.js';
import type { AppendReply } from '../../dialect/dialect.js';
import {
  toFigure2Reply,
  type NetworkAction,
  type TestedNodeConnection,
  type SentRequest,
} from './node-link.js';
import type { SimulatedPeers } from './other-servers.js';

export interface RealNodeConnection
  extends TestedNodeConnection, Pick<NodeUnderTest, 'withOutput' | 'longestStall'> {
  readonly transcript: readonly TranscriptEvent[];
}

type RecordMessage = (kind: MessageEvent['kind'], exchange: CaseExchange) => void;

/** Starts a node outside the simulation, and carries and records the messages between it and the simulated servers. */
export async function startAndConnectRealNode(
  start: StartNode,
  servers: number,
  others: SimulatedPeers,
  onRequest: (sent: SentRequest) => void,
): Promise<RealNodeConnection> {
  const transcript: TranscriptEvent[] = [];
  const record: RecordMessage = (kind, exchange) =>
    void transcript.push({ kind, exchange, step: others.notes.length });
  const hasRestarted = () => transcript.some(({ kind }) => kind === 'restarted');
  let isRestarting = false;
  const node = await start(servers, (call) => {
    // During a restart, a request could come from either process.
    if (isRestarting) return call.drop();
    const sent = toSentRequest(call, hasRestarted(), others, record);
    record('sent', sent);
    onRequest(sent);
  });
  async function restartBy(restart: () => Promise<void>): Promise<void> {
    isRestarting = true;
    await restart();
    isRestarting = false;
    transcript.push({ kind: 'restarted', step: others.notes.length });
  }
  return {
    termGap: 5,
    traits: node.traits,
    transcript,
    now: () => node.now(),
    waitForCall: (ms) => node.waitForCall(ms),
    submit: (command) => node.submit(command),
    withOutput: (sentence) => node.withOutput(sentence),
    longestStall: () => node.longestStall(),
    stop: () => node.stop(),
    restart: () => restartBy(() => node.restart()),
    ping: (request) => node.requestVote(request),
    ...(node.restartAfresh && {
      restartAfresh: () => restartBy(async () => node.restartAfresh?.()),
    }),
    ...(node.restartWithOtherId && {
      restartWithOtherId: () => restartBy(async () => node.restartWithOtherId?.()),
    }),
    async deliver({ path, from, to, request, sentAt }, isReplyLost) {
      const isAfterRestart = hasRestarted();
      const exchange = { path, from, to, request, isAfterRestart, reply: null as unknown };
      record('received', exchange as CaseExchange);
      const body = await (path === '/request_vote'
        ? node.requestVote(request)
        : node.appendEntries(request));
      exchange.reply = body;
      const reply = {
        kind: 'reply',
        from: TESTED_SERVER,
        path,
        request,
        sentAt,
        body: toFigure2Reply(body),
      };
      if (!isReplyLost) others.inject(from, reply as ReplyInput);
      return body;
    },
  };
}

function toSentRequest(
  call: RpcFromTestedNode,
  isAfterRestart: boolean,
  others: SimulatedPeers,
  record: RecordMessage,
): SentRequest {
  const { path, to, request, at } = call;
  const from = TESTED_SERVER;
  const sent = { path, from, to, request, at, isAfterRestart, reply: null as unknown, route };

  function route(action: NetworkAction): void {
    if (action === 'delay') return;
    const input = { kind: 'request' as const, ...({ path, body: request } as RaftRequest) };
    const reply = action === 'deliver' ? others.inject(to, input) : null;
    if (reply === null) return call.drop();
    // The cast is safe, because the reply's type always matches the call's path.
    const body = toFigure2Reply(reply as AppendReply) as AppendReply & RequestVoteReply;
    const { log, commitIndex } = others.stateOf(to);
    const replier = {
      log: { lastIndex: log.length, lastTerm: termAt(log, log.length), commitIndex },
      model: body.success ? undefined : findModel(call, others),
    };
    if (!call.reply(body, replier)) return;
    sent.reply = body;
    record('answered', sent as SentRequest);
  }

  return sent as SentRequest;
}

function findModel(
  { path, to, request }: RpcFromTestedNode,
  others: SimulatedPeers,
): Rejection | undefined {
  if (path !== '/append_entries') return undefined;
  return others.hintsToCopy
    .get(to)
    ?.find((one) => one.request.prevLogIndex === request.prevLogIndex);
}
