import { useEffect, useMemo, useRef } from 'react';
import { outcomesOfTerm } from '../../../core/history/record/term-outcomes.js';
import {
  countBallotsByCandidate,
  type Ballot,
  type TermVotes,
} from '../../../core/history/vote-history.js';
import type { RunOutcome } from '../../../core/history/record/outcome-types.js';
import { formatPhrases } from '../../../i18n/phrases.js';
import { mayMiscountVotes } from '../../../teaching/explain/counting-lines.js';
import {
  useApp,
  useIsServerLog,
  useLocalizedCatalog,
  useNodeIds,
  useWords,
  useAppState,
} from '../../ui/app-context.js';
import { BallotIcon } from '../../ui/icons.js';
import { formatMs, termColorClass } from '../../ui/formatting.js';
import { useMainEvents } from '../../ui/use-story-items.js';
import { rulesOf, type World } from '../../../core/simulation/world.js';
import { MajorityTallies } from './majority-tallies.js';
import { useDeepEqualSlice } from '../../ui/use-deep-equal-slice.js';
import {
  explainUnwonTerm,
  unwonTermPhrases,
  findUnseenWin,
  type UnseenWin,
  type UnwonTerm,
} from './vote-outcomes.js';
import { voteRowsOf, type FailedElections } from './vote-rows.js';
import { voteWords } from '../../../i18n/catalogs/votes.js';
import './vote-table.css';

/** The votes and the winner of each term. */
export function VoteTable() {
  const { stage } = useWords();
  const words = useLocalizedCatalog(voteWords);
  const votes = useAppState((state) => state.moment.votes);
  const ids = useNodeIds();
  const list = useAppState(({ moment }) => moment.record.outcomes);
  const folded = useAppState(({ moment }) => moment.record.folded);
  const start = useWorldWithUnseenWins();
  const isServerLog = useIsServerLog();
  const folds = useAppState(({ preferences }) => preferences.skipQuiet) && !isServerLog;
  const shown = useMemo(
    () => voteRowsOf(votes, folds, (term) => findUnseenWin(start, term) !== null),
    [folds, start, votes],
  );
  const section = useRef<HTMLElement>(null);
  // Scroll to the bottom when a term is added, because the newest term is the last row.
  useEffect(() => {
    const panel = section.current?.closest('.panel');
    if (votes.length > 0) panel?.scrollTo({ top: panel.scrollHeight });
  }, [votes.length]);
  return (
    <section className="votes" ref={section} aria-label={words.title}>
      {shown.length === 0 ? (
        <p className="empty">{isServerLog ? `${words.title}: ${stage.unlogged}` : words.none}</p>
      ) : (
        <table>
          <thead>
            <tr>
              <th scope="col">{words.title}</th>
              {ids.map((id) => (
                <th translate="no" key={id} scope="col">
                  {id}
                </th>
              ))}
              <th scope="col">
                <span className="in-words">{words.outcome}</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {shown.map((term) =>
              'terms' in term ? (
                <FailedElectionsRow key={term.from} row={term} columns={ids.length + 1} />
              ) : (
                <TermRows
                  key={term.term}
                  votes={term}
                  outcomes={outcomesOfTerm(
                    { record: { outcomes: list, folded }, votes },
                    term.term,
                  )}
                  unseenWin={term.leader === null ? findUnseenWin(start, term.term) : null}
                />
              ),
            )}
          </tbody>
        </table>
      )}
    </section>
  );
}

/**
 * Returns the world that shows the wins whose elections the run lacks. In a simulation, that is the cluster's first
 * world. A record of real servers can miss an election at any time.
 */
function useWorldWithUnseenWins(): World {
  const { raftarium } = useApp();
  const mainEvents = useMainEvents();
  const begun = useAppState(
    ({ moment }) =>
      mainEvents.findLast(
        ({ fact, event }) => fact.kind === 'cluster-begun' && event <= moment.world.events,
      )?.event ?? 0,
  );
  const branch = useAppState((state) => state.branch);
  const observed = useAppState(({ moment }) => (moment.isObserved ? moment.world : null));
  return useMemo(
    () => observed ?? raftarium.runSource().at(branch.id, begun).world,
    [begun, branch, observed, raftarium],
  );
}

interface TermProps {
  readonly votes: TermVotes;
  readonly outcomes: readonly RunOutcome[];
  readonly unseenWin: UnseenWin | null;
}

