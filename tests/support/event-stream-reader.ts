import { get, type IncomingMessage } from 'node:http';
import type { NodeStepEvent } from '../../src/core/server/node-step-event.js';

export interface EventStreamReader {
  /** Events received so far. */
  readonly events: readonly NodeStepEvent[];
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
): Promise<EventStreamReader> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    get(`${url}/events${query}`, { headers }, resolve).on('error', reject);
  });
  const events: NodeStepEvent[] = [];
  const ids: string[] = [];
  let text = '';
  response.setEncoding('utf8');
  response.on('data', (chunk: string) => {
    const parts = (text + chunk).split('\n\n');
    text = parts.pop() ?? '';
    for (const part of parts) {
      const { id = '', data = '' } = /^id: (?<id>.*)\ndata: (?<data>.*)$/.exec(part)?.groups ?? {};
      ids.push(id);
      events.push(JSON.parse(data) as NodeStepEvent);
    }
  });
  response.on('error', () => undefined);
  return { events, ids, type: response.headers['content-type'], end: () => response.destroy() };
}
