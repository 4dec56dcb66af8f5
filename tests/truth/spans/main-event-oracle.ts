import { type AppState } from '../../../src/app/store/state/app-state.js';
import { announcedText } from './announced-text.js';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { visibleHighlight } from '../../../src/app/store/playback/visible-highlight.js';
import { visibleVerdicts } from '../../../src/app/store/playback/visible-verdicts.js';
import type { World } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import { splitSentences } from '../claims.js';
import type { Move } from './random-moves.js';
import {
  CHANGES,
  changesIn,
  hasMajority,
  isOutcome,
  isRejection,
  mostImportant,
  type StateChange,
} from './state-changes.js';

/** A change in playback must still be named if the run is paused this soon after it, in simulated ms. */
const RECENT_MS = 10;

/** True if a sentence names the server before the words for its change. A fault's sentence names it last, and more than five servers are only counted. */
export const names = (text: string, { name, server }: StateChange): boolean =>
  splitSentences(text)
    .flatMap((sentence) => sentence.split(', while '))
    .some((sentence) => {
      const at = sentence.search(CHANGES[name].words);
      return (
        at >= 0 &&
        // The servers that are counted do not include the one that they answer.
        ((/^\d+ servers/.test(sentence) && !sentence.slice(at).includes(` for ${server}`)) ||
          (name === 'changes its status' ? sentence : sentence.slice(0, at)).includes(server))
      );
    });

/** A title that leaves out who voted for whom is completed by the announcement. */
export const subjectTextOf = (state: AppState): string => {
  const { title } = currentHeadline(state, en);
  return /different candidates/.test(title)
    ? splitSentences(announcedText(state))
        .filter((one) => /(?<!to )votes? for S\d in term/.test(one))
        .join(' ')
    : title;
};

export const FAILED_ELECTION = /^Split vote|cannot win term/;

const timersAside = ({ servers }: World): string =>
  JSON.stringify(
    servers.map(
      ({ node: { currentTerm, votedFor, leaderId, commitIndex, log, candidacy, leadership } }) => [
        [currentTerm, votedFor, leaderId, commitIndex, log.length, log.last()],
        [candidacy?.granted, candidacy?.refused, leadership?.matchIndex, leadership?.nextIndex],
      ],
    ),
  );

const nextIndexesIn = ({ servers }: World) =>
  String(servers.map(({ node }) => Object.values(node.leadership?.nextIndex ?? {})));

const repeatsVote = ({ event }: World): boolean =>
  event.facts.some((fact) => fact.kind === 'vote-granted' && fact.votedFor === fact.candidate);

const withholdsOrAnswers = ({ event }: World): boolean =>
  event.facts.some(({ kind }) => kind === 'commit-withheld' || kind === 'client-answered');

/**
 * Playback has shown every change in turn, so after a pause only the latest one must be named. A recent change that is
 * still `shown` is accepted instead, if it matters as much. A rejection changes no state, so it need not stay.
 */
function latestChanges(
  worlds: readonly World[],
  time: number,
  shown: readonly StateChange[],
): readonly StateChange[] {
  const all = changesIn(worlds);
  const latest = all.filter(
    ({ after }) => after === all.at(-1)?.after && time - after.time < RECENT_MS,
  );
  if (latest.every(isRejection)) return [];
  // A vote that was repeated since then is the later news, although it changes no state.
  if (worlds.some((world) => world.events > latest[0]!.after.events && repeatsVote(world)))
    return [];
  // So is a leader's decision not to commit, or the end of a client's call, if the page shows that.
  if (
    shown.length === 0 &&
    worlds.some((world) => world.events > latest[0]!.after.events && withholdsOrAnswers(world))
  )
    return [];
  // So is a leader that has tried an earlier entry.
  if (shown.length === 0 && nextIndexesIn(latest[0]!.after) !== nextIndexesIn(worlds.at(-1)!))
    return [];
  const recent = shown.filter(({ after }) => time - after.time < 4 * RECENT_MS);
  return mostImportant([...latest, ...recent]).some((one) => recent.includes(one))
    ? recent
    : latest;
}

