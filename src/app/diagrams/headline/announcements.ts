import { situationOf } from '../../../teaching/explain/situation.js';
import { headlineOf, weightOf } from '../../../core/history/fact-priority.js';
import type { Moment } from '../../../core/history/moment.js';
import { does } from '../../../core/history/fact-traits.js';
import type { HintWords } from '../../../i18n/en/hints.js';
import type { Messages } from '../../../i18n/en/messages.js';
import { tell, tellSituation } from '../../../i18n/facts.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { linkName, serverOf } from '../../../core/simulation/world.js';
import { isAside } from '../../store/detour.js';
import { formatSpeed } from '../../store/speeds.js';
import { predictionOf, choosingOf, tabOf, type State } from '../../store/state.js';
import { joined } from '../../ui/announcer.js';
import { unexplainedIn } from '../../ui/app-context.js';
import { formatMs, nodeLabel } from '../../ui/terms.js';
import { inWords } from '../stage/message-verbs.js';
import { sayingAt } from './paused-headline.js';

/** The page's texts, and those for screen readers only. */
type Spoken = Messages & { readonly aloud: HintWords };

/** Minimum priority for an announcement while the run plays: elections, commits, crashes, failed requests. */
const TELLING = 9;

/**
 * Describes the moment that the user went to or paused at, or the user's action while the run plays. Null if nothing is
 * new; empty to withdraw a pending announcement.
 */
export function momentOf(now: State, before: State, words: Messages): string | null {
  const { moment, playing } = now;
  const hasMoved = moment !== before.moment;
  // The run of a lesson's next step opens shortly before the step itself.
  if (explainsItself(now) && !(hasMoved && isActing(now)))
    return explainsItself(before) ? null : '';
  const isAct = hasMoved && isActing(now);
  // An event of a playing run can wait, unless the user caused it.
  const tellsRun = playing ? isAct : hasMoved || playing !== before.playing;
  if (!tellsRun) return null;
  const { title } = sayingAt(now, words);
  if (playing) return title;
  const sentences = [title, ...outcomeOf(moment, before, words)];
  return words.headline.at(formatMs(moment.world.time), sentences);
}

/** True if a lesson's text replaces the run's own headlines. */
const explainsItself = (state: State) =>
  unexplainedIn(state).includes('details') && !isAside(state);

/** False for a command that a scenario planned. */
const isActing = ({ branch, moment }: State) =>
  branch.actions.at(-1)?.after === moment.world.events - 1;

/** Null if nothing new is selected. */
export function selectionOf(
  { selection, tool, moment: { world } }: State,
  before: State,
  words: Spoken,
): string | null {
  if (selection === before.selection) return null;
  switch (selection?.kind) {
    case 'node': {
      const server = serverOf(world, selection.id);
      return server === undefined ? null : nodeLabel(server, words);
    }
    case 'link': {
      const { from, to } = selection;
      const isCut = [linkName(from, to), linkName(to, from)].some((name) =>
        world.cuts.includes(name),
      );
      return words.aloud.link(from, to, isCut);
    }
    case 'message': {
      const { exchange } = selection;
      const last = before.selection;
      const isSame = last?.kind === 'message' && last.exchange.id === exchange.id;
      // A question about the message names it already.
      return isSame || predictionOf(tool) !== undefined
        ? null
        : inWords(exchange, world.time, words);
    }
    default:
      return null;
  }
}

const isOpen = (state: State) => tabOf(state) !== 'log';

/** Only for shortcuts, because a control announces its own state. */
export function changesOf(now: State, before: State, words: Spoken): readonly string[] {
  const { aloud, top } = words;
  const { skipQuiet } = now.preferences;
  return [
    now.playing && !before.playing && now.tool?.name !== 'lesson' && aloud.playing,
    now.speed !== before.speed && aloud.speed(formatSpeed(now.speed)),
    isOpen(now) !== isOpen(before) && aloud.state(top.details, isOpen(now)),
    skipQuiet !== before.preferences.skipQuiet && aloud.state(aloud.skipQuiet, skipQuiet),
    isMarked(before) && !isMarked(now) && aloud.none,
    now.window !== before.window &&
      aloud.timeline(
        formatMs(now.window?.[0] ?? 0),
        formatMs(now.window?.[1] ?? now.branch.tip.world.time),
      ),
  ].filter((sentence) => typeof sentence === 'string');
}

/** Changes whose control is gone afterwards, as in the menu, so that it cannot announce its state. */
export function modesOf(
  now: State,
  before: State,
  { aloud, tabs, top, view }: Spoken,
): readonly string[] {
  const tool = choosingOf(before);
  return [
    now.view !== before.view && `${view.names[now.view]}.`,
    now.presenting !== before.presenting && aloud.state(top.present, now.presenting),
    tool !== null && tool !== choosingOf(now) && aloud.state(tabs[tool], false),
  ].filter((sentence) => typeof sentence === 'string');
}

const isMarked = ({ selection, explained }: State) => selection !== null || explained !== null;

/** A failed election is not an event of its own. It is announced with the vote that decided it. */
function outcomeOf(moment: Moment, before: State, words: Messages): readonly string[] {
  const now = situationOf(moment.world);
  if (now.kind !== 'split' || situationOf(before.moment.world).kind === 'split') return [];
  return [tellSituation(words.facts, now).title];
}

/** Only the latest announcement on each topic matters. */
export interface News {
  readonly subject: string;
  readonly text: string;
}

/** The important events between two moments of a playing run, the oldest first, without the user's own actions. */
export function newsSince(from: State, to: State, words: Messages): readonly News[] {
  if (explainsItself(to)) return [];
  const [now, before] = [to.moment, from.moment];
  const events = new Map<number, Fact[]>();
  for (let i = now.feed.length; i > 0 && now.feed.at(i).event > before.world.events; i--) {
    const { event, fact } = now.feed.at(i);
    events.set(event, [fact, ...(events.get(event) ?? [])]);
  }
  if (isActing(to)) events.delete(now.world.events);
  const news = [...events.values()].toReversed().flatMap((facts) => {
    const best = headlineOf(facts);
    // A scenario is often about changes of the network.
    if (best === null || !(weightOf(best) >= TELLING || does(best, 'sets cuts'))) return [];
    const node = 'node' in best ? best.node : '';
    const { title, why } = tell(words.facts, best);
    // Without its reason, this one sounds like a bug.
    const text = best.kind === 'commit-withheld' ? joined([title, why ?? '']) : title;
    return { subject: `${best.kind} ${node}`, text };
  });

  return [
    ...news,
    ...outcomeOf(now, from, words).map((text) => ({ subject: 'split', text })),
    ...answerSince(from, to, words),
  ];
}

/** The reply to the user's own request. A failure is left out, because it is announced as an event. */
export function answerSince(from: State, { asked }: State, words: Messages): readonly News[] {
  if (asked?.answer == null || asked === from.asked) return [];
  const fact = { kind: 'client-answered', ...asked, answer: asked.answer } as const;
  return weightOf(fact) >= TELLING
    ? []
    : [{ subject: 'answer', text: `${asked.command}: ${tell(words.facts, fact).title}` }];
}
