import { once } from 'node:events';
import { createServer, type Server, type ServerResponse } from 'node:http';
import { readLimitedBody, refuseWebPage } from '../http/proxy-guards.js';
import { MAX_BODY_BYTES } from '../transport/post-json.js';

/** A request from the node to the server with the id `peer`. */
export interface PeerRequest {
  readonly peer: number;
  readonly method: string;
  readonly path: string;
  readonly text: string;
  readonly response: ServerResponse;
}

/**
 * Listens at the other servers' addresses for one process of the user's program. A restarted process gets new listeners,
 * because the killed one's requests may still wait in the operating system's queue. Only closing a listener discards them.
 */
export class PeerListeners {
  /** Resolves when every address accepts connections. */
  readonly opened: Promise<unknown>;
  readonly #servers: readonly Server[];

  /** `addresses` belong to the ids from 1 on. `onRequest` is never called after `close`. */
  constructor(addresses: readonly string[], onRequest: (request: PeerRequest) => void) {
    this.#servers = addresses.map((address, i) => {
      const server = createServer({ keepAliveTimeout: 0, noDelay: true }, (incoming, response) => {
        if (refuseWebPage(incoming, response)) return;
        const { method = '', url: path = '' } = incoming;
        void readLimitedBody(incoming, response, MAX_BODY_BYTES).then(
          (body) =>
            body !== null &&
            server.listening &&
            onRequest({
              peer: i + 1,
              method,
              path,
              text: new TextDecoder().decode(body),
              response,
            }),
        );
      });
      const { hostname, port } = new URL(`http://${address}`);
      return server.listen(Number(port), hostname);
    });
    this.opened = Promise.all(this.#servers.map((server) => once(server, 'listening')));
  }

  async close(): Promise<void> {
    await Promise.allSettled([this.opened]);
    for (const server of this.#servers) server.close().closeAllConnections();
  }
}
