import { Fragment, useEffect, useMemo, useRef } from 'react';
import { countBallotsByCandidate, findUnwonTermCause } from '../../../core/history/split-vote.js';
import type { Ballot, TermVotes } from '../../../core/history/vote-history.js';
import type { StoryEvent } from '../../../teaching/scenarios/story-items.js';
import { mayMiscountVotes } from '../../../i18n/without-broken-rules.js';
import { votesAndLogAnnotationsWords } from '../../../i18n/catalogs/votes-and-log-annotations.js';
import {
  useIsServerLog,
  useNodeIds,
  useWords,
  useAppState,
  useLocalizedCatalog,
} from '../../ui/app-context.js';
import { BallotIcon } from '../../ui/icons.js';
import { formatMs, termColorClass } from '../../ui/formatting.js';
import { useMainEvents } from '../../ui/use-story-items.js';
import { rulesOf } from '../../../core/simulation/world.js';
import { MajorityTallies } from './majority-tallies.js';
import { voteRowsOf, type FailedElections } from './vote-rows.js';
import './vote-table.css';

/** The votes and the winner of each term. */
export function VoteTable() {
  const words = useLocalizedCatalog(votesAndLogAnnotationsWords);
  const { term: termName, stage } = useWords();
  const votes = useAppState((state) => state.moment.votes);
  const ids = useNodeIds();
  const highestTerm = useAppState(({ moment }) =>
    Math.max(...moment.world.servers.map(({ node }) => node.currentTerm)),
  );
  const needed = useAppState(({ moment }) =>
    rulesOf(moment.world).majority(moment.world.servers.length),
  );
  const mainEvents = useMainEvents();
  const events = useAppState(({ moment }) => moment.feed.last()?.event ?? 0);
  const isServerLog = useIsServerLog();
  const folds = useAppState(({ preferences }) => preferences.skipQuiet) && !isServerLog;
  const shown = useMemo(() => voteRowsOf(votes, folds), [folds, votes]);
  const section = useRef<HTMLElement>(null);
  // Scroll to the bottom when a term is added, because the newest term is the last row.
  useEffect(() => {
    const panel = section.current?.closest('.panel');
    if (votes.length > 0) panel?.scrollTo({ top: panel.scrollHeight });
  }, [votes.length]);
  return (
    <section className="votes" ref={section} aria-label={words.votes.title}>
      {shown.length === 0 ? (
        <p className="empty">
          {isServerLog ? `${words.votes.title}: ${stage.unlogged}` : words.votes.none}
        </p>
      ) : (
        <table>
          <thead>
            <tr>
              <th scope="col">{words.votes.title}</th>
              {ids.map((id) => (
                <th translate="no" key={id} scope="col">
                  {id}
                </th>
              ))}
              <th scope="col">
                <span className="in-words">{words.votes.outcome}</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {shown.map((term) =>
              'terms' in term ? (
                <FailedElectionsRow key={term.from} row={term} columns={ids.length + 1} />
              ) : (
                <Fragment key={term.term}>
                  <tr className={termColorClass(term.term)}>
                    <th scope="row" className={term.term === highestTerm ? 'now' : ''}>
                      {termName(term.term)}
                    </th>
                    {ids.map((id) => (
                      <td key={id}>
                        <VoteCell
                          voter={id}
                          ballots={term.ballots.filter(({ voter }) => voter === id)}
                        />
                      </td>
                    ))}
                    <td className="outcome caption">
                      <ElectionOutcome
                        votes={term}
                        nodes={ids.length}
                        needed={needed}
                        winningVotes={winningVoteCount(mainEvents, events, term)}
                        isOpen={term.term === highestTerm}
                      />
                    </td>
                  </tr>
                  <VoterSetTallyRows votes={term} columns={ids.length + 2} />
                </Fragment>
              ),
            )}
          </tbody>
        </table>
      )}
    </section>
  );
}

function FailedElectionsRow({
  row,
  columns,
}: {
  readonly row: FailedElections;
  readonly columns: number;
}) {
  const words = useLocalizedCatalog(votesAndLogAnnotationsWords).votes;
  const { list } = useWords().facts.grammar;
  return (
    <tr className="failed-elections">
      <th scope="row">{words.terms(row.from, row.to)}</th>
      <td className="caption" colSpan={columns}>
        {words.repeated(list(row.candidates), row.terms)}
      </td>
    </tr>
  );
}

/**
 * Renders each candidate's tallies. With membership changes, a candidate counts votes in the voter sets of its own
 * configuration.
 */
