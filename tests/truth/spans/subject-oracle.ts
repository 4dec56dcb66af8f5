/* Checks that the parts of a step agree on its subject. It reads the servers' states and the messages, and no facts. */
import { announcedText } from './announced-text.js';
import { visibleHighlight } from '../../../src/app/store/playback/visible-highlight.js';
import { visibleVerdicts } from '../../../src/app/store/playback/visible-verdicts.js';
import type { AppState } from '../../../src/app/store/state/app-state.js';
import type { World } from '../../../src/core/simulation/world.js';
import type { Headline } from '../../../src/i18n/phrases.js';
import { splitSentences } from '../claims.js';
import { FAILED_ELECTION, names, subjectTextOf } from './main-event-oracle.js';
import {
  changesIn,
  isOutcome,
  isRejection,
  mostImportant,
  type StateChange,
} from './state-changes.js';

const MAX_TITLE_WORDS = 14;

const nodeIn = ({ servers }: World, id: string) => servers.find((one) => one.id === id)?.node;

/** The two ends of an event's message, or the server whose timer ran out. */
function participantsOf({ event, servers }: World): readonly string[] {
  if (event.kind === 'message') return [event.exchange.from, event.exchange.to];
  return event.kind === 'timer' ? [event.node] : servers.map(({ id }) => id);
}

/** True if a server has handled a request whose caller had stopped waiting, so that no reply shows its decision. */
const hasNoReply = ({ event, exchanges }: World, server: string): boolean =>
  event.kind === 'message' &&
  event.exchange.to === server &&
  exchanges.find(({ id }) => id === event.exchange.id)?.reply?.body == null;

function findUnnamedTerms(text: string, worlds: readonly World[]): readonly string[] {
  const sentences = splitSentences(text);
  return worlds.slice(1).flatMap((after, i) =>
    after.servers.flatMap(({ id, node: { currentTerm: term } }) => {
      const isNew = term > (nodeIn(worlds[i]!, id)?.currentTerm ?? term);
      const isNamed = sentences.some(
        (one) =>
          (one.includes(id) || /^\d+ servers/.test(one)) && new RegExp(`term ${term}\\b`).test(one),
      );
      return isNew && !isNamed ? `Nothing says that ${id} enters term ${term}` : [];
    }),
  );
}

function findDisagreements(
  { title, why = '' }: Headline,
  state: AppState,
  worlds: readonly World[],
): readonly string[] {
  const highlight = visibleHighlight(state);
  const changes = changesIn(worlds);
  if (highlight === null) return changes.length === 0 ? [] : ['Nothing is highlighted'];
  const subject = subjectTextOf(state);
  const isHighlighted = ({ after }: StateChange) =>
    highlight.events.some((event) => event.after.events === after.events);
  const isOnlyElsewhere = (change: StateChange) =>
    !highlight.events.some(({ after }) => hasNoReply(after, change.server)) &&
    !changes.some(
      (one) =>
        isHighlighted(one) &&
        one.server === change.server &&
        (one.name === change.name || [one, change].every(isRejection)),
    );
  const [first = ''] = splitSentences(why);
  // A leader that has not heard of the winner is the one other server that a reason may be about.
  const named: readonly string[] =
    (!/acts? as (a leader|leaders)/.test(why) && why.match(/S\d/g)) || [];
  const participants = highlight.events.flatMap(({ after }) => participantsOf(after));
  const marked = [
    ...highlight.highlightedServers,
    ...visibleVerdicts(state).map(({ node }) => node),
  ];
  const isFailure = FAILED_ELECTION.test(title);
  const outcomes = isFailure ? [] : mostImportant(changes.filter(isOutcome));
  return [
    outcomes.length > 0 &&
      !outcomes.some((one) => names(subject, one) && isHighlighted(one)) &&
      'The outcome is not the subject',
    ...changes
      .filter((one) => !isHighlighted(one) && isOnlyElsewhere(one))
      .flatMap((one) => [
        names(subject, one) && `The title says that ${one.server} ${one.name}, without a highlight`,
        names(first, one) && `The first sentence says that ${one.server} ${one.name}`,
      ]),
    !isFailure &&
      named.length > 0 &&
      !named.some((id) => participants.includes(id)) &&
      `The reason is about ${named.join()}`,
    ...marked.map((id) =>
      isFailure
        ? nodeIn(worlds[0]!, id)?.candidacy == null && !why.includes(id) && `${id} is no candidate`
        : !subject.includes(id) &&
          !/^\d+ servers/.test(subject) &&
          !subject.startsWith('The client') &&
          `${id} is marked, but is not in the title`,
    ),
  ].filter((failure) => typeof failure === 'string');
}

/** Lists what is wrong with the subject of a step. `worlds` has the world before the step, and one for each event. */
export function findSubjectFailures(
  headline: Headline,
  state: AppState,
  worlds: readonly World[],
): readonly string[] {
  return [
    ...(headline.title.split(/\s+/).length > MAX_TITLE_WORDS ? ['The title is too long'] : []),
    ...findUnnamedTerms(announcedText(state), worlds),
    ...findDisagreements(headline, state, worlds),
  ];
}
