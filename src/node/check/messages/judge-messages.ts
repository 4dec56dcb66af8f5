/*
 * Judges every message of a case against what a correct server may say, given all that the node has received. The
 * decisions are those of our own Raft node (`FIGURE_2_RULES`) and of `raftarium judge`. This folder only keeps track of
 * what the checker can know from outside. It uses no clock, so a busy machine cannot change its verdict.
 */
import type { CaseExchange } from '../case-result.js';
import type { CommandVisibility } from '../node-under-test.js';
import { LogAndLeaderJudge } from './log-and-leader-judge.js';
import { TermAndVoteJudge } from './term-and-vote-judge.js';
import { isAccepted, type MessageEvent, type TranscriptEvent } from './transcript.js';
import type { Violation } from './violations.js';

export interface WrongMessage extends Violation {
  readonly event: MessageEvent;
  /** The exchanges that were delivered before it or that it contradicts, and then the wrong one itself. */
  readonly exchanges: readonly CaseExchange[];
}

interface Judge {
  judge(event: TranscriptEvent): Violation | null;
}

/** Returns the first message that no correct server could have sent, or null if there is none. */
export function findWrongMessage(
  transcript: readonly TranscriptEvent[],
  servers: number,
  commands: CommandVisibility,
): WrongMessage | null {
  // A request without a reply may or may not have changed the node, so nothing after it is certain.
  const unanswered = transcript.find((one) => one.kind === 'received' && !one.exchange.reply);
  const events = eventsBefore(transcript, unanswered);
  const aboutTerms = firstViolation(events, new TermAndVoteJudge());
  // The order of terms is the order of events only while the terms are right.
  const withRightTerms = eventsBefore(events, aboutTerms?.event);
  const found =
    firstViolation(
      inOrderOfTerms(withRightTerms),
      new LogAndLeaderJudge(servers, commands, events),
    ) ?? aboutTerms;
  if (found === null) return null;
  const earlier = eventsBefore(events, found.event).filter((one) => one.kind !== 'restarted');
  // A sentence about the log is about the entries that the node acknowledged last.
  const refersTo = found.refersTo ?? earlier.findLast(hasStoredEntries)?.exchange;
  const shown = earlier.filter(({ kind, exchange }) => kind !== 'sent' || exchange === refersTo);
  const exchanges = [...shown, found.event].map(({ exchange }) => exchange);
  return { ...found, refersTo, exchanges };
}

const hasStoredEntries = ({ kind, exchange }: MessageEvent): boolean =>
  kind === 'received' &&
  exchange.path === '/append_entries' &&
  exchange.request.entries.length > 0 &&
  isAccepted(exchange);

const eventsBefore = (events: readonly TranscriptEvent[], end: TranscriptEvent | undefined) =>
  end === undefined ? events : events.slice(0, events.indexOf(end));

function firstViolation(
  events: readonly TranscriptEvent[],
  judge: Judge,
): Omit<WrongMessage, 'exchanges'> | null {
  for (const event of events) {
    const violation = judge.judge(event);
    if (violation !== null && event.kind !== 'restarted') return { ...violation, event };
  }
  return null;
}

/**
 * Sorts the events of each process into the order in which they happened at the node, because its requests can arrive
 * late. Within a term, a server first asks for votes, and then either leads or handles the requests of others. Outdated
 * requests are left out, because they change nothing.
 */
function inOrderOfTerms(events: readonly TranscriptEvent[]): readonly TranscriptEvent[] {
  const restart = events.findIndex(({ kind }) => kind === 'restarted');
  const first = (restart === -1 ? events : events.slice(0, restart)) as readonly MessageEvent[];
  const sorted = first
    .filter((event) => !isOutdatedRequest(event))
    .toSorted(
      (a, b) => a.exchange.request.term - b.exchange.request.term || phaseOf(a) - phaseOf(b),
    );
  if (restart === -1) return sorted;
  return [
    ...sorted,
    events[restart] as TranscriptEvent,
    ...inOrderOfTerms(events.slice(restart + 1)),
  ];
}

const isOutdatedRequest = ({ kind, exchange }: MessageEvent): boolean =>
  kind === 'received' && !isAccepted(exchange) && exchange.reply?.term !== exchange.request.term;

function phaseOf({ kind, exchange }: MessageEvent): number {
  if (kind === 'received') return 2;
  return kind === 'sent' && exchange.path === '/request_vote' ? 0 : 1;
}
