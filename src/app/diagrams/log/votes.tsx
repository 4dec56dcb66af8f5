import { Fragment } from 'react';
import { countsOf, isSplit } from '../../../core/history/split-vote.js';
import type { Ballot, TermVotes } from '../../../core/history/votes.js';
import { logWords } from '../../../i18n/catalogs/log.js';
import { useIds, useMessages, useSlice, useWordsOf } from '../../ui/app-context.js';
import { Slip } from '../../ui/icons.js';
import { formatMs, termClass } from '../../ui/terms.js';
import { rulesOf } from '../../../core/simulation/world.js';
import { Tallies } from './tally.js';
import './votes.css';

/** Maximum number of terms in the table, counted from the newest. */
const MOST_TERMS = 30;

/** The votes and the winner of each term. */
export function VotesByTerm({ newest = MOST_TERMS }: { readonly newest?: number }) {
  const words = useWordsOf(logWords);
  const termName = useMessages().term;
  const votes = useSlice((state) => state.moment.votes);
  const ids = useIds();
  const highest = useSlice(({ moment }) =>
    Math.max(...moment.world.servers.map(({ node }) => node.currentTerm)),
  );
  const needed = useSlice(({ moment }) =>
    rulesOf(moment.world).majority(moment.world.servers.length),
  );
  const shown = votes.slice(Math.max(1, votes.length - newest + 1));
  return (
    <section className="votes" aria-label={words.votes.title}>
      {shown.length === 0 ? (
        <p className="empty">{words.votes.none}</p>
      ) : (
        <table>
          <thead>
            <tr>
              <th scope="col">{words.votes.title}</th>
              {ids.map((id) => (
                <th key={id} scope="col">
                  {id}
                </th>
              ))}
              <th scope="col">
                <span className="in-words">{words.votes.outcome}</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {shown.map((term) => (
              <Fragment key={term.term}>
                <tr className={termClass(term.term)}>
                  <th scope="row" className={term.term === highest ? 'now' : ''}>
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
                  <td className="outcome">
                    <Outcome
                      votes={term}
                      nodes={ids.length}
                      needed={needed}
                      open={term.term === highest}
                    />
                  </td>
                </tr>
                <BySet votes={term} columns={ids.length + 2} />
              </Fragment>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}

/** With membership changes, each candidate counts its votes in the voter sets of its own configuration. */
function BySet({
  votes: { voters, ballots },
  columns,
}: {
  readonly votes: TermVotes;
  readonly columns: number;
}) {
  const words = useWordsOf(logWords).votes;
  return Object.entries(voters ?? {}).map(([candidate, sets]) => (
    <tr key={candidate} className="by-set">
      <td colSpan={columns}>
        <div>
          {words.votesFor(candidate)}
          <Tallies
            voters={sets}
            counted={ballots
              .filter((one) => one.candidate === candidate && one.state === 'counted')
              .map(({ voter }) => voter)}
            only={words.count}
            inWords={(...tally) => words.inSet(candidate, ...tally)}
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
  const words = useWordsOf(logWords);
  const given = ballots.filter(({ state }) => state !== 'refused');
  const shown = given.length > 0 ? given : ballots.slice(-1);
  if (shown.length === 0) {
    return (
      <span className="no-vote" role="img" aria-label={words.votes.notVoted(voter)}>
        –
      </span>
    );
  }
  const slips = shown.map(({ candidate, state, at }) => {
    const label = words.votes.cell(voter, candidate, words.votes.states[state]);
    return (
      <svg key={candidate} viewBox="0 0 34 28" width="34" height="28" role="img" aria-label={label}>
        <title>{`${label}, ${formatMs(at)} ms`}</title>
        <Slip name={candidate} state={state} />
      </svg>
    );
  });
  return given.length > 1 ? <span className="twice">{slips}</span> : slips;
}

interface OutcomeProps {
  readonly votes: TermVotes;
  readonly nodes: number;
  readonly needed: number;
  readonly open: boolean;
}

function Outcome({ votes, nodes, needed, open }: OutcomeProps) {
  const words = useWordsOf(logWords);
  const { ballots, leader } = votes;
  const given = ballots.filter(({ state }) => state !== 'refused');
  const counted = countsOf(ballots.filter(({ state }) => state === 'counted'));
  const rivals = useSlice(({ moment }) =>
    moment.safety.violations.some(
      ({ property, term }) => property === 'election-safety' && term === votes.term,
    ),
  );
  if (rivals) {
    return (
      <>
        <b className="rivals">{words.votes.rivals}</b>
        <span>{words.votes.given(given.length)}</span>
      </>
    );
  }
  if (leader !== null) {
    return (
      <>
        <b>{words.votes.won(leader)}</b>
        <span>
          {votes.voters?.[leader] === undefined &&
            words.votes.count(counted.get(leader) ?? 0, nodes)}
        </span>
      </>
    );
  }
  const split = isSplit(votes, nodes, needed);
  return (
    <>
      <b>{split ? words.votes.split : open ? words.votes.open : words.votes.over}</b>
      <span>
        {votes.voters === undefined && counted.size <= NAMED && words.votes.tally(counted)}
      </span>
    </>
  );
}

/** With more candidates than this, the numbers of votes are only shown by the ballots. */
const NAMED = 2;
