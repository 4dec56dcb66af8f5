import { useEffect } from 'react';
import {
  everyoneIn,
  examplesFor,
  outcomeOf,
  questionIn,
} from '../../../teaching/explain/members/quorum-quiz.js';
import { isSameSet, without } from '../../../teaching/explain/members/change.js';
import type { MemberWords } from '../../../i18n/en/members.js';
import { hasQuorum, tallyIn } from '../../../core/raft/quorum.js';
import { useApp, useSlice } from '../../ui/app-context.js';
import { betAgain, checked, choose, guessAbout, tryOut, useChoice, type Guess } from './choice.js';
import { useData, useMemberWords } from './hooks.js';
import { Card, Picks, Result, usePauseAfter, type Ruling } from './parts.js';
import { Sketch } from './sketch.js';

/** Says whether a guess is a quorum and, if not, which majority is missing. */
function rulingOn(
  { question: { change, leader }, chosen }: Guess,
  { bet: words }: MemberWords,
): Ruling {
  const short = change.filter((set) => !hasQuorum([set], chosen));
  const [set] = short;
  if (set === undefined) {
    const spare = chosen.filter((id) => id !== leader && hasQuorum(change, without(chosen, [id])));
    return ['yes', words.right, spare.length > 0 ? words.spare(spare) : ''];
  }
  if (short.length > 1) return ['no', words.wrong.both];
  const { count, needed } = tallyIn(set, chosen);
  return [
    'no',
    words.wrong[set === change[0] ? 'old' : 'new'],
    words.lacks(needed - count, without(set, chosen)),
  ];
}

function Guessing({ guess }: { readonly guess: Guess }) {
  const words = useMemberWords();
  const {
    question: { change, leader },
    chosen,
    isChecked,
  } = guess;
  return (
    <>
      <Picks label={words.bet.servers} ids={everyoneIn(change)} chosen={chosen} fixed={leader} />
      {isChecked ? <Result ruling={rulingOn(guess, words)} /> : <p>{words.bet.leads(leader)}</p>}
    </>
  );
}

/**
 * The quiz inside a lesson step, about the uncommitted entry at the playhead. It changes neither the tool nor the run.
 */
export function Bet({ onDone }: { readonly onDone?: (isRight: boolean) => void }) {
  const words = useMemberWords().bet;
  const { raftarium } = useApp();
  const question = useData(({ moment, playing }) => (playing ? null : questionIn(moment.world)));
  const guess = useChoice();
  useEffect(() => {
    choose(raftarium, question && guessAbout(question));
    return () => choose(raftarium, null);
  }, [question, raftarium]);
  if (guess?.kind !== 'guess') return null;
  const check = () => {
    choose(raftarium, checked(guess));
    onDone?.(hasQuorum(guess.question.change, guess.chosen));
  };
  return (
    <div className="member-card">
      <p>
        <b>{words.ask(guess.question.index)}</b>
      </p>
      <Guessing guess={guess} />
      {!guess.isChecked && (
        <p>
          <button type="button" className="primary" onClick={check}>
            {words.check}
          </button>
        </p>
      )}
    </div>
  );
}

const SIGNS = {
  committed: 'yes',
  stuck: 'no',
  helped: 'open',
  open: 'open',
  deposed: 'open',
} as const;

/** The quiz, its answer, and then the result of simulating the guess. */
export function BetPanel({ guess }: { readonly guess: Guess }) {
  const { bet: words, plan, acts } = useMemberWords();
  const { raftarium } = useApp();
  const { question, chosen, isChecked, isRunning, tried, start } = guess;
  const outcome = useSlice(({ moment }) => outcomeOf(question, chosen, moment.world));
  usePauseAfter(isRunning && outcome === 'open');
  const [name, act] = isRunning
    ? [words.again, () => betAgain(raftarium, guess)]
    : isChecked
      ? [start === null ? words.goOn : words.show, () => tryOut(raftarium, guess)]
      : [words.check, () => choose(raftarium, checked(guess))];
  return (
    <Card label={acts.bet}>
      {isRunning ? (
        <Result
          ruling={[
            SIGNS[outcome],
            words.outcomes[outcome](question.leader, question.index),
            words.tried(chosen),
          ]}
        />
      ) : (
        <Guessing guess={guess} />
      )}
      <footer>
        <button type="button" className="primary" onClick={act}>
          {name}
        </button>
        <button type="button" onClick={() => raftarium.hold(null)}>
          {plan.close}
        </button>
      </footer>
      {tried.length > 0 && !isRunning && <Examples guess={guess} />}
    </Card>
  );
}

/** Thumbnails of groups that look like a majority. Those that the user has tried show their answer. */
function Examples({ guess }: { readonly guess: Guess }) {
  const words = useMemberWords().bet;
  const { raftarium } = useApp();
  const { question, chosen, tried } = guess;
  const { change } = question;
  const examples = examplesFor(question);
  const { needed, size } = tallyIn(everyoneIn(change), []);
  if (examples.length < 2) return null;
  return (
    <>
      <h2>{words.doubt(needed, size)}</h2>
      <p className="note">{words.apart}</p>
      <div className="bet-examples">
        {examples.map((ids) => {
          const isTried = tried.some((one) => isSameSet(one, ids));
          const state = isTried ? (hasQuorum(change, ids) ? 'enough' : 'few') : 'open';
          return (
            <button
              key={ids.join()}
              type="button"
              className={`is-${state}`}
              aria-current={isSameSet(ids, chosen)}
              onClick={() => choose(raftarium, checked(guess, ids.toSorted()))}
            >
              <Sketch change={change} ids={ids} />
              <span className="in-words">{ids.join(' ')}</span> {words.examples[state]}
            </button>
          );
        })}
      </div>
      <p>
        <button type="button" onClick={() => choose(raftarium, { ...guess, tried: examples })}>
          {words.all}
        </button>
      </p>
    </>
  );
}
