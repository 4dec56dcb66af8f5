import { get, type IncomingMessage } from 'node:http';
import type { Observation } from '../../src/core/server/event-stream.js';

export interface Reader {
  /** Events received so far. */
  readonly events: readonly Observation[];
  /** The ids of the events. */
  readonly ids: readonly string[];
  readonly type: string | undefined;
  readonly end: () => void;
}

/** Starts to read a node's events. */
export async function readEvents(
  url: string,
  query = '',
  headers: Record<string, string> = {},
): Promise<Reader> {
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    get(`${url}/events${query}`, { headers }, resolve).on('error', reject);
  });
  const events: Observation[] = [];
  const ids: string[] = [];
  let text = '';
  answer.setEncoding('utf8');
  answer.on('data', (chunk: string) => {
    const parts = (text + chunk).split('\n\n');
    text = parts.pop() ?? '';
    for (const part of parts) {
      const { id = '', data = '' } = /^id: (?<id>.*)\ndata: (?<data>.*)$/.exec(part)?.groups ?? {};
      ids.push(id);
      events.push(JSON.parse(data) as Observation);
    }
  });
  answer.on('error', () => undefined);
  return { events, ids, type: answer.headers['content-type'], end: () => answer.destroy() };
}