/** A term's ballots and result. If nobody won, the reason follows in a row of its own. */
function TermRows({ votes, outcomes, unseenWin }: TermProps) {
  const { term: termName, facts } = useWords();
  const ids = useNodeIds();
  const isServerLog = useIsServerLog();
  const isLatest = useAppState(({ moment }) =>
    moment.world.servers.every(({ node }) => node.currentTerm <= votes.term),
  );
  const { label, reasons } = useDeepEqualSlice(({ moment }) => {
    const unwon = explainUnwonTerm(votes, outcomes, moment.world);
    return { label: unwon.label, reasons: formatPhrases(facts, unwonTermPhrases(unwon)) };
  });
  return (
    <>
      <tr className={termColorClass(votes.term)}>
        <th scope="row" className={isLatest ? 'now' : ''}>
          {termName(votes.term)}
        </th>
        {ids.map((id) => (
          <td key={id}>
            <VoteCell voter={id} ballots={votes.ballots.filter(({ voter }) => voter === id)} />
          </td>
        ))}
        <td className="outcome caption">
          <ElectionOutcome {...{ votes, outcomes, unseenWin, label }} nodes={ids.length} />
        </td>
      </tr>
      {votes.leader === null && !isServerLog && reasons !== '' && (
        <tr className="loss-reason">
          <td className="caption" colSpan={ids.length + 2}>
            {reasons}
          </td>
        </tr>
      )}
      <VoterSetTallyRows votes={votes} columns={ids.length + 2} />
    </>
  );
}

function FailedElectionsRow({
  row,
  columns,
}: {
  readonly row: FailedElections;
  readonly columns: number;
}) {
  const words = useLocalizedCatalog(voteWords);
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
  const words = useLocalizedCatalog(voteWords);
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
  const words = useLocalizedCatalog(voteWords);
  const granted = ballots.filter(({ state }) => state !== 'refused');
  const shown = granted.length > 0 ? granted : ballots.slice(-1);
  const { unlogged } = useWords().stage;
  const noVote = useIsServerLog() ? `${voter}: ${unlogged}` : words.notVoted(voter);
  if (shown.length === 0) {
    return (
      <span className="no-vote faint" role="img" aria-label={noVote}>
        –
      </span>
    );
  }
  const icons = shown.map(({ candidate, state, at }) => {
    const label = words.cell(voter, candidate, words.states[state]);
    return (
      <svg key={candidate} viewBox="0 0 34 28" width="34" height="28" role="img" aria-label={label}>
        <title>{`${label}, ${formatMs(at)} ms`}</title>
        <BallotIcon name={candidate} state={state} />
      </svg>
    );
  });
  return granted.length > 1 ? <span className="twice">{icons}</span> : icons;
}

interface OutcomeProps extends TermProps {
  readonly nodes: number;
  readonly label: UnwonTerm['label'];
}

function ElectionOutcome({ votes, outcomes, unseenWin, nodes, label }: OutcomeProps) {
  const words = useLocalizedCatalog(voteWords);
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
  const isObserved = useAppState(({ moment }) => moment.isObserved);
  const needed = useAppState(({ moment }) => rulesOf(moment.world).majority(nodes));
  const { unloggedOutcome } = useWords().stage;
  if (hasTwoLeaders) {
    return (
      <>
        <b className="rivals">{words.rivals}</b>
        <span>{words.given(granted.length)}</span>
      </>
    );
  }
  if (isServerLog) return <b>{leader === null ? unloggedOutcome : words.won(leader)}</b>;
  if (unseenWin !== null) {
    return (
      <>
        <b>{unseenWin.leader === null ? words.hadLeader : words.won(unseenWin.leader)}</b>
        {!isObserved && <span>{words.beforeRun}</span>}
      </>
    );
  }
  if (leader !== null) {
    // Votes that came after the win are counted separately, so that the number matches the headline.
    const winningVotes = outcomes.find((one) => one.kind === 'won-election')?.voters.length ?? 0;
    const total = counted.get(leader) ?? 0;
    return (
      <>
        <b>{words.won(leader)}</b>
        <span>
          {votes.voters?.[leader] === undefined &&
            (winningVotes < needed || isCountDoubtful
              ? (isCountDoubtful ? words.countedVoters : words.count)(total, nodes)
              : words.wonWith(winningVotes, nodes, total - winningVotes))}
        </span>
      </>
    );
  }
  return (
    <>
      <b>{words[label]}</b>
      <span>
        {votes.voters === undefined &&
          label !== 'split' &&
          counted.size <= MAX_NAMED_CANDIDATES &&
          words.tally(counted)}
      </span>
    </>
  );
}

/** With more candidates than this, the numbers of votes are only shown by the ballots. */
const MAX_NAMED_CANDIDATES = 2;
