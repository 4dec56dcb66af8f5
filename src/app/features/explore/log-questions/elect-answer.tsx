import type { ReactNode } from 'react';
import {
  electionTermPhrases,
  logElectionPhrases,
  logVotePhrase,
} from '../../../../i18n/describe/log-answers.js';
import type {
  LogElection,
  LogQuestion,
  LogVote,
} from '../../../../teaching/log-questions/log-question.js';
import { userEnteredServerName, serversOf } from '../../../../teaching/log-questions/term-logs.js';
import { termColorClass } from '../../../ui/formatting.js';
import { BallotIcon } from '../../../ui/icons.js';
import { MenuButton } from '../../../ui/menu.js';
import { PlayExampleRunButton, type QuestionWithPossibleLogs } from './show-how-button.js';
import { useLogAnswerFormatter, useLogSheetWords } from './words.js';

/** Answers "Who can be elected?" with each server's vote for each candidate. */
export function ElectableServersAnswer({ question, answer }: QuestionWithPossibleLogs) {
  const say = useLogAnswerFormatter();
  const note = say(...electionTermPhrases(question, answer));
  return (
    <>
      <VoteTable question={question}>
        {answer.elections.map((election) => (
          <tr key={election.candidate} className={termColorClass(answer.nextTerm)}>
            <th scope="row">
              <b translate="no">{userEnteredServerName(question, election.candidate)}</b>
            </th>
            {election.votes.map((vote) => (
              <td key={vote.voter} className="vote">
                <svg viewBox="0 0 34 28" role="img">
                  <title>{say(logVotePhrase(question, vote))}</title>
                  <BallotIcon
                    name={ballotName(userEnteredServerName(question, vote.candidate))}
                    state={ballotStateOf(vote)}
                  />
                </svg>
              </td>
            ))}
            <ElectionResult question={question} answer={answer} election={election} />
          </tr>
        ))}
      </VoteTable>
      {note !== '' && <p className="note">{note}</p>}
    </>
  );
}

/** Returns the name to print on a ballot, or an empty string if it exceeds the three characters that fit. */
const ballotName = (name: string) => (name.length <= 3 ? name : '');

function ballotStateOf({ isGranted, reason }: LogVote) {
  if (reason === 'voter-crashed' || reason === 'candidate-crashed') return 'pending';
  return isGranted ? 'counted' : 'refused';
}

/** The table to fill in while the answer is hidden. */
export function BlankVoteTable({ question }: { readonly question: LogQuestion }) {
  const servers = serversOf(question.logs);
  return (
    <div className="log-answer" aria-hidden="true">
      <VoteTable question={question}>
        {servers.map((candidate) => (
          <tr key={candidate}>
            <th scope="row">
              <b translate="no">{userEnteredServerName(question, candidate)}</b>
            </th>
            {servers.map((voter) => (
              <td key={voter} className="vote">
                <svg viewBox="0 0 34 28">
                  <BallotIcon name="" state="pending" />
                </svg>
              </td>
            ))}
          </tr>
        ))}
      </VoteTable>
    </div>
  );
}

function VoteTable({
  question,
  children,
}: {
  readonly question: LogQuestion;
  readonly children: ReactNode;
}) {
  const words = useLogSheetWords();
  return (
    <div className="log-votes-frame">
      <table className="log-votes">
        <thead>
          <tr>
            <th scope="col">{words.voter}</th>
            {serversOf(question.logs).map((voter) => (
              <th translate="no" key={voter} scope="col">
                {userEnteredServerName(question, voter)}
              </th>
            ))}
            <th scope="col" className="result">
              <span className="in-words">{words.result}</span>
            </th>
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}

/** Shows a candidate's result as a button that reveals the reason for each vote. */
function ElectionResult({
  question,
  answer,
  election,
}: QuestionWithPossibleLogs & { readonly election: LogElection }) {
  const words = useLogSheetWords();
  const say = useLogAnswerFormatter();
  const { candidate, votes, granted, wins } = election;
  const result = say(...logElectionPhrases(question, election));
  const name = userEnteredServerName(question, candidate);
  const winsLater = !wins && answer.futureLeaders.includes(candidate);
  const goal = { kind: 'elect', server: candidate } as const;
  const reasons = new Set(votes.map((vote) => say(logVotePhrase(question, vote))));
  return (
    <td className="result">
      <MenuButton
        className="plain"
        label={words.votesFor(name)}
        button={
          <>
            <b className={wins ? undefined : 'no'}>{wins ? words.yes : words.no}</b>{' '}
            <small>{words.votes(granted, votes.length)}</small> <u>{words.why}</u>
          </>
        }
      >
        {() => (
          <div className="vote-reasons stack">
            <b>{result}</b>
            {[...reasons]
              .filter((reason) => reason !== result)
              .map((reason) => (
                <p key={reason}>{reason}</p>
              ))}
            {winsLater && <p>{words.winsLater(name)}</p>}
            {(wins || winsLater) && (
              <PlayExampleRunButton
                question={question}
                answer={answer}
                goal={goal}
                about={wins ? result : words.winsLater(name)}
              />
            )}
          </div>
        )}
      </MenuButton>
    </td>
  );
}