/** Lists the ways in which the page fails to explain a move. A true sentence about something unimportant is a failure. */
export function findFailures({ kind, page, worlds }: Move): readonly string[] {
  const state = page.store.getState();
  const { title, why = '' } = currentHeadline(state, en);
  // A read's result says that its leader has committed it.
  const reader =
    /^GET .* through the log.* (S\d) (?:replies to|tells) (?:the client|\d waiting)/.exec(
      announcedText(state),
    )?.[1];
  const read = reader === undefined ? '' : ` ${reader} commits it.`;
  const text = announcedText(state) + read;
  const subjectText = subjectTextOf(state) + read;
  const [first, last] = [worlds[0]!, worlds.at(-1)!];
  const highlighted = visibleHighlight(state)?.latest;
  const shown = highlighted === undefined ? [] : changesIn([highlighted.before, highlighted.after]);
  const changes =
    kind === 'playback' ? latestChanges(worlds, page.playhead().time, shown) : changesIn(worlds);
  const failures: string[] = [];
  const expect = (holds: boolean, failure: string) => holds || failures.push(`${failure}: ${text}`);

  // A leader's decision not to commit comes before every other decision, but no state shows it.
  const isHeldBack = /does not mark/.test(title) && !changes.some(isOutcome);
  // A failed election is an outcome. `rounds.test.ts` checks that it has really failed.
  const isFailure =
    FAILED_ELECTION.test(title) && !changes.some(({ name }) => name === 'is elected');
  if (changes.length > 0 && !isHeldBack && !isFailure) {
    // The picture cannot show the reason for a rejection if that log has changed since.
    const current = changes.filter(
      (one) =>
        !isRejection(one) ||
        !changes.some(
          ({ name, server, after }) =>
            name === 'stores' && server === one.server && after.events > one.after.events,
        ),
    );
    const main = mostImportant(current);
    const named = main.filter((change) => names(subjectText, change));
    expect(named.length > 0, `The title does not say that ${main[0]!.server} ${main[0]!.name}`);
    expect(
      shown.some((one) =>
        main.some(({ name, server }) => one.name === name && one.server === server),
      ),
      'The highlight is not on the main event',
    );
  }
  for (const change of changes)
    expect(names(text, change), `Nothing says that ${change.server} ${change.name}`);
  if (shown.length > 0)
    expect(
      shown.some((change) => names(text, change)),
      'The headline is not about the highlighted event',
    );
  // The title of a split vote names the term instead of its candidates.
  const [, splitTerm] = /^Split vote in term (\d+)/.exec(title) ?? [];
  const rivals = state.moment.world.servers
    .filter(({ node }) => node.candidacy?.term === Number(splitTerm))
    .map(({ id }) => id);
  for (const { node } of visibleVerdicts(state))
    expect(
      rivals.includes(node) || (isFailure ? text : subjectText).includes(node),
      `The note is about ${node}, but the title is not`,
    );

  const messages = first.exchanges.filter(
    ({ phase, lost, held }) => /request|reply/.test(phase) && !lost && !held,
  );
  const onlyHeartbeats = messages.every(
    ({ path, reply, to, request }) =>
      path === '/append_entries' &&
      reply?.failure == null &&
      last.servers.some(
        ({ id, node }) =>
          id === to &&
          node.currentTerm === request.term &&
          node.log.length === request.prevLogIndex,
      ),
  );
  if (
    kind === 'batch' &&
    messages.length > 1 &&
    onlyHeartbeats &&
    timersAside(first) === timersAside(last)
  )
    expect(/no news/.test(title), 'The batch brought no news, but the title does not say so');
  if (kind === 'action' && hasMajority(first) && !hasMajority(last))
    expect(/majority/.test(title), 'The title does not say that the majority has ended');
  if (kind !== 'playback' && !hasMajority(last) && /cannot win term/.test(title))
    expect(
      /majority, (because|but)|refused|had already voted/.test(why),
      'Neither the missing majority nor a refusal is given as the reason',
    );
  return failures;
}
