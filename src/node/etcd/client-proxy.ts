import { once } from 'node:events';
import {
  createServer as createHttpServer,
  request,
  type IncomingMessage,
  type ServerResponse,
} from 'node:http';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { refuseWebPage } from '../http/proxy-guards.js';

/** The first bytes of an unencrypted HTTP/2 connection (RFC 9113, section 3.4), which no browser can send. */
const HTTP2_PREFACE = 'PRI * ';

/** The TCP port at which clients such as etcdctl reach a member. */
export interface EtcdClientProxy {
  readonly url: string;
  readonly close: () => void;
}

/**
 * Opens a port in front of a member's client socket, because etcd would serve any web page. gRPC connections pass
 * unchanged. Plain HTTP requests, such as `GET /metrics`, are checked one by one.
 */
export async function openEtcdClientProxy(socketPath: string): Promise<EtcdClientProxy> {
  const httpServer = createHttpServer((incoming, outgoing) => {
    if (!refuseWebPage(incoming, outgoing)) forwardHttpRequest(socketPath, incoming, outgoing);
  });
  const sockets = new Set<Socket>();
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket)).on('error', () => socket.destroy());
    socket.on('readable', function chooseProtocol() {
      const head = socket.read(HTTP2_PREFACE.length) as Buffer | null;
      if (head === null) return;
      if (head.length < HTTP2_PREFACE.length) return void socket.destroy();
      socket.off('readable', chooseProtocol).unshift(head);
      if (String(head) === HTTP2_PREFACE)
        pipeline(socket, connect(socketPath), socket, () => undefined);
      else httpServer.emit('connection', socket);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

function forwardHttpRequest(
  socketPath: string,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
): void {
  const { method, url: path, headers } = incoming;
  const forwarded = request({ socketPath, method, path, headers, agent: false }, (reply) => {
    pipeline(reply, outgoing.writeHead(reply.statusCode ?? 502, reply.headers), () => undefined);
  });
  outgoing.on('close', () => forwarded.destroy());
  incoming.pipe(forwarded.on('error', () => outgoing.destroy()));
}
