import { Check, X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { OUTCOMES, type Outcome, type Question } from '../../../teaching/explain/question.js';
import { refutationOf } from '../../../teaching/explain/refutation.js';
import { tell } from '../../../i18n/facts.js';
import type { PredictWords } from '../../../i18n/en/predict.js';
import { RULES } from '../../../core/raft/facts.js';
import { predictionOf, type Turn } from '../../store/state.js';
import { useAloud } from '../../ui/aloud.js';
import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import { say, turnHere } from './predicting.js';
import { usePredictWords } from './words.js';
import './predict.css';

/** The question before the next decision, the last result, and the score. */
export function PredictPanel() {
  const words = usePredictWords();
  const { raftarium } = useApp();
  const turn = useSlice(turnHere);
  const section = useRef<HTMLElement>(null);
  const text = useAloud<HTMLDivElement>();
  const question = turn?.said === null ? turn.question : null;
  useEffect(() => {
    if (question === null) return;
    const { exchange, node: id } = question;
    raftarium.select(
      exchange === null ? { kind: 'node', id } : { kind: 'message', exchange, over: false },
    );
    // The run paused for this question, so the focus comes here unless it is elsewhere.
    if (document.activeElement?.matches('body, main, .panel') === true) section.current?.focus();
  }, [question, raftarium]);
  return (
    <section
      className={`predict-panel ${turn === null ? 'idle' : ''}`}
      aria-label={words.title}
      ref={section}
      tabIndex={-1}
    >
      <div ref={text}>
        {question !== null && (
          <>
            {/* The headline shows it. */}
            <p className="in-words">{words.ask(question)}</p>
            <Options question={question} />
          </>
        )}
        {turn === null ? (
          <p className="note">{words.waits}</p>
        ) : (
          turn.said !== null && <p className="asks">{words.ask(turn.question)}</p>
        )}
        {turn !== null && turn.said !== null && <Told turn={turn} />}
      </div>
      <Ways turn={turn} />
    </section>
  );
}

/** The possible outcomes, each with its number as a shortcut. */
function Options({ question: { decision } }: { readonly question: Question }) {
  const { raftarium } = useApp();
  const words = useOutcomeWords(decision);
  return (
    <ol>
      {OUTCOMES[decision].map((outcome, i) => (
        <li key={outcome}>
          <button type="button" onClick={() => say(raftarium, outcome)}>
            <i aria-hidden="true">{i + 1}</i> <span>{words[outcome]}</span>
          </button>
        </li>
      ))}
    </ol>
  );
}

function Ways({ turn }: { readonly turn: Turn | null }) {
  const words = usePredictWords();
  const { raftarium } = useApp();
  const score = useSlice((state) => predictionOf(state.tool));
  const playing = useSlice((state) => state.playing);
  return (
    <footer>
      {turn?.said === null && (
        <button type="button" onClick={() => say(raftarium, 'shown')}>
          {words.show}
        </button>
      )}
      {turn?.said !== null && !playing && (
        <button
          type="button"
          className="primary"
          // oxlint-disable-next-line jsx-a11y/no-autofocus
          autoFocus={turn !== null}
          onClick={() => raftarium.play()}
        >
          {words.goOn}
        </button>
      )}
      {score !== undefined && score.answers > 0 && (
        <span className="score">{words.score(score.right, score.answers)}</span>
      )}
      <button type="button" onClick={() => raftarium.hold(null)}>
        {words.stop}
      </button>
    </footer>
  );
}

function useOutcomeWords(
  decision: Question['decision'],
): Readonly<Partial<Record<Outcome, string>>> {
  return usePredictWords().outcomes[decision];
}

/** The actual outcome, the user's prediction, and the reason. */
function Told({ turn }: { readonly turn: Turn }) {
  const { question, said, at } = turn;
  const words = usePredictWords();
  const outcomes = useOutcomeWords(question.decision);
  const { facts, sections, mistakes } = useMessages();
  const { node, outcome, byPaper, fact } = question;
  const mistake = at.world.oddities.mistakes[node];
  const { title, why } = tell(facts, fact);
  const isMistaken = byPaper !== outcome && mistake !== undefined;
  const because = isMistaken ? undefined : words.because[outcome];
  return (
    <>
      <ul>
        <Yours turn={turn} />
        <li>
          <Check size={16} strokeWidth={3} role="img" aria-label={words.happens} />
          {outcomes[outcome]}
        </li>
      </ul>
      <p>
        <b>{verdict(question, said, words)}</b> {because ?? title}
      </p>
      {isMistaken && (
        <p>{words.byPaper(byPaper === null ? undefined : outcomes[byPaper], mistakes[mistake])}</p>
      )}
      {because === undefined && !isMistaken && why !== undefined && (
        <p className="note">
          {why} {'rule' in fact && <span className="cite">{sections(RULES[fact.rule])}</span>}
        </p>
      )}
    </>
  );
}

/** The wrong prediction, with the reason against it or a note that correct Raft would have done it. */
function Yours({ turn: { question, said, at } }: { readonly turn: Turn }) {
  const words = usePredictWords();
  const outcomes = useOutcomeWords(question.decision);
  const { outcome, byPaper } = question;
  if (said === null || said === 'shown' || said === outcome) return null;
  if (said === byPaper) {
    return (
      <li>
        <Check size={16} strokeWidth={1.5} role="img" aria-label={words.yours} />
        {outcomes[said]}
      </li>
    );
  }
  const against = byPaper === outcome ? refutationOf(question, at.world, said) : null;
  return (
    <li>
      <X size={16} strokeWidth={3} role="img" aria-label={words.yours} />
      <span>
        <s>{outcomes[said]}</s> {against !== null && <em>{words.against(question, against)}</em>}
      </span>
    </li>
  );
}

function verdict({ outcome, byPaper }: Question, said: Turn['said'], words: PredictWords): string {
  if (said === outcome) return words.right;
  if (said === byPaper) return words.rightByPaper;
  return said === 'shown' ? words.shown : words.wrong;
}
