import { Agent, request } from 'node:http';
import type { Observed } from '../../core/server/event-stream.js';

/** An HTTP response, or the reason why there is none. */
export type Outcome =
  | { readonly status: number; readonly text: string; readonly capabilities: string }
  | Failed;

export type Failed = Pick<Extract<Observed, { kind: 'failure' }>, 'failure'>;

/** Applies to requests and responses. */
export const MAX_BODY = 1024 * 1024;

/** The header in which a response lists its sender's capabilities, if it has any. */
export const CAPABILITIES_HEADER = 'x-capabilities';

const agent = new Agent({ keepAlive: true, noDelay: true });

/** Never rejects: a failure is part of the result. */
export function post(
  url: URL,
  body: string,
  headers: Readonly<Record<string, string>>,
  patience: number,
): Promise<Outcome> {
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
    const end = (outcome: Outcome) => {
      clearTimeout(timer);
      resolve(outcome);
      if ('failure' in outcome) call.destroy();
    };
    const timer = setTimeout(() => end({ failure: 'timed-out' }), patience);
    call.on('error', (error) => end({ failure: failureOf(error) }));
    call.on('response', (answer) => {
      let text = '';
      answer.setEncoding('utf8');
      answer.on('error', (error) => end({ failure: failureOf(error) }));
      answer.on('data', (chunk: string) => {
        text += chunk;
        if (text.length > MAX_BODY) end({ failure: 'bad-answer' });
      });
      const capabilities = String(answer.headers[CAPABILITIES_HEADER] ?? '');
      answer.on('end', () => end({ status: answer.statusCode ?? 0, text, capabilities }));
    });
    call.end(body);
  });
}

/** Distinguishes broken connections and invalid HTTP from connections that were never made. */
function failureOf({ code = '' }: NodeJS.ErrnoException) {
  if (code.startsWith('HPE_')) return 'bad-answer';
  return code === 'ECONNRESET' || code === 'EPIPE' ? 'connection-reset' : 'connection-refused';
}
