import { useMemo } from 'react';
import { labelVocabularyOf } from '../stage/messages/label-vocabulary.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import {
  createMessageRoleLookup,
  findWorldsAroundStep,
  formatCauseLabelWithRoute,
} from '../stage/messages/step-messages.js';
import type { StepMessageHighlights } from './element-placement.js';

/** Returns how each message relates to the current step, and the label of the message that caused the step. */
export function useStepMessageHighlights(): StepMessageHighlights {
  const { raftarium } = useApp();
  const words = useWords();
  const vocabulary = useAppState(labelVocabularyOf);
  const step = useAppState((state) => findWorldsAroundStep(state, raftarium.playhead()));
  return useMemo(
    () => ({
      partOf: createMessageRoleLookup(step),
      causeLabel: step === null ? '' : formatCauseLabelWithRoute(step, words, vocabulary),
    }),
    [vocabulary, step, words],
  );
}
