import type { RaftRequest, ReplyInput, RequestVoteReply } from '../../../core/raft/messages.js';
import {
  TESTED_SERVER,
  type RpcFromTestedNode,
  type NodeUnderTest,
  type StartNode,
} from '../node-under-test.js';
import type { AppendReply } from '../../dialect/dialect.js';
import {
  toFigure2Reply,
  type NetworkAction,
  type TestedNodeConnection,
  type SentRequest,
} from './node-link.js';
import type { SimulatedPeers } from './other-servers.js';

/** Starts a node outside the simulation, and carries messages between it and the simulated servers. */
export async function startAndConnectRealNode(
  start: StartNode,
  servers: 3 | 5,
  others: SimulatedPeers,
  onRequest: (sent: SentRequest) => void,
): Promise<TestedNodeConnection & Pick<NodeUnderTest, 'withOutput'>> {
  const node = await start(servers, (call) => onRequest(toSentRequest(call, others)));
  return {
    termGap: 10,
    now: () => node.now(),
    waitForCall: (ms) => node.waitForCall(ms),
    submit: (command) => node.submit(command),
    restart: () => node.restart(),
    withOutput: (sentence) => node.withOutput(sentence),
    stop: () => node.stop(),
    async deliver({ path, from, request, sentAt }, isReplyLost) {
      const body = await (path === '/request_vote'
        ? node.requestVote(request)
        : node.appendEntries(request));
      const reply = { kind: 'reply', from: TESTED_SERVER, path, request, sentAt, body };
      if (!isReplyLost) others.inject(from, reply as ReplyInput);
      return body;
    },
  };
}

function toSentRequest(call: RpcFromTestedNode, others: SimulatedPeers): SentRequest {
  const { path, to, request, at } = call;
  const sent = { path, from: TESTED_SERVER, to, request, at, reply: null as unknown, route };

  function route(action: NetworkAction): void {
    if (action === 'delay') return;
    const input = { kind: 'request' as const, ...({ path, body: request } as RaftRequest) };
    const reply = action === 'deliver' ? others.inject(to, input) : null;
    if (reply === null) return call.drop();
    // The cast is safe, because the reply's type always matches the call's path.
    const body = toFigure2Reply(reply as AppendReply) as AppendReply & RequestVoteReply;
    if (call.reply(body)) sent.reply = body;
  }

  return sent as SentRequest;
}
