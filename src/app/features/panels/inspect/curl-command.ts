import type { Exchange } from '../../../../core/simulation/exchange.js';

/** A command line that sends the request of an exchange. It works for any name of a node. */
export function formatCurlCommand({
  to,
  path,
  request,
}: Pick<Exchange, 'to' | 'path' | 'request'>): string {
  const url = `http://${encodeURI(to)}${path}`;
  const urlArgument = /^[\w:/.%-]+$/.test(url) ? url : quoteForShell(url);
  const body = quoteForShell(JSON.stringify(request).replaceAll(/[\u007f-\u009f]/g, unicodeEscape));
  return `curl -X POST ${urlArgument} -H 'content-type: application/json' -d ${body}`;
}

/** Quotes a word for a shell. */
const quoteForShell = (text: string) => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** Escapes a control character as in JSON, so that a terminal does not interpret it. */
const unicodeEscape = (character: string) =>
  String.raw`\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
