/* The parts of the page that sum up a run: the timeline's band, the Story, and the choice of an event's headline. */
import { headlineForMoment } from '../../src/app/diagrams/headline/headline-content.js';
import { isAtViolation } from '../../src/core/history/moment.js';
import { changeTitle } from '../../src/i18n/describe/subject-titles.js';
import { en } from '../../src/i18n/en/words.js';
import { enStory } from '../../src/i18n/en/story.js';
import type { TermPeriod } from '../../src/core/history/timeline.js';
import type { NodeId } from '../../src/core/raft/node.js';
import { formatPhrase, type Phrase } from '../../src/i18n/phrases.js';
import { formatStoryEvent } from '../../src/i18n/format-story-event.js';
import { annotateEvent } from '../../src/teaching/annotations/annotate-event.js';
import { summarizeSpan } from '../../src/teaching/spans/summarize-span.js';
import { mainEventsOf, type MainEvents } from '../../src/teaching/story/main-events.js';
import type { StoryEvent } from '../../src/teaching/scenarios/story-items.js';
import type { Claim } from './claims.js';
import { newCall } from './client-calls.js';
import { entryIn, isSameEntry } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { RunHistory } from './run-history.js';
import type { Scene } from './scene.js';

interface SentRequest {
  readonly event: number;
  readonly node: NodeId;
  readonly command: string;
}

type Story = { readonly items: readonly StoryEvent[]; readonly requests: readonly SentRequest[] };

type Overview =
  | Phrase<'band', TermPeriod>
  | Phrase<'announcement-tells-of-storing', { readonly text: string }>
  | Phrase<'story-tells-of-storing', Story>
  | Phrase<'headline-tells-of-read', { readonly text: string }>
  | Phrase<'story-tells-of-reads', Story>
  | Phrase<'story-keeps-requests', Story>
  | Phrase<'story-is-in-order', Story>
  | Phrase<'store-line', StoryEvent>
  | Phrase<'catch-up-line', StoryEvent>
  | Phrase<'commit-line', StoryEvent>;

const claim = createPhraseClaimer<Overview>();

/** The last index that a follower gets from this event's AppendEntries; null if its log gains nothing. */
function lastStoredIndex(scene: Scene): number | null {
  const message = scene.received('/append_entries', 'request');
  if (message === null || scene.processIs(message.to).status === 'down') return null;
  const [was, is] = [scene.was(message.to).log, scene.is(message.to).log];
  const index = message.request.prevLogIndex + message.request.entries.length;
  const entry = entryIn(is, index);
  return entry === undefined || isSameEntry(entry, entryIn(was, index)) ? null : index;
}

/** The sentences that the replies to reads in this event call for, without quotation marks and full stops. */
const expectedReadTexts = ({ after }: Scene): readonly string[] =>
  after.event.facts.flatMap((fact) => {
    if (fact.kind !== 'client-answered' || !('result' in fact.answer)) return [];
    const [[verb, key], value] = [fact.command.split(' '), fact.answer.result];
    const text = value === null ? 'read-returned-nothing' : 'read-returned';
    return verb === 'GET'
      ? withoutPunctuation(formatPhrase(en.facts, { text, values: { key, value } }))
      : [];
  });

const withoutPunctuation = (text: string): string => text.replaceAll(/[“”.]/g, '');

const storyByRun = new WeakMap<RunHistory, { known: MainEvents; requests: SentRequest[] }>();

export function overviewsOf(scene: Scene): readonly (readonly Overview[])[] {
  const { moment, history, after } = scene;
  const band = moment?.timeline.termPeriods.last();
  if (moment === null || band === undefined) return [];
  const earlier = storyByRun.get(history);
  const known = mainEventsOf(moment.feed, earlier?.known);
  const requests = earlier?.requests ?? [];
  storyByRun.set(history, { known, requests });
  const call = newCall(scene);
  const isRefused = after.event.facts.some(({ kind }) => kind === 'command-refused');
  if (call && !isRefused)
    requests.push({ event: after.events, node: call.node, command: call.command });

  const story = { items: known.items, requests };
  const overviews: Overview[] = [{ text: 'band', values: band }];
  if (lastStoredIndex(scene) !== null) {
    const span = summarizeSpan([annotateEvent(scene.before, moment)!]);
    const others = span.otherChanges.map((change) => formatPhrase(en.facts, changeTitle(change)));
    const text = [headlineForMoment(moment, en).title, ...others].join(' ');
    const isAboutBug = moment.deviations.current !== null || moment.safety.violations.length > 0;
    if (!isAboutBug) overviews.push({ text: 'announcement-tells-of-storing', values: { text } });
    overviews.push({ text: 'story-tells-of-storing', values: story });
  }
  if (expectedReadTexts(scene).length > 0) {
    overviews.push({ text: 'story-tells-of-reads', values: story });
    const { title } = headlineForMoment(moment, en);
    // An event has one title. If a former leader answers while it follows the new one, only Story tells the read.
    const isFollowing = scene.received('/append_entries', 'request') !== null;
    if (moment.deviations.current === null && !isAtViolation(moment) && !isFollowing)
      overviews.push({ text: 'headline-tells-of-read', values: { text: title } });
  }
  if (known.items !== earlier?.known.items) {
    overviews.push({ text: 'story-keeps-requests', values: story });
    overviews.push({ text: 'story-is-in-order', values: story });
  }
  for (const line of known.items.filter(({ event }) => event === after.events)) {
    const { kind } = line;
    if (kind === 'store' || kind === 'catch-up' || kind === 'commit')
      overviews.push({ text: `${kind}-line`, values: line });
  }
  return overviews.map((overview) => [overview]);
}

