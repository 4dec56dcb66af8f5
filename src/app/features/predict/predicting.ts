import {
  OUTCOMES,
  questionOf,
  type Outcome,
  type Question,
} from '../../../teaching/explain/question.js';
import {
  predictionOf,
  type Predicting,
  type State,
  type Tool,
  type Turn,
} from '../../store/state.js';
import type { Raftarium } from '../../store/store.js';

/** Turns prediction on or off. While it is on, the run pauses before each decision and asks for its outcome. */
export function togglePredicting(raftarium: Raftarium): void {
  const { tool, watched } = raftarium.store.getState();
  if (watched !== null) return;
  if (tool?.name === 'predict') {
    raftarium.hold(null);
  } else {
    raftarium.hold(predict(raftarium, NOTHING_YET));
    // The panel can still show something else, such as a challenge.
    raftarium.turnTo('tool');
    raftarium.play();
  }
}

const NOTHING_YET: Predicting = { turn: null, answers: 0, right: 0, known: [], run: null };

/**
 * The question at the playhead: right before its message arrives or, once it is answered, right after. Null
 * elsewhere, so a question that was left is asked again.
 */
export function turnHere({ tool, moment }: State): Turn | null {
  const turn = predictionOf(tool)?.turn;
  if (turn == null) return null;
  const { event, events } = moment.world;
  const { exchange, fact } = turn.question;
  const isTold =
    event.kind === 'message'
      ? event.exchange === exchange
      : events === turn.at.world.events + 1 && event.facts.some(({ kind }) => kind === fact.kind);
  return (turn.said === null ? turn.at === moment : isTold) ? turn : null;
}

/** Records a prediction and lets the event happen. */
export function say(raftarium: Raftarium, said: Outcome | 'shown'): void {
  const predicting = predictionOf(raftarium.store.getState().tool);
  if (predicting == null || predicting.turn === null) return;
  const { turn, answers, right } = predicting;
  const isRight = said === turn.question.outcome || said === turn.question.byPaper;
  const known = knownIn(predicting, raftarium);
  raftarium.hold(
    predict(raftarium, {
      turn: { ...turn, said },
      answers: answers + (said === 'shown' ? 0 : 1),
      right: right + (isRight ? 1 : 0),
      known: isRight ? [...known, sameQuestion(turn.question)] : known,
      run: raftarium.run(),
    }),
  );
  raftarium.step();
}

/** The keys of the questions that were answered correctly in this run, and need not be repeated. */
function knownIn({ known, run }: Predicting, raftarium: Raftarium): readonly string[] {
  return run === raftarium.run() ? known : [];
}

/** Questions with this key have the same answer, such as a request to several nodes, or their replies. */
function sameQuestion(question: Question): string {
  if ('given' in question) return `${question.decision} ${question.outcome}`;
  const { decision, outcome, exchange } = question;
  const { request, from } = exchange;
  const index = 'entries' in request ? request.prevLogIndex + request.entries.length : 0;
  return [decision, outcome, request.term, from, index].join(' ');
}

function predict(raftarium: Raftarium, predicting: Predicting): Tool {
  const withTurn = (turn: Turn) => raftarium.hold(predict(raftarium, { ...predicting, turn }));
  return {
    name: 'predict',
    predicting,
    choice(digit) {
      const turn = turnHere(raftarium.store.getState());
      const outcome = turn?.said === null ? OUTCOMES[turn.question.decision][digit - 1] : undefined;
      return outcome === undefined ? null : () => say(raftarium, outcome);
    },
    stopAt(at) {
      const { turn } = predicting;
      if (turn?.at === at) {
        // Continuing without an answer shows it.
        if (turn.said === null) withTurn({ ...turn, said: 'shown' });
        return 'after';
      }
      const after = raftarium.run().peek(raftarium.branch().id, at);
      const question = questionOf(at.world, after.world);
      if (question === null || knownIn(predicting, raftarium).includes(sameQuestion(question))) {
        return null;
      }
      withTurn({ question, at, said: null });
      raftarium.turnTo('tool');
      return 'before';
    },
  };
}
