import type {
  TrackedClientRequest,
  TrackedClientResult,
} from '../../../../core/history/tracked-client-requests.js';
import type { ClientStatusWords } from '../../../../i18n/en/client-status.js';
import { shortCommand } from '../../../../i18n/short-command-formats.js';
import { parseKvCommand } from '../../../../core/kv/command.js';
import { statusOfAnswer } from '../../../../core/history/record/client-calls.js';
import {
  commandLines,
  cutsOf,
  isLongCommand,
  shortenCommand,
} from '../../../ui/shorten-command.js';

/** Marks a result where there is no room for a word. */
export const RESULT_SIGN = '→';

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

/** Says what a client knows, such as "waiting" or "done in 30 ms". */
export function describeClientStatus(
  client: TrackedClientRequest,
  words: ClientStatusWords,
): string {
  const { end, tries } = client;
  if (end === null) return tries === 1 ? words.waits : words.attempt(tries);
  const value = clientResultValue(client);
  if (end.isStale && value !== null) return words.stale(words.value(...value));
  if (end.answer !== 'done') return describeFailure(end.answer, words);
  const result = value === null ? words.done : words.value(...value);
  return end.ms === undefined ? result : words.withDuration(result, end.ms);
}

export function describeFailure(
  answer: Exclude<TrackedClientResult['answer'], 'done'>,
  words: ClientStatusWords,
): string {
  if ('failure' in answer) return words[answer.failure];
  return answer.error === 'not-leader' ? words[answer.error](answer.leader) : words[answer.error];
}

/** Returns a client's command in its short form or, after a read, its result in the same form. */
export function clientShortText(client: TrackedClientRequest): string {
  const value = clientResultValue(client);
  return value === null ? shortCommand(client.command) : `${value[0]}=${value[1] ?? '∅'}`;
}

/**
 * Returns the lines of a client's bubble: its command or, after a success, its result. It takes the longest wording
 * that `fits`, and splits a long command into two lines before it shortens the command.
 *
 * Without room for a remark, the bubble shows a write's `duration` too. If that is `preferred`, it can replace the command.
 */
export function clientBubbleLines(
  client: TrackedClientRequest,
  words: ClientStatusWords,
  fits: (lines: readonly string[]) => boolean,
  duration: 'hidden' | 'added' | 'preferred' = 'hidden',
): readonly string[] {
  const { command, end } = client;
  const value = clientResultValue(client);
  const short = clientShortText(client);
  if (duration !== 'hidden' && value === null && end?.ms !== undefined) {
    const ms = words.duration(end.ms);
    const timed = [[`${short} ${ms}`], ...(duration === 'preferred' ? [[ms]] : [])].find(fits);
    if (timed !== undefined) return timed;
  }
  const request = end?.answer === 'done' ? words.doneCommand(short) : command;
  const longest = value === null ? request : words.value(...value);
  if (fits([longest])) return [longest];
  if (value !== null) return resultWordings(value[1], words).find(fits) ?? [''];
  const linesOf = (text: string) =>
    [[text], ...(isLongCommand(short) ? [commandLines(text)] : [])].find(fits);
  return linesOf(shortenCommand(short, (text) => linesOf(text) !== undefined)) ?? [''];
}

/** Lists ever shorter wordings of a result. Unlike `balance=250`, they cannot be mistaken for a finished write. */
function resultWordings(
  value: string | null,
  { got, noValue }: ClientStatusWords,
): readonly (readonly string[])[] {
  if (value === null) return [[noValue], [`${RESULT_SIGN}∅`]];
  const shortValues = [value, ...cutsOf(value), '…'];
  return [[`${got} ${value}`], [got, value], ...shortValues.map((text) => [RESULT_SIGN + text])];
}

/** The texts for the line beside the bubble, from long to short: a session's number, a retry, the duration, or why it failed. */
export function clientStatusTextOptions(
  client: TrackedClientRequest,
  words: ClientStatusWords,
): readonly string[] {
  const status = clientDisplayStatus(client);
  const isPlain = status === 'done' || (status === 'waits' && client.tries === 1);
  const ms = client.end?.ms;
  const plainRemarks = ms === undefined ? [] : [words.took(ms)];
  const remarks = isPlain ? plainRemarks : [describeClientStatus(client, words)];
  if (client.session === undefined) return remarks;
  const number = `#${client.session.sequence}`;
  return [[number, ...remarks].join(' · '), ...remarks, number];
}

export type ClientDisplayStatus = 'waits' | 'done' | 'stale' | 'refused' | 'gone';

export function clientDisplayStatus({ end }: TrackedClientRequest): ClientDisplayStatus {
  if (end === null) return 'waits';
  if (end.answer === 'done') return end.isStale ? 'stale' : 'done';
  return statusOfAnswer(end.answer) === 'unanswered' ? 'gone' : 'refused';
}
