import { useMemo } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { labelVocabularyOf } from '../stage/messages/label-vocabulary.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import {
  createMessageRoleLookup,
  findStepTriggerMessage,
  findWorldsAroundStep,
  formatCauseLabelWithRoute,
  listStepArrivals,
} from '../stage/messages/step-messages.js';
import { subjectMessagesOf } from '../subject/message-subject.js';
import { NO_STEP, type StepMessageHighlights } from './element-placement.js';

/** Returns how each message relates to the current step, and the label of the message that caused the step. */
export function useStepMessageHighlights(): StepMessageHighlights {
  const { raftarium } = useApp();
  const words = useWords();
  const vocabulary = useAppState(labelVocabularyOf);
  const step = useAppState((state) => findWorldsAroundStep(state, raftarium.playhead()));
  const ofSubject = useAppState(
    (state) => (step === null ? [] : subjectMessagesOf(state)),
    shallow,
  );
  const subject = useAppState(({ span }) => step?.round && span?.subject);
  return useMemo(() => {
    if (step === null || (ofSubject.length === 0 && findStepTriggerMessage(step) === null))
      return NO_STEP;
    const partOf = createMessageRoleLookup(step, ofSubject);
    const [main = step] = listStepArrivals(step);
    return {
      partOf: (message) => partOf(message) ?? 'unrelated',
      isMainCause: ({ id }) => id === findStepTriggerMessage(main)?.exchange.id,
      causeLabel: formatCauseLabelWithRoute(main, words, vocabulary),
      isEventOfSubject:
        step.round && subject
          ? ({ event, kind }) =>
              kind === 'defeat'
                ? subject.failure !== null
                : subject.events.some(({ after }) => after.events === event)
          : undefined,
    };
  }, [vocabulary, step, ofSubject, subject, words]);
}
