import type { TrackedClientRequest } from '../../../core/history/tracked-client-requests.js';
import type { ClientStatusWords } from '../../../i18n/en/client-status.js';
import { parseKvCommand } from '../../../core/kv/command.js';

/** A client's own name if it is short enough for its figure, or else a letter in order of arrival. */
export function clientLetter({ number, name }: TrackedClientRequest): string {
  if (name !== undefined && name.length <= 2) return name;
  return String.fromCharCode('A'.charCodeAt(0) + (number % 26));
}

/** The value that a client has learned from a GET or an ADD; null if there is none. */
export function clientResultValue({
  command,
  end,
}: TrackedClientRequest): readonly [key: string, value: string | null] | null {
  const parsed = parseKvCommand(command);
  if (end?.result === undefined || !parsed.ok) return null;
  const { do: verb, key } = parsed.command;
  return verb === 'GET' || (verb === 'ADD' && end.result !== null) ? [key, end.result] : null;
}

export function describeClientStatus(
  client: TrackedClientRequest,
  time: number,
  words: ClientStatusWords,
): string {
  const { end, askedAt, tries } = client;
  if (end === null) return words.waits(Math.max(0, Math.floor(time - askedAt)), tries);
  const value = clientResultValue(client);
  if (end.isStale && value !== null) return words.stale(words.value(...value));
  if (end.answer === 'done') return value === null ? words.done : words.value(...value);
  if ('failure' in end.answer) return words[end.answer.failure];
  const { error, leader } = end.answer;
  return error === 'not-leader' ? words[error](leader) : words[error];
}

/** For a client without room for its status: its value or its sequence number; null if there is neither. */
export function shortClientLabel(client: TrackedClientRequest): string | null {
  const value = clientResultValue(client);
  if (value !== null) return `${value[0]}=${value[1] ?? '∅'}`;
  return client.session === undefined ? null : `#${client.session.sequence}`;
}

export type ClientDisplayStatus = 'waits' | 'done' | 'stale' | 'refused' | 'gone';

export function clientDisplayStatus({ end }: TrackedClientRequest): ClientDisplayStatus {
  if (end === null) return 'waits';
  if (end.answer === 'done') return end.isStale ? 'stale' : 'done';
  return 'failure' in end.answer ? 'gone' : 'refused';
}