/** True if a server has had the line's first and last entry, with the requests that it names. */
function hasHadEntries({ is, history }: Scene, id: NodeId, { entries }: StoryEvent): boolean {
  const logs = [is(id).log, ...history.logsOf(id)];
  return [entries?.from ?? 0, entries?.to ?? 0].every((index, end) =>
    logs.some((log) => {
      const command = entryIn(log, index)?.command;
      return command !== undefined && command === (entries?.commands?.[end] ?? command);
    }),
  );
}

export const overviewClaims: readonly Claim[] = [
  claim('band', ({ after, history }, { term, leader }) => {
    const leaders = after.servers.filter(({ node }) => node.leadership !== null);
    const lastWon = Math.max(history.lastLedTerm, ...leaders.map(({ node }) => node.currentTerm));
    const inTerm = leaders.filter(({ node }) => node.currentTerm === term).map(({ id }) => id);
    // The history still belongs to the old cluster in the event that starts a new one.
    const isCurrent = term >= lastWon || after.event.facts[0]?.kind === 'cluster-begun';
    return isCurrent && (leader === null ? inTerm.length === 0 : inTerm.includes(leader));
  }),
  claim('announcement-tells-of-storing', (_, { text }) => text.includes('stores entr')),
  claim('story-tells-of-storing', (scene, { items }) => {
    const index = lastStoredIndex(scene) ?? 0;
    return items.some(({ kind, event, count, nodes, entries = { from: 0, to: 0 } }) => {
      const isOwnLine = event === scene.after.events && nodes.includes(scene.actor);
      const isRunOfCommits = kind === 'commit' && count > 1;
      return (isOwnLine || isRunOfCommits) && entries.from <= index && index <= entries.to;
    });
  }),
  claim(
    'headline-tells-of-read',
    (scene, { text }) => withoutPunctuation(text) === expectedReadTexts(scene).at(-1),
  ),
  claim('story-tells-of-reads', (scene, { items }) => {
    const rows = items
      .filter(({ kind, event }) => kind === 'read' && event === scene.after.events)
      .map((item) => withoutPunctuation(formatStoryEvent(item, enStory, en.facts).text));
    return String(rows) === String(expectedReadTexts(scene));
  }),
  claim('story-keeps-requests', (scene, { items, requests }) =>
    requests.every(
      ({ event, node, command }) =>
        scene.history.commitment.hasCommand(command) ||
        scene.history.hasAppliedCommand(command) ||
        scene.after.servers.some(({ node: own }) =>
          own.log.slice(1, own.commitIndex).some((entry) => entry.command === command),
        ) ||
        items.some(
          (line) =>
            line.kind === 'request' &&
            line.nodes.includes(node) &&
            line.first.event <= event &&
            event <= line.event,
        ),
    ),
  ),
  claim('story-is-in-order', (_, { items }) => {
    let lastCommit = 0;
    return items.every((line, i) => {
      if (line.kind === 'commit') lastCommit = line.event;
      const isAfterItsCommit = line.kind === 'request' && line.first.event < lastCommit;
      return !isAfterItsCommit && line.event >= (items[i - 1]?.event ?? 0);
    });
  }),
  claim('store-line', (scene, line) => line.nodes.every((id) => hasHadEntries(scene, id, line))),
  claim('catch-up-line', (scene, line) => {
    const { leaderCommit = 0 } = scene.received('/append_entries', 'request')?.request ?? {};
    const { from = 0, to = 0 } = line.entries ?? {};
    return hasHadEntries(scene, scene.actor, line) && from <= leaderCommit && leaderCommit <= to;
  }),
  claim('commit-line', (scene, line) => {
    const [leader = '', ...others] = line.nodes;
    const isMarked = scene.is(leader).commitIndex >= (line.entries?.to ?? Infinity);
    return others.length === 0 && isMarked && hasHadEntries(scene, leader, line);
  }),
];