function VoterSetTallyRows({
  votes: { voters, ballots },
  columns,
}: {
  readonly votes: TermVotes;
  readonly columns: number;
}) {
  const words = useLocalizedCatalog(votesAndLogAnnotationsWords).votes;
  return Object.entries(voters ?? {}).map(([candidate, sets]) => (
    <tr key={candidate} className="by-set">
      <td colSpan={columns}>
        <div className="caption">
          {words.votesFor(candidate)}
          <MajorityTallies
            voters={sets}
            counted={ballots
              .filter((ballot) => ballot.candidate === candidate && ballot.state === 'counted')
              .map(({ voter }) => voter)}
            singleSetLabel={words.count}
            ariaLabel={(...tally) => words.inSet(candidate, ...tally)}
          />
        </div>
      </td>
    </tr>
  ));
}

function VoteCell({
  voter,
  ballots,
}: {
  readonly voter: string;
  readonly ballots: readonly Ballot[];
}) {
  const words = useLocalizedCatalog(votesAndLogAnnotationsWords);
  const granted = ballots.filter(({ state }) => state !== 'refused');
  const shown = granted.length > 0 ? granted : ballots.slice(-1);
  const { unlogged } = useWords().stage;
  const noVote = useIsServerLog() ? `${voter}: ${unlogged}` : words.votes.notVoted(voter);
  if (shown.length === 0) {
    return (
      <span className="no-vote faint" role="img" aria-label={noVote}>
        –
      </span>
    );
  }
  const icons = shown.map(({ candidate, state, at }) => {
    const label = words.votes.cell(voter, candidate, words.votes.states[state]);
    return (
      <svg key={candidate} viewBox="0 0 34 28" width="34" height="28" role="img" aria-label={label}>
        <title>{`${label}, ${formatMs(at)} ms`}</title>
        <BallotIcon name={candidate} state={state} />
      </svg>
    );
  });
  return granted.length > 1 ? <span className="twice">{icons}</span> : icons;
}

/**
 * Returns how many votes a term's leader had when it won, or 0 if that is unknown. Later votes are ignored, so that the
 * number matches the headline.
 */
function winningVoteCount(
  mainEvents: readonly StoryEvent[],
  events: number,
  { term, leader }: TermVotes,
): number {
  const win = mainEvents.findLast(
    ({ event, fact }) =>
      event <= events &&
      fact.kind === 'became-leader' &&
      fact.term === term &&
      fact.node === leader,
  )?.fact;
  return win?.kind === 'became-leader' ? win.votes : 0;
}

interface OutcomeProps {
  readonly votes: TermVotes;
  readonly nodes: number;
  readonly needed: number;
  readonly winningVotes: number;
  readonly isOpen: boolean;
}

function ElectionOutcome({ votes, nodes, needed, winningVotes, isOpen }: OutcomeProps) {
  const words = useLocalizedCatalog(votesAndLogAnnotationsWords);
  const { ballots, leader } = votes;
  const granted = ballots.filter(({ state }) => state !== 'refused');
  const counted = countBallotsByCandidate(ballots.filter(({ state }) => state === 'counted'));
  const hasTwoLeaders = useAppState(({ moment }) =>
    moment.safety.violations.some(
      ({ property, term }) => property === 'election-safety' && term === votes.term,
    ),
  );
  const isCountDoubtful = useAppState(({ moment }) => mayMiscountVotes(moment.deviations.lines));
  const isServerLog = useIsServerLog();
  const { unloggedOutcome } = useWords().stage;
  if (hasTwoLeaders) {
    return (
      <>
        <b className="rivals">{words.votes.rivals}</b>
        <span>{words.votes.given(granted.length)}</span>
      </>
    );
  }
  if (isServerLog) return <b>{leader === null ? unloggedOutcome : words.votes.won(leader)}</b>;
  if (leader !== null) {
    const total = counted.get(leader) ?? 0;
    return (
      <>
        <b>{words.votes.won(leader)}</b>
        <span>
          {votes.voters?.[leader] === undefined &&
            (winningVotes === 0 || isCountDoubtful
              ? (isCountDoubtful ? words.votes.countedVoters : words.votes.count)(total, nodes)
              : words.votes.wonWith(winningVotes, nodes, total - winningVotes))}
        </span>
      </>
    );
  }
  return (
    <>
      <b>{words.votes[findUnwonTermCause(votes, nodes, needed) ?? (isOpen ? 'open' : 'over')]}</b>
      <span>
        {votes.voters === undefined &&
          counted.size <= MAX_NAMED_CANDIDATES &&
          words.votes.tally(counted)}
      </span>
    </>
  );
}

/** With more candidates than this, the numbers of votes are only shown by the ballots. */
const MAX_NAMED_CANDIDATES = 2;
