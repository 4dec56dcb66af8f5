import { useEffect } from 'react';
import { displayedConfiguration } from '../../../../teaching/explain/members/displayed-configuration.js';
import { isSameNodeSet, withoutNodes } from '../../../../teaching/explain/members/node-sets.js';
import {
  allVotersOfChange,
  quizExampleGroups,
  quizOutcome,
  findQuorumQuiz,
} from '../../../../teaching/explain/members/quorum-quiz.js';
import type { MembershipChangeWords } from '../../../../i18n/en/membership-change.js';
import { hasQuorum, tallyVoterSet } from '../../../../core/raft/quorum.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import {
  restartQuorumQuiz,
  withGuessChecked,
  setMemberSelection,
  createQuorumGuess,
  simulateQuorumGuess,
  useMemberSelection,
  type QuorumGuess,
} from './member-selection.js';
import { useMembershipChangeWords } from './hooks.js';
import { useDeepEqualSlice } from '../../../ui/use-deep-equal-slice.js';
import {
  AutoFocusSection,
  ServerPicker,
  QuorumOutcomeMessage,
  usePauseWhenDone,
  type QuorumOutcomeText,
} from './panel-elements.js';
import { createMajorityPair } from './majority-pair.js';
import { MajorityPairQuiz } from './majority-pair-quiz.js';

/** Says whether a guess is a quorum and, if not, which majority is missing. */
function judgeGuess(
  { question: { change, leader }, chosen }: QuorumGuess,
  { bet: words }: MembershipChangeWords,
): QuorumOutcomeText {
  const setsWithoutQuorum = change.filter((set) => !hasQuorum([set], chosen));
  const [set] = setsWithoutQuorum;
  if (set === undefined) {
    const redundant = chosen.filter(
      (id) => id !== leader && hasQuorum(change, withoutNodes(chosen, [id])),
    );
    return ['yes', words.right, redundant.length > 0 ? words.spare(redundant) : ''];
  }
  if (setsWithoutQuorum.length > 1) return ['no', words.wrong.both];
  const { count, needed } = tallyVoterSet(set, chosen);
  return [
    'no',
    words.wrong[set === change[0] ? 'old' : 'new'],
    words.lacks(needed - count, withoutNodes(set, chosen)),
  ];
}

function GuessPicker({ guess }: { readonly guess: QuorumGuess }) {
  const words = useMembershipChangeWords();
  const { question, chosen, isChecked } = guess;
  const { change, leader } = question;
  return (
    <>
      <ServerPicker
        label={words.bet.servers}
        ids={allVotersOfChange(change)}
        chosen={chosen}
        fixed={leader}
      />
      {isChecked ? (
        <QuorumOutcomeMessage outcome={judgeGuess(guess, words)} />
      ) : (
        <p>{words.bet.leads(leader)}</p>
      )}
    </>
  );
}

/**
 * The quiz inside a lesson step. In a joint configuration, it is about the uncommitted entry at the playhead. Otherwise
 * the learner picks two majorities. It changes neither the tool nor the run.
 */
export function InlineQuorumQuiz() {
  const words = useMembershipChangeWords().bet;
  const { raftarium } = useApp();
  const start = useDeepEqualSlice(({ moment: { world }, playing }) => {
    if (playing) return null;
    const question = findQuorumQuiz(world);
    if (question !== null) return createQuorumGuess(question);
    const [voters, newVoters] = displayedConfiguration(world).voters;
    return voters && newVoters === undefined ? createMajorityPair(voters) : null;
  });
  const guess = useMemberSelection();
  useEffect(() => {
    setMemberSelection(raftarium, start);
    return () => setMemberSelection(raftarium, null);
  }, [start, raftarium]);
  if (guess?.kind === 'majorities') return <MajorityPairQuiz pair={guess} />;
  if (guess?.kind !== 'guess') return null;
  const check = () => setMemberSelection(raftarium, withGuessChecked(guess));
  return (
    <div className="members-panel stack">
      <p>
        <b>{words.ask(guess.question.index)}</b>
      </p>
      <GuessPicker guess={guess} />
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

const ICON_BY_OUTCOME = {
  committed: 'yes',
  stuck: 'no',
  helped: 'open',
  open: 'open',
  deposed: 'open',
} as const;

/** The quiz, its answer, and then the result of simulating the guess. */
export function QuorumQuizPanel({ guess }: { readonly guess: QuorumGuess }) {
  const { bet: words } = useMembershipChangeWords();
  const { raftarium } = useApp();
  const { question, chosen, isChecked, isRunning, tried, start } = guess;
  const outcome = useAppState(({ moment }) => quizOutcome(question, chosen, moment.world));
  usePauseWhenDone(isRunning && outcome === 'open');
  function nextAction(): readonly [label: string, onClick: () => void] {
    if (isRunning) return [words.again, () => restartQuorumQuiz(raftarium, guess)];
    if (!isChecked)
      return [words.check, () => setMemberSelection(raftarium, withGuessChecked(guess))];
    return [start === null ? words.goOn : words.show, () => simulateQuorumGuess(raftarium, guess)];
  }
  const [buttonLabel, onClick] = nextAction();
  return (
    <AutoFocusSection label={words.title}>
      {isRunning ? (
        <QuorumOutcomeMessage
          outcome={[
            ICON_BY_OUTCOME[outcome],
            words.outcomes[outcome](question.leader, question.index),
            words.tried(chosen),
          ]}
        />
      ) : (
        <GuessPicker guess={guess} />
      )}
      <footer>
        <button type="button" className="primary" onClick={onClick}>
          {buttonLabel}
        </button>
      </footer>
      {tried.length > 0 && !isRunning && <ExampleGuesses guess={guess} />}
    </AutoFocusSection>
  );
}

/**
 * Suggests groups of servers that look like a majority. Each group that the user has tried shows whether it is a
 * quorum.
 */
function ExampleGuesses({ guess }: { readonly guess: QuorumGuess }) {
  const words = useMembershipChangeWords().bet;
  const { raftarium } = useApp();
  const { question, chosen, tried } = guess;
  const { change } = question;
  const examples = quizExampleGroups(question);
  const { needed, size } = tallyVoterSet(allVotersOfChange(change), []);
  if (examples.length < 2) return null;
  return (
    <>
      <h2>{words.doubt(needed, size)}</h2>
      <p className="note">{words.apart}</p>
      <div className="member-picks row">
        {examples.map((ids) => {
          const isTried = tried.some((one) => isSameNodeSet(one, ids));
          const verdict = hasQuorum(change, ids) ? 'enough' : 'few';
          const state = isTried ? verdict : 'open';
          return (
            <button
              key={ids.join()}
              type="button"
              className={`is-${state}`}
              aria-current={isSameNodeSet(ids, chosen)}
              onClick={() => setMemberSelection(raftarium, withGuessChecked(guess, ids.toSorted()))}
            >
              {words.example(ids, words.examples[state])}
            </button>
          );
        })}
      </div>
      <p>
        <button
          type="button"
          onClick={() => setMemberSelection(raftarium, { ...guess, tried: examples })}
        >
          {words.all}
        </button>
      </p>
    </>
  );
}
