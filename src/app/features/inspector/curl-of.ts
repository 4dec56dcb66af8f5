import type { Exchange } from '../../../core/simulation/exchange.js';

/** A command line that sends the request of an exchange. It works for any name of a node. */
export function curlOf({ to, path, request }: Pick<Exchange, 'to' | 'path' | 'request'>): string {
  const url = `http://${encodeURI(to)}${path}`;
  const place = /^[\w:/.%-]+$/.test(url) ? url : quoted(url);
  const body = quoted(JSON.stringify(request).replaceAll(/[\u007f-\u009f]/g, inJson));
  return `curl -X POST ${place} -H 'content-type: application/json' -d ${body}`;
}

/** Quotes a word for a shell. */
const quoted = (text: string) => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** A terminal would interpret such a character, so it is escaped as in JSON. */
const inJson = (character: string) =>
  String.raw`\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
