import { isFollowingScenarioStops } from '../../../store/playback/scenario-stops.js';
import { loadWithProgress } from '../../../store/runs/load-with-progress.js';
import { toRunDocument } from '../../../store/runs/run-document.js';
import { draftStops } from '../../presenting/class/own-run-stops.js';
import type { HandOutPart } from './hand-out-pages.js';

/** Returns the page's run as a part of a hand-out. Unless it follows a scenario, its stops are drafted from its start. */
export function currentRunPart(title: string): HandOutPart {
  return {
    title,
    async open(scratch) {
      const state = scratch.store.getState();
      if (isFollowingScenarioStops(state) || scratch.run().isRecorded) return;
      const document = toRunDocument(scratch);
      const fromStart = { ...document, view: { ...document.view, events: 0, time: 0 } };
      const outline = await loadWithProgress(scratch, draftStops(scratch.run(), fromStart));
      if (outline === null) return;
      const savedAs = document.runDescription ?? null;
      scratch.setRunDescription({ name: null, title, watch: null, expect: null, outline, savedAs });
    },
  };
}
