import type { StoryEvent } from '../teaching/scenarios/story-items.js';
import { correctConductPhrase } from './describe/deviations.js';
import { factTitle } from './describe/fact-titles.js';
import { isCountLimitedToVoters } from './describe/phrase-parts.js';
import { readResultPhrase } from './describe/read-results.js';
import type { StoryWords } from './en/story.js';
import { formatFactTitle } from './format-headlines.js';
import { formatPhrase, type PhraseTemplates } from './phrases.js';
import { commandInSentence } from './short-command-formats.js';

/** A short sentence without its full stop, and a detail that is shown in grey. */
export interface StoryLine {
  readonly text: string;
  readonly detail?: string;
}

/**
 * Formats a row of the Story tab. Most events reuse their headline, but frequent events have a shorter sentence. If an
 * edited rule can make a server miscount votes or copies, `doubts` says so, and the row presents the count as that server's
 * belief.
 */
export function formatStoryEvent(
  item: StoryEvent,
  words: StoryWords,
  facts: PhraseTemplates,
  doubts: Readonly<Record<'votes' | 'copies', boolean>> = { votes: false, copies: false },
): StoryLine {
  if (item.fact.kind === 'deviated') {
    const text = withoutFullStop(formatFactTitle(facts, item.fact));
    return { text, detail: withoutFullStop(formatPhrase(facts, correctConductPhrase(item.fact))) };
  }
  if (item.read !== undefined) {
    const text = withoutFullStop(formatPhrase(facts, readResultPhrase(item.read)));
    const [contacted = ''] = item.nodes;
    const detail =
      item.forwardedTo === undefined
        ? words.lines.answeredBy(contacted)
        : words.lines.forwardedAndAnswered(contacted, item.forwardedTo);
    return { text, detail };
  }
  return (
    entriesLine(item, words, doubts.copies) ??
    (item.count > 1 ? runLine(item, words) : shortLine(item, words, doubts.votes)) ??
    titleLine(item, words, facts)
  );
}

/** Uses a fact's headline. The detail names a failed request, and counts repetitions. */
function titleLine(
  { fact, count, refusedRequest }: StoryEvent,
  { lines }: StoryWords,
  facts: PhraseTemplates,
): StoryLine {
  const text = withoutFullStop(formatFactTitle(facts, fact));
  if (factTitle(fact).text === 'client-gives-up') return { text, detail: lines.resultUnknown };
  const request = fact.kind === 'client-answered' ? fact.command : refusedRequest;
  const notes = [
    ...(request === undefined ? [] : [lines.requestWas(commandInSentence(request))]),
    ...(count > 1 ? [`${count}×`] : []),
  ];
  return notes.length === 0 ? { text } : { text, detail: notes.join(' ') };
}

export const withoutFullStop = (sentence: string): string => sentence.replace(/[.。]$/, '');

/**
 * Formats a Story row about log entries, or returns null for other rows. It names both the indexes and the commands,
 * because “x = 9” is seldom entry 9.
 */
function entriesLine(
  item: StoryEvent,
  { lines }: StoryWords,
  isCountDoubtful: boolean,
): StoryLine | null {
  const { kind, fact, count, nodes, entries } = item;
  if (entries === undefined) return null;
  const { from, to, commands } = entries;
  const entryCount = to - from + 1;
  const requests = commands?.map(commandInSentence).slice(0, entryCount) ?? [];
  const named = lines.entries(from, to, requests);
  if (kind === 'catch-up') return { text: lines.catchesUp(nodes[0] ?? '', named) };
  if (fact.kind !== 'committed') return { text: lines.stored(nodes.toSorted(), named) };
  const isBelief = isCountDoubtful || fact.despite !== undefined;
  const text = isBelief ? lines.markedCommitted(nodes, named) : lines.committed(named, entryCount);
  if (count > 1) return isBelief ? { text } : { text, detail: lines.by(nodes) };
  // Omit the count during joint consensus, because it would cover only one of the two voter sets.
  return fact.old === undefined && fact.copies > 0
    ? {
        text,
        detail: lines.copies(
          fact.node,
          fact.copies,
          fact.clusterSize,
          isCountLimitedToVoters(fact),
          entryCount,
        ),
      }
    : { text };
}

function runLine({ fact, count, nodes }: StoryEvent, { lines }: StoryWords): StoryLine | null {
  if (fact.kind === 'client-asked')
    return { text: lines.requests(count), detail: lines.sentTo(nodes) };
  if (fact.kind === 'message-delivered') return { text: lines.delivered(count) };
  if (fact.kind === 'snapshot-taken')
    return { text: lines.snapshots(count), detail: lines.by(nodes) };
  if (fact.kind === 'election-started')
    return { text: lines.elections(count), detail: lines.lastElection(fact.node, fact.term) };
  return null;
}

function shortLine(
  { fact }: StoryEvent,
  { lines }: StoryWords,
  isCountDoubtful: boolean,
): StoryLine | null {
  switch (fact.kind) {
    case 'became-leader': {
      const text = lines.elected(fact.node, fact.term);
      if (fact.despite !== undefined) return { text, detail: lines.withoutMajority };
      const formatVotes = isCountDoubtful ? lines.countedVotes : lines.withVotes;
      return fact.votes === 0 || fact.old !== undefined
        ? { text }
        : { text, detail: formatVotes(fact.votes, fact.clusterSize) };
    }
    case 'client-asked':
      return { text: lines.request(commandInSentence(fact.command), fact.node) };
    default:
      return null;
  }
}
