import { useStore } from 'zustand';
import type { PlayedStep } from '../../../teaching/model-check/steps.js';
import { useApp, useSlice } from '../../ui/app-context.js';
import { keyOf, surveyorOf, type Survey } from './search-controller.js';

/** The search for the run's edits and capabilities; null if none was started. */
export function useSurvey(): Survey | null {
  const { raftarium } = useApp();
  const survey = useStore(surveyorOf(raftarium).store);
  const key = useSlice((state) => keyOf(state.moment.world));
  return survey !== null && keyOf(survey.question) === key ? survey : null;
}

/** The step at the playhead, while the counterexample is shown. */
export function useStep(): PlayedStep | undefined {
  const { raftarium } = useApp();
  const broken = useSurvey()?.broken;
  return useSlice(({ moment: { world } }) =>
    surveyorOf(raftarium).isShown()
      ? (broken?.steps.find(({ event }) => event === world.events) ??
        broken?.steps.find(({ from, to }) => from <= world.time && world.time <= to))
      : undefined,
  );
}
