import { Agent, request } from 'node:http';
import type { NodeStepEventInput } from '../../core/server/node-step-event.js';

/** An HTTP response, or the reason why there is none. */
export type HttpResponseOrFailure =
  | { readonly status: number; readonly text: string; readonly capabilities: string }
  | HttpRequestFailure;

export type HttpRequestFailure = Pick<Extract<NodeStepEventInput, { kind: 'failure' }>, 'failure'>;

/** The size limit for request and response bodies. */
export const MAX_BODY_BYTES = 1024 * 1024;

/** The header in which a response lists its sender's capabilities, if it has any. */
export const CAPABILITIES_HEADER = 'x-capabilities';

/**
 * The limit for idle connections to one server. They count towards that server's limit of 500 for a minute, so the
 * eight followers of the largest cluster must together stay well below it.
 */
const MAX_IDLE_CONNECTIONS = 32;

const agent = new Agent({ keepAlive: true, maxFreeSockets: MAX_IDLE_CONNECTIONS });

/** Posts a JSON body, and resolves with the response or the reason for the failure. It never rejects. */
export function postJsonWithTimeout(
  url: URL,
  body: string,
  headers: Readonly<Record<string, string>>,
  timeoutMs: number,
): Promise<HttpResponseOrFailure> {
  return new Promise((resolve) => {
    const call = request(url, {
      agent,
      method: 'POST',
      headers: {
        'Content-Type': 'application/json',
        'Content-Length': Buffer.byteLength(body),
        ...headers,
      },
    });
    const finish = (result: HttpResponseOrFailure) => {
      clearTimeout(timer);
      resolve(result);
      if ('failure' in result) call.destroy();
    };
    const timer = setTimeout(() => finish({ failure: 'timed-out' }), timeoutMs);
    call.on('error', (error) => finish({ failure: classifyError(error) }));
    call.on('response', (response) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('error', (error) => finish({ failure: classifyError(error) }));
      response.on('data', (chunk: string) => {
        text += chunk;
        if (text.length > MAX_BODY_BYTES) finish({ failure: 'bad-answer' });
      });
      const capabilities = String(response.headers[CAPABILITIES_HEADER] ?? '');
      response.on('end', () => finish({ status: response.statusCode ?? 0, text, capabilities }));
    });
    call.end(body);
  });
}

/** Distinguishes broken connections and invalid HTTP from connections that were never made. */
function classifyError({ code = '' }: NodeJS.ErrnoException) {
  if (code.startsWith('HPE_')) return 'bad-answer';
  return code === 'ECONNRESET' || code === 'EPIPE' ? 'connection-reset' : 'connection-refused';
}
